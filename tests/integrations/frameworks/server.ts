/** Servers in processes of their own. */
import { type SpawnOptions, spawn } from 'node:child_process'

/** Starts a command that prints an address when it is ready. `stop` ends what it has started, too. */
export function startServer(
  command: string,
  args: string[],
  options: SpawnOptions,
): { url: Promise<string>; stop: () => void; output: () => string } {
  // A group of its own: `next start` and npm leave their children alive.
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
      // It has ended.
    }
  }
  return { url, stop, output: () => output }
}
