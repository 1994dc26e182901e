/** Keeps initialized data directories between runs, because initializing a database takes much longer than copying it. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, readdir, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

const MANIFEST = 'manifest.json'

type Initialize = (dataDirectory: string) => Promise<unknown>

/**
 * Returns a data directory to copy.
 *
 * @param prefix - The start of the template's path.
 * @param inputs - Everything that affects the contents, such as the server's build and flags.
 * @param initialize - Creates the directory. It may use the parent folder for temporary files.
 */
export async function dataTemplate(
  prefix: string,
  inputs: readonly unknown[],
  initialize: Initialize,
): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify(inputs)).digest('hex').slice(0, 12)
  // Skip a damaged template instead of replacing it, which would race with other test processes.
  for (let generation = 1; ; generation++) {
    const template = `${prefix}-${hash}-${generation}`
    if (!existsSync(template)) await create(template, initialize)
    if (isComplete(template)) return join(template, 'data')
  }
}

async function create(template: string, initialize: Initialize): Promise<void> {
  const draft = await mkdtemp(`${template}-`)
  try {
    await initialize(join(draft, 'data'))
    await writeFile(join(draft, MANIFEST), JSON.stringify(await readdir(draft, { recursive: true })))
    await rename(draft, template).catch((error: unknown) => {
      // Another test file may have created the template first.
      if (!existsSync(template)) throw error
    })
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
}

/** Systems delete old temporary files and empty folders one by one, so any part of a template can be missing. */
function isComplete(template: string): boolean {
  const manifest = join(template, MANIFEST)
  if (!existsSync(manifest)) return false
  const paths: string[] = JSON.parse(readFileSync(manifest, 'utf8'))
  return paths.every((path) => existsSync(join(template, path)))
}
