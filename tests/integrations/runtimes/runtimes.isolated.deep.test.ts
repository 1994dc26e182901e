/** Runs the built packages in each supported runtime, which npx installs. Needs `npm run build`. */
import { execFile, execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { cacheContract } from '@mtaio/core/testing'
import { beforeAll, describe, expect, it } from 'vitest'
import { startNodes } from '#kit/servers/started-nodes.js'
import { NPX_FOLDER } from '../../../scripts/lib/command-line.mjs'

/** Bun follows the `paths` of tsconfig.json, which lead to the sources instead of the build. */
const WITHOUT_PATHS = ['--tsconfig-override', fileURLToPath(new URL('../../../tsconfig.base.json', import.meta.url))]

const ALL_CASES = cacheContract({
  supports: { exactItems: false, exactTime: false },
  create: () => expect.unreachable(),
})

describe.each([
  { runtime: 'node@26', flags: [] },
  { runtime: 'bun@1.5.0', flags: WITHOUT_PATHS },
  { runtime: 'deno@2.9.6', flags: ['run', '-A'] },
])('in $runtime', { timeout: 600_000 }, ({ runtime, flags }) => {
  const options = { cwd: NPX_FOLDER, encoding: 'utf8' } as const
  let program: string
  // Each start of npx takes about a second, so the tests share one.
  beforeAll(() => {
    const [name, version] = runtime.split('@')
    program = execFileSync('npx', ['-y', '-p', runtime, '-c', `command -v ${name}`], options).trim()
    expect(execFileSync(program, ['--version'], options)).toMatch(new RegExp(`^(v|deno )?${version}\\b`))
  }, 600_000)

  function printedBy(script: string, env: Record<string, string> = {}): string {
    const args = [...flags, fileURLToPath(new URL(script, import.meta.url))]
    return execFileSync(program, args, { ...options, env: { ...process.env, ...env } })
  }

  it('a script connects by host name and exits, even if Deno allows only that host and port', async () => {
    const address = `localhost:${(await startNodes(1))[0]!.port}`
    const narrowFlags = flags.flatMap((flag) => (flag === '-A' ? ['--allow-env', `--allow-net=${address}`] : flag))
    const args = [...narrowFlags, fileURLToPath(new URL('host-name.mjs', import.meta.url)), address]
    const { stdout } = await promisify(execFile)(program, args, { ...options, timeout: 60_000 })
    expect(stdout).toBe('value\n')
  })

  it('SqliteCache waits for a locked file, replaces a damaged one on clear(), and shrinks a large one', () => {
    expect(printedBy('sqlite.mjs')).toBe('1,FILE_DAMAGED,1,true\n')
  })

  it('memoized calls tell apart Temporal values that differ only in their calendar', () => {
    expect(printedBy('temporal-keys.mjs')).toBe('iso8601 hebrew\n'.repeat(3))
  })

  it('the built @mtaio/core passes the cache contract tests', () => {
    expect(printedBy('core.mjs')).toMatch(/\d+ promises held$/m)
  })

  it('the built @mtaio/distributed passes the cache contract tests', () => {
    const printed = printedBy('distributed.mjs', { CASE_NAMES: JSON.stringify(ALL_CASES.map(({ name }) => name)) })
    expect(printed).toMatch(new RegExp(`^${ALL_CASES.length} promises held$`, 'm'))
  })
})
