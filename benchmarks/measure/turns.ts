/** Runs worker processes in alternating turns, so that background load affects all libraries equally. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'

const TIMEOUT_MS = 10 * 60_000

/**
 * Starts a process for each job and lets them run one at a time. Returns the result that each passes to `finish`. If a
 * process fails, its result is `undefined` and the others continue.
 *
 * @param script - receives its job as JSON in the first argument
 */
export async function measureByTurns<R>(
  script: URL,
  jobs: readonly unknown[],
  execPath = process.execPath,
): Promise<(R | undefined)[]> {
  const results: (R | undefined)[] = jobs.map(() => undefined)
  const start = (job: unknown, index: number) => {
    const child = fork(fileURLToPath(script), [JSON.stringify(job)], {
      execPath,
      execArgv: ['--expose-gc'],
      timeout: TIMEOUT_MS,
      // Keep the parent's Node.js options from affecting the measurement.
      env: { ...process.env, NODE_OPTIONS: '', NODE_ENV: 'production' },
    })
    // `exit` can come before the last message.
    const ended = once(child, 'close')
    /** Resolves with `true` when the worker is waiting for its next turn, or `false` when it has finished or failed. */
    const isWaiting = async () => {
      const [message] = await Promise.race([once(child, 'message'), ended])
      if (message === 'ready') return true
      if (typeof message === 'object' && message !== null) results[index] = message
      else {
        process.stderr.write(`failed: ${JSON.stringify(job)}\n`)
        process.exitCode = 1
      }
      return false
    }
    return { child, isWaiting }
  }
  const workers = new Set(jobs.map(start))
  await Promise.all(Array.from(workers, (worker) => worker.isWaiting()))
  while (workers.size > 0) {
    for (const worker of workers) {
      // A process that died while it waited cannot be written to; `isWaiting` reports it.
      worker.child.send('go', () => {})
      if (!(await worker.isWaiting())) workers.delete(worker)
    }
  }
  return results
}

/** Called in a worker to wait for its next turn. */
export async function nextTurn(): Promise<void> {
  process.send!('ready')
  await once(process, 'message')
}

/**
 * Called in a worker to send its result. It forces an exit, because a library's timers could keep the process alive.
 */
export function finish(result: object): void {
  process.send!(result, () => process.exit())
}
