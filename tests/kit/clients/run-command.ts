/** Builds the `mtaio` command from source, and runs it in a separate process as users do. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll } from 'vitest'
import { closeAfterTest } from '../servers/redis-server.js'
import { buildCommand } from './build-command.js'

export type Environment = Readonly<Record<string, string>>

export interface Ended {
  readonly code: number
  readonly output: string
  readonly errors: string
}

export interface BuiltCommand {
  /** The bundled command. */
  readonly path: string
  /** Starts the command. Its process is killed when the test ends. */
  start(words: readonly string[], env?: Environment): ChildProcess
  run(words: readonly string[], env?: Environment): Promise<Ended>
  /** Runs it with `--json`, and parses what it prints. */
  json(words: readonly string[], env?: Environment): Promise<any>
}

/** Builds the command before the tests of a file. */
export function useCommand(): BuiltCommand {
  let [folder, path] = ['', '']
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'mtaio-cli-'))
    path = await buildCommand(folder)
  })
  afterAll(() => rm(folder, { recursive: true, force: true }))
  const start = (words: readonly string[], env?: Environment): ChildProcess => {
    const child = spawn(process.execPath, [path, ...words], { env: { ...process.env, ...env } })
    closeAfterTest(() => child.kill('SIGKILL'))
    return child
  }
  return {
    get path() {
      return path
    },
    start,
    run: (words, env) => ended(start(words, env)),
    json: async (words, env) => JSON.parse((await ended(start([...words, '--json'], env))).output),
  }
}

/** Waits for the end of a process, and returns what it has written. */
export async function ended(child: ChildProcess): Promise<Ended> {
  let [output, errors] = ['', '']
  child.stdout!.setEncoding('utf8').on('data', (chunk) => (output += chunk))
  child.stderr!.setEncoding('utf8').on('data', (chunk) => (errors += chunk))
  const [code] = await once(child, 'close')
  return { code, output, errors }
}
