/** Saves benchmark results in `results/`, along with the command, versions, and machine. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findRedisServer } from '../test-support.js'
import { describeMachine } from './machine.js'

export interface Environment {
  readonly command: string
  /** The version in mtaio's manifests. Between two releases, that's the earlier one. */
  readonly mtaio: string
  readonly commit: string
  readonly date: string
  readonly machine: string
  /** The versions of Node.js, the server, and the packages, by name. */
  readonly versions: Readonly<Record<string, string>>
  /** The one-minute load average. `after` includes the benchmark's own processes. */
  readonly load: { readonly before: number; readonly after: number }
  readonly seconds: number
}

export type Saved<R> = R & { readonly environment: Environment }

export interface SaveOptions {
  /** Only a run with the default options replaces the stored result. Others go to `NAME.partial.json`, which git ignores. */
  readonly isComplete: boolean
  /** The installed packages whose versions should be recorded. */
  readonly packages?: readonly string[]
  /** Additional versions to record, such as that of a database server or another Node.js binary. */
  readonly versions?: Environment['versions']
  /** @defaultValue true */
  readonly usesRedis?: boolean
}

const FOLDER = new URL('../../', import.meta.url)
/** Next to the server's version, `redis` would look like a second server. An alias appears under its package's name. */
const PACKAGE_TITLES: Readonly<Record<string, string>> = { redis: 'node-redis', 'connect-redis-8': 'connect-redis' }
const loadAtStart = loadavg()[0]

export function saveResult<R extends object>(name: string, result: R, options: SaveOptions): Saved<R> {
  const saved = { environment: environmentOf(name, options), ...result }
  const file = resultPath(`${name}${options.isComplete ? '' : '.partial'}.json`)
  writeFileSync(file, `${JSON.stringify(saved, withoutNoise, 2)}\n`)
  console.error(`wrote ${relative('', file)}`)
  return saved
}

export function resultPath(fileName: string): string {
  return fileURLToPath(new URL(`results/${fileName}`, FOLDER))
}

function environmentOf(name: string, { packages = [], versions, usesRedis = true }: SaveOptions): Environment {
  const args = process.argv.slice(2).map((word) => (word.includes(' ') ? `'${word}'` : word))
  return {
    command: ['npm run bench --', name, ...args].join(' '),
    mtaio: packageVersion('@mtaio/core'),
    commit: execFileSync('git', ['describe', '--always', '--dirty'], { cwd: FOLDER, encoding: 'utf8' }).trim(),
    date: new Date().toISOString().slice(0, 10),
    machine: describeMachine(),
    versions: {
      Node: process.versions.node,
      ...(usesRedis && serverVersion()),
      ...Object.fromEntries(packages.map((each) => [PACKAGE_TITLES[each] ?? each, packageVersion(each)])),
      ...versions,
    },
    load: { before: loadAtStart, after: loadavg()[0] },
    seconds: Math.round(process.uptime()),
  }
}

function serverVersion(): Record<string, string> {
  const text = execFileSync(findRedisServer()!, ['--version'], { encoding: 'utf8' })
  const [, product, version] = /^(\w+) .*v=(\S+)/.exec(text)!
  return { [product]: version }
}

function packageVersion(name: string): string {
  return JSON.parse(readFileSync(new URL(`node_modules/${name}/package.json`, FOLDER), 'utf8')).version
}

/** Counts stay exact; measurements keep four digits. */
function withoutNoise(_key: string, value: unknown): unknown {
  return typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(4)) : value
}
