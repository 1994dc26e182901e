/** Real processes that use a cache file. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, onTestFinished } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'

export interface FileProcess {
  readonly child: ChildProcess
  /** Returns the process's output so far. */
  output(): string
  /** Resolves with the output when the process exits. Rejects if it fails or writes to stderr. */
  readonly ended: Promise<string>
}

interface StartOptions extends SpawnOptions {
  /** What runs Node's arguments. @defaultValue this Node */
  readonly command?: readonly string[]
}

/**
 * Builds the library in a world-readable directory. Returns a function that runs code in a child process, with
 * `SqliteCache` and `path` in scope.
 */
export function fileProcesses(): (path: string, code: string, options?: StartOptions) => FileProcess {
  const folder = mkdtempSync(join(tmpdir(), 'mtaio-build-'))
  const library = join(folder, 'sqlite.mjs')
  beforeAll(async () => {
    chmodSync(folder, 0o755)
    await buildDistributed(library, 'sqlite/index.ts')
  })
  afterAll(() => rmSync(folder, { recursive: true }))

  return (path, code, { command = [process.execPath], ...options } = {}) => {
    const program = `import { SqliteCache } from '${pathToFileURL(library)}'\nconst path = ${JSON.stringify(path)}\n${code}`
    const child = spawn(command[0]!, [...command.slice(1), '--input-type=module', '-e', program], options)
    onTestFinished(() => void child.kill('SIGKILL'))
    const printed = { stdout: '', stderr: '' }
    child.stdout!.on('data', (piece) => (printed.stdout += piece))
    child.stderr!.on('data', (piece) => (printed.stderr += piece))
    const ended = once(child, 'close').then(([status]) => {
      if (status || printed.stderr !== '') throw new Error(`the process ended with ${status}: ${printed.stderr}`)
      return printed.stdout
    })
    return { child, output: () => printed.stdout, ended }
  }
}
