/** Calls methods on an object in a child process, so that its CPU time and memory can be measured separately. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'

type Request = readonly [method: string, ...args: unknown[]]
type Response = { readonly result?: unknown; readonly error?: string }
type Methods<T> = { [M in keyof T]: T[M] extends (...args: infer A) => infer R ? [A, Awaited<R>] : never }

export interface WorkerProcess<T> {
  /** One call at a time. @throws Error if the method throws or the process ends */
  call<M extends keyof T & string>(method: M, ...args: Methods<T>[M][0]): Promise<Methods<T>[M][1]>
  stop(): Promise<void>
}

/**
 * @param script - a module that calls `serve`
 * @param flags - additional Node.js options
 */
export async function startWorker<T>(
  script: URL,
  name: string,
  settings: unknown,
  flags: readonly string[] = [],
): Promise<WorkerProcess<T>> {
  const child = fork(fileURLToPath(script), [JSON.stringify(settings)], {
    execArgv: ['--expose-gc', ...flags],
    // Keep the parent's Node.js options from affecting the measurement.
    env: { ...process.env, NODE_OPTIONS: '', NODE_ENV: 'production' },
  })
  const ended = once(child, 'exit').then(([code, signal]): Response => ({ error: `ended with ${signal ?? code}` }))
  const nextResult = async (): Promise<any> => {
    const { result, error } = await Promise.race([once(child, 'message').then(([each]): Response => each), ended])
    if (error !== undefined) throw new Error(`${name}: ${error}`)
    return result
  }
  await nextResult()
  return {
    call: (...request) => {
      // A process that has died cannot be written to; `nextResult` reports it.
      child.send(request, () => {})
      return nextResult()
    },
    stop: async () => {
      child.kill('SIGKILL')
      await ended
    },
  }
}

/** Called in a worker to create its object from the settings, and serve method calls until the parent disconnects. */
export async function serve<S>(create: (settings: S) => object | Promise<object>): Promise<void> {
  process.on('disconnect', () => process.exit())
  const target = (await create(JSON.parse(process.argv[2]))) as Record<string, (...args: unknown[]) => unknown>
  const respond = (response: Response): void => void process.send!(response)
  process.on('message', async ([method, ...args]: Request) => {
    try {
      respond({ result: await target[method](...args) })
    } catch (error) {
      respond({ error: (error as Error).stack ?? String(error) })
    }
  })
  respond({})
}
