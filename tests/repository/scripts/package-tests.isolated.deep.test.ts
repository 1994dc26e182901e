/** Checks the standard monorepo commands: `pnpm -r test`, `turbo run test`, and `vitest` inside a package. */
import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, globSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const root = fileURLToPath(new URL('../../../', import.meta.url))
const folders = readdirSync(join(root, 'packages')).map((name) => `packages/${name}`)

interface TurboTask {
  package: string
  command: string
  hash: string
}

function runTool(path: string, args: string[], cwd: string, env: Record<string, string> = {}): string {
  return execFileSync(process.execPath, [join(root, 'node_modules', path), ...args], {
    cwd,
    env: { ...process.env, TURBO_TELEMETRY_DISABLED: '1', TURBO_NO_UPDATE_NOTIFIER: '1', ...env },
    encoding: 'utf8',
    stdio: 'pipe',
  })
}

describe('vitest inside a package', () => {
  it("finds the package's quick tests, and isolates each as its name says", () => {
    const output = runTool('vitest/vitest.mjs', ['list', '--filesOnly', '--json'], join(root, 'packages/core'))
    const listed: { file: string; projectName: string }[] = JSON.parse(output)
    const expected = globSync('packages/core/src/**/*.test.ts', { cwd: root })
      .filter((path) => !path.endsWith('.deep.test.ts'))
      .map((path) => [/\.(isolated|reloaded)\.test\.ts$/.exec(path)?.[1] ?? 'shared', join(root, path)])
    expect(expected).not.toEqual([])
    expect(listed.map(({ file, projectName }) => [projectName, resolve(file)]).sort()).toEqual(expected.sort())
  })

  it.each(folders)('is limited to %s by its config', async (folder) => {
    const { default: config } = await import(join(root, folder, 'vitest.config.ts'))
    expect(config.test.projects[0].test.include).toEqual([`${folder}/**/*.isolated.test.ts`])
  })
})

describe('turbo run test', () => {
  let workspace: string
  let tasks: TurboTask[]

  function dryRun(env?: Record<string, string>): TurboTask[] {
    const args = ['run', 'test', '--dry=json', '--filter=./packages/*']
    return JSON.parse(runTool('turbo/bin/turbo', args, workspace, env)).tasks
  }

  function coreHash(among: TurboTask[]): string {
    return among.find((task) => task.package === '@mtaio/core')!.hash
  }

  function invalidatesCore(...paths: string[]): boolean {
    const before = coreHash(tasks)
    for (const path of paths) {
      mkdirSync(dirname(join(workspace, path)), { recursive: true })
      appendFileSync(join(workspace, path), '\n')
    }
    tasks = dryRun()
    return coreHash(tasks) !== before
  }

  // These tests edit files, so they use a copy of the workspace's manifests.
  beforeAll(() => {
    workspace = mkdtempSync(join(tmpdir(), 'mtaio-turbo-'))
    const manifests = ['.', ...folders].map((folder) => `${folder}/package.json`)
    for (const path of [...manifests, '.gitignore', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', 'turbo.json']) {
      cpSync(join(root, path), join(workspace, path))
    }
    tasks = dryRun()
  })

  afterAll(() => rmSync(workspace, { recursive: true, force: true }))

  it('finds a test script in every package', () => {
    expect(tasks.map(({ command }) => command)).toEqual(folders.map(() => 'vitest run'))
  })

  it.each([
    'packages/core/vitest.config.ts',
    'packages/policies/src/lru.ts',
    'pnpm-lock.yaml',
    'scripts/lib/vitest-config.mjs',
    'tests/kit/random-cases.ts',
    'tests/releases/recorded.ts',
    'tsconfig.json',
  ])('reruns the tests after %s changes', (path) => {
    expect(invalidatesCore(path)).toBe(true)
  })

  it('reruns the tests for a different seed', () => {
    expect(coreHash(dryRun({ MTAIO_SEED: '987654321' }))).not.toBe(coreHash(tasks))
  })

  it('keeps cached results after a build or a docs change', () => {
    expect(invalidatesCore('docs/index.md', 'packages/policies/dist/index.js')).toBe(false)
  })
})
