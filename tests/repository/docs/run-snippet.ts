/** Runs a snippet as a module in a process of its own. */
import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { stripTypeScriptTypes } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'esbuild'
import { bundledSources, FOR_NODE } from './bundled-sources.js'
import type { Snippet } from './snippets.js'

const SECONDS = 20
// Gives a snippet's background work time to finish, without letting an unclosed server or client hold up the tests.
const GRACE_MS = 2000

const STARTER = `
await import('./snippet.mjs')
setTimeout(() => process.exit(), ${GRACE_MS}).unref()
`

const DECORATOR = /^\s*@\w/m

/**
 * Prepares a snippet as its reader would: with Node.js's type stripping, unless it has decorators, which need a compiler.
 *
 * @throws if Node.js can't run its syntax, such as an enum or a parameter property.
 */
export function sourceOf({ setup, code }: Snippet): { contents: string; loader: 'js' | 'ts' } {
  const source = setup + code
  if (DECORATOR.test(source)) return { contents: source, loader: 'ts' }
  return { contents: stripTypeScriptTypes(source), loader: 'js' }
}

/**
 * Runs a snippet. The result is `ok` unless it threw, rejected, or didn't finish within 20 s. `output` is everything
 * that it printed.
 */
export async function runSnippet(
  root: string,
  snippet: Snippet,
  alias: Record<string, string>,
): Promise<{ ok: boolean; output: string }> {
  const folder = await mkdtemp(join(tmpdir(), 'mtaio-snippet-'))
  try {
    await build({
      ...FOR_NODE,
      stdin: { ...sourceOf(snippet), resolveDir: join(root, 'tests'), sourcefile: `${snippet.page}:${snippet.line}` },
      outfile: join(folder, 'snippet.mjs'),
      alias,
      plugins: [await bundledSources(root, alias)],
      // The ORMs are installed with the frameworks.
      nodePaths: [join(root, 'tests/integrations/frameworks/node_modules')],
    })
    await writeFile(join(folder, 'start.mjs'), STARTER)
    return await new Promise((resolve) => {
      const args = ['--expose-gc', join(folder, 'start.mjs')]
      execFile(process.execPath, args, { timeout: SECONDS * 1000, killSignal: 'SIGKILL', cwd: folder }, (...ended) => {
        const [error, stdout, stderr] = ended
        const killed = error?.killed ? `it did not come to its end within ${SECONDS} s\n` : ''
        resolve({ ok: error === null, output: killed + stdout + stderr })
      })
    })
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
