/** A project outside the checkout, as a new user has it: an empty folder that installs mtaio and runs a program with it. */
import { exec, execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, onTestFinished } from 'vitest'
import { commandLine } from '../../../scripts/lib/command-line.mjs'
import { entryPointsOf, readPackages } from '../../../scripts/lib/packages.mjs'

export const root = fileURLToPath(new URL('../../../', import.meta.url))
export const packages = readPackages(root)

/** The scope by which a program imports: `@mtaio/core`, or `mtaio/core`. */
type Scope = '@mtaio' | 'mtaio'

/** The environment without `npm run`'s additions, which would make the checkout's programs available. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_(?!config_)|NODE_PATH$)/.test(name))),
  PATH: (process.env.PATH ?? '')
    .split(delimiter)
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
  npm_config_local_prefix: undefined,
  npm_config_prefer_offline: 'true',
}

/** Runs a program in a folder, and returns what it prints. @throws Error with all its output if it fails */
export function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  return outputOf(promisify(execFile)(...commandLine(program, args), { cwd, env }))
}

/** Does the same for a line that a user types into the system's shell. */
export function runInShell(cwd: string, line: string): Promise<string> {
  return outputOf(promisify(exec)(line, { cwd, env }))
}

async function outputOf(running: Promise<{ stdout: string }>): Promise<string> {
  try {
    return (await running).stdout.trim()
  } catch (error) {
    const { message, stdout } = error as { message: string; stdout: string }
    throw new Error(`${message}\n${stdout}`)
  }
}

/** Returns a folder that is removed after the test. Its name has a space, as many home folders do. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'mtaio install-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

export function emptyProject(): string {
  const project = temporaryFolder()
  writeFileSync(join(project, 'package.json'), JSON.stringify({ name: 'application', private: true }))
  return project
}

const programIn = (scope: Scope): string => `
import { TTLCache } from '${scope}/core'
import { invalidateAll, withCache } from '${scope}/decorators'
import { DistributedCache } from '${scope}/distributed'
import { CacheNode } from '${scope}/distributed/node'
import { CacheKeyError } from '${scope}/exceptions'

async function main() {
  const local = new TTLCache<string>({ maxSize: 10 })
  await local.getOrSet('user:1', () => 'Ada', '1h')
  // @ts-expect-error With types that are \`any\`, this comment is an error.
  const wrong: number | undefined = await local.get('user:1')

  const nodes = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
  for (const node of nodes) await node.start()
  const shared = new DistributedCache<{ calls: number }>({ nodes: nodes.map((node) => node.address), operationTimeout: 60 })
  let calls = 0
  const count = withCache(shared, { namespace: 'count', tags: ['counts'] })(async () => ({ calls: ++calls }))
  const results = [await count(), await count()]
  await invalidateAll(count)
  results.push(await count())
  const isKeyError = await shared.getOrThrow('absent').catch((error) => error instanceof CacheKeyError)

  console.log(JSON.stringify([wrong, results, isKeyError]))
  await shared.close()
  for (const node of nodes) await node.stop()
}
main()
`

/** Compiles a strict TypeScript program to an ES module and to CommonJS, and runs both. */
export async function expectProgramToRun(project: string, scope: Scope): Promise<void> {
  const folder = join(project, `program-${scope}`)
  mkdirSync(folder)
  const files = ['main.mts', 'main.cts']
  for (const file of files) writeFileSync(join(folder, file), programIn(scope))
  const nodeTypes = { types: ['node'], typeRoots: [join(root, 'node_modules/@types')] }
  const compilerOptions = { strict: true, module: 'node16', target: 'es2022', lib: ['es2022'], ...nodeTypes }
  const tsconfig = { compilerOptions: { ...compilerOptions, skipLibCheck: true }, files }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(tsconfig))
  await run(folder, process.execPath, join(root, 'node_modules/typescript/bin/tsc'))
  for (const file of ['main.mjs', 'main.cjs']) {
    expect(JSON.parse(await run(folder, process.execPath, file)), file).toEqual([
      'Ada',
      [{ calls: 1 }, { calls: 1 }, { calls: 2 }],
      true,
    ])
  }
}

/** Resolves every entry point of every package. Loading them all would need the libraries that the adapters are for. */
export async function expectEveryEntryPoint(project: string, scope: Scope): Promise<void> {
  const specifiers = packages.flatMap(entryPointsOf).map((specifier) => specifier.replace('@mtaio', scope))
  const resolveAll = `for (const specifier of ${JSON.stringify(specifiers)}) require.resolve(specifier)`
  await run(project, process.execPath, '--eval', resolveAll)
}

export async function expectCommandToRun(project: string): Promise<void> {
  const mtaio = join('node_modules', '.bin', 'mtaio')
  expect(await runInShell(project, `${mtaio} --version`)).toBe(packages[0].manifest.version)
  // Quoted cells need the parser that is bundled into the command.
  writeFileSync(join(project, 'trace.csv'), 'key,size\n"a,1",1\n"a,2",1\n"a,1",1\n')
  expect(await runInShell(project, `${mtaio} simulate trace.csv --policies lru --sizes 2`)).toContain('33.3')
}
