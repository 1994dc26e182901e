/**
 * The worker process that runs one library's application. It has two instances, because a single one would never
 * have to tell another's local tier about a write. They're threads, so that they can share the database's memory.
 */
import { once } from 'node:events'
import { Worker as Thread } from 'node:worker_threads'
import { serve } from '../../measure/worker-process.js'
import type { Settings } from '../worker.js'
import type { Slice } from '../workload.js'
import { createDatabase, type Database } from './database.js'
import type { Counts, Instance } from './instance.js'
import type { ThreadData } from './instance-thread.js'
import { countRowsLeftStale, type Participant } from './overlap.js'
import { EDITS, INSTANCES, sumOf } from './results.js'
import { createTraffic, ROWS } from './traffic.js'

type RemoteInstance = Participant & Pick<Instance, 'serve'>

const THREAD = new URL('instance-thread.js', import.meta.url)

export class Application {
  constructor(
    private readonly instances: readonly RemoteInstance[],
    private readonly database: Database,
  ) {}

  /** @param inFlight - the total for all instances */
  async run(calls: number, inFlight: number, seed: number): Promise<Slice & Counts> {
    const traffic = createTraffic(calls, seed)
    const cpuBefore = process.cpuUsage()
    const start = performance.now()
    const counts = await Promise.all(this.instances.map((each) => each.serve(traffic, inFlight / INSTANCES)))
    const seconds = (performance.now() - start) / 1000
    const { user, system } = process.cpuUsage(cpuBefore)
    return { calls, seconds, cpuSeconds: (user + system) / 1e6, ...sumOf(counts) }
  }

  /** Uses the rows after those of the traffic, so it can only run once. */
  countRowsLeftStale(): Promise<number> {
    const ids = Array.from({ length: EDITS }, (_, edit) => ROWS + edit)
    return countRowsLeftStale(this.instances, this.database, { ids, maxLagMs: 50, settleMs: 1000 })
  }
}

/** The instance takes one call at a time. */
async function startInstance(settings: Settings, { committed, invalidated }: Database): Promise<RemoteInstance> {
  const workerData: ThreadData = { settings, committed: committed.memory, invalidated: invalidated.memory }
  const thread = new Thread(THREAD, { workerData })
  // A client exits after an error, which only ends its own thread.
  thread.on('exit', (code) => {
    throw new Error(`an instance of ${settings.client} exited with code ${code}`)
  })
  await once(thread, 'message')
  const call = async <R>(method: keyof Instance, ...args: unknown[]): Promise<R> => {
    thread.postMessage([method, ...args])
    const [result] = await once(thread, 'message')
    return result
  }
  return {
    serve: (traffic, inFlight) => call('serve', traffic, inFlight),
    startSlowRead: (id) => call('startSlowRead', id),
    finishSlowRead: () => call('finishSlowRead'),
    readVersion: (id) => call('readVersion', id),
    invalidate: (id) => call('invalidate', id),
  }
}

await serve(async (settings: Settings) => {
  const database = createDatabase(ROWS + EDITS)
  const instances = await Promise.all(Array.from({ length: INSTANCES }, () => startInstance(settings, database)))
  return new Application(instances, database)
})
