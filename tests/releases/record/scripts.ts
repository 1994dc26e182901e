/** Finds a release's Lua scripts. Its embedded servers identify them only by digest. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { OldBuild } from '../old-build.js'
import type { RecordedScripts } from '../recorded.js'

/** The paths where releases have kept the format 2 scripts. */
const SOURCES = ['redis/format/scripts.ts', 'record/scripts.ts']
const DIGEST = /(?<=")[0-9a-f]{40}(?=")/g

export async function recordScripts({ folder }: OldBuild): Promise<RecordedScripts> {
  const source = SOURCES.map((path) => join(folder, 'packages/distributed/src', path)).find(existsSync)
  if (source === undefined) throw new Error(`the release has none of ${SOURCES.join(', ')}: add the new path`)
  const scripts: RecordedScripts['format2'] = await import(pathToFileURL(source).href)

  const dist = join(folder, 'dist')
  const files = readdirSync(dist).filter((name) => name.endsWith('.js'))
  const digests = files.flatMap((name) => readFileSync(join(dist, name), 'utf8').match(DIGEST) ?? [])
  return {
    digests: [...new Set(digests)].sort(),
    format2: Object.fromEntries(Object.entries(scripts).map(([name, { sha1, text }]) => [name, { sha1, text }])),
  }
}
