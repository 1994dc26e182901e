import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { buildSync, type Platform } from 'esbuild'
import { expect, it } from 'vitest'
import { workspaceAlias } from '../../../../scripts/lib/sources.mjs'

const root = new URL('../../../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8')
const page = read('docs/debugging.md')
const TWO_MISTAKES = `
  import { TTLCache } from '@mtaio/core'
  const cache = new TTLCache({ defaultTtl: 60000 })
  cache.on('set', () => { throw new Error('failed') })
  cache.set('k', 1)`

/** Runs a program in its own process, and returns what it wrote to standard error. */
function warningsOf(contents: string, platform: Platform, ...flags: string[]): string {
  const stdin = { contents, resolveDir: fileURLToPath(root) }
  const { outputFiles } = buildSync({ stdin, alias: workspaceAlias, bundle: true, platform, write: false })
  return spawnSync(process.execPath, flags, { input: outputFiles[0]!.text, encoding: 'utf8', env: {} }).stderr
}

it('the table lists every warning code, with a link to its fix', () => {
  const listed = [...page.matchAll(/^\| `(MTAIO_\w+)` .*\]\(/gm)].map(([, code]) => code)
  expect(listed).toEqual(read('packages/core/src/runtime/warning-code.ts').match(/MTAIO_\w+/g))
})

it.runIf(process.allowedNodeEnvironmentFlags.has('--disable-warning'))(
  'the printed flag silences only its own warning',
  () => {
    const codesWith = (...flags: string[]) => warningsOf(TWO_MISTAKES, 'node', ...flags).match(/MTAIO_\w+/g)
    expect(codesWith()).toEqual(['MTAIO_DURATION_UNIT', 'MTAIO_CALLBACK_FAILED'])
    expect(codesWith(/--disable-warning=\w+/.exec(page)![0])).toEqual(['MTAIO_CALLBACK_FAILED'])
  },
)

it('a browser shows the code', () => {
  const program = `
    import { emitWarning } from './packages/core/src/runtime/other.ts'
    emitWarning('text', 'MTAIO_DURATION_UNIT')`
  expect(warningsOf(program, 'browser')).toBe('[MTAIO_DURATION_UNIT] text\n')
})
