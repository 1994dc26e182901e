/**
 * Runs the `mtaio` command in the test's process, which costs far less than `useCommand`. It captures the process's
 * output and exit code, so run only one command at a time.
 */
import { vi } from 'vitest'
import { runCommand } from '../../../packages/distributed/src/cli/commands.js'
import { describeError, EXIT, warn } from '../../../packages/distributed/src/cli/terminal.js'
import { closeAfterTest } from '../servers/redis-server.js'
import type { Ended, Environment } from './run-command.js'

/** Resolves when the command has finished or, for a server, has started. A server stops when the test ends. */
export async function run(words: readonly string[], env: Environment = {}): Promise<Ended> {
  const [stdout, stderr] = [capture(process.stdout), capture(process.stderr)]
  const on = vi.spyOn(process, 'on').mockImplementation((event, listener) => {
    if (event === 'SIGTERM') closeAfterTest(() => untilExit(listener))
    return process
  })
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
  try {
    await runCommand([...words])
  } catch (error) {
    warn(describeError(error))
    process.exitCode = EXIT.error
  }
  const code = Number(process.exitCode ?? 0)
  process.exitCode = undefined
  vi.unstubAllEnvs()
  on.mockRestore()
  return { code, output: stdout.release(), errors: stderr.release() }
}

/** Runs the command with `--json`, and parses what it prints. */
export async function json(words: readonly string[], env?: Environment): Promise<any> {
  return JSON.parse((await run([...words, '--json'], env)).output)
}

function capture(stream: NodeJS.WriteStream): { release(): string } {
  const write = vi.spyOn(stream, 'write').mockReturnValue(true)
  return {
    release() {
      const text = write.mock.calls.map(([chunk]) => chunk).join('')
      write.mockRestore()
      return text
    },
  }
}

/** Calls a signal handler, and waits until it would exit the process. */
async function untilExit(handler: () => void): Promise<void> {
  const exit = vi.spyOn(process, 'exit')
  await new Promise((resolve) => {
    exit.mockImplementation(resolve as typeof process.exit)
    handler()
  })
  exit.mockRestore()
}
