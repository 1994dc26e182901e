/** Runs servers in child processes. */
import { type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'

/**
 * Starts a command that prints an address when it's ready. `stop` kills the command and its child processes.
 * `terminate` sends SIGTERM and returns the exit code.
 */
export function startServer(
  command: string,
  args: string[],
  options: SpawnOptions,
): { url: Promise<string>; stop: () => void; terminate: () => Promise<number | null>; output: () => string } {
  // Use a separate process group, because `next start` and npm leave their children running.
  const child = spawn(command, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'], detached: true })
  let output = ''
  const url = new Promise<string>((resolve, reject) => {
    const read = (chunk: Buffer) => {
      output += chunk
      const found = /(http:\/\/[\w.]+:\d+)[\s/]/.exec(output)
      if (found) resolve(found[1]!)
    }
    child.stdout!.on('data', read)
    child.stderr!.on('data', read)
    child.on('error', reject)
    child.on('exit', () => reject(new Error(`${command} ${args.join(' ')} ended: ${output}`)))
  })
  const stop = () => {
    try {
      process.kill(-child.pid!, 'SIGKILL')
    } catch {
      // The process has already exited.
    }
  }
  const terminate = async (): Promise<number | null> => {
    child.kill('SIGTERM')
    const [code] = await once(child, 'exit', { signal: AbortSignal.timeout(30_000) })
    return code
  }
  return { url, stop, terminate, output: () => output }
}

/** Sends requests over keep-alive connections until the server stops accepting them. Resolves once traffic is flowing. */
export async function keepBusy(url: string): Promise<void> {
  const request = async (): Promise<string> => (await fetch(url)).text()
  const repeat = (): void => void request().then(repeat, () => {})
  await Promise.all(Array.from({ length: 4 }, () => request().then(repeat)))
}
