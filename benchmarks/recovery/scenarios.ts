/** The recovery scenarios. Each defines how the first server fails and what triggers its recovery. */
import type { WorkerProcess } from '../measure/worker-process.js'
import { command, type FaultProxy, type RedisServer, startRedisServer, until } from '../test-support.js'
import { batchesOf, bystanderKey } from './entries.js'
import type { Worker } from './worker.js'

interface Stage {
  readonly servers: RedisServer[]
  /** The proxy between the application and the first server. */
  readonly proxy: FaultProxy
  readonly worker: WorkerProcess<Worker>
  readonly entries: number
}

export interface Scenario {
  readonly title: string
  readonly servers: number
  readonly isFlooded: boolean
  injectFailure(stage: Stage): Promise<void>
  recover(stage: Stage): void | Promise<void>
}

/** The default value of the `namespace` option. */
export const ROOT = 'mtaio'
const CUT = { what: 'cut' } as const

export const SCENARIOS = {
  resync: {
    title: 'resync',
    servers: 2,
    isFlooded: false,
    async injectFailure({ servers, proxy, worker }) {
      proxy.begin(CUT)
      await servers[0].kill()
      servers[0] = await startRedisServer({ port: servers[0].port })
      await until(async () => !(await worker.call('hasDelivered')))
    },
    recover: ({ proxy }) => proxy.end(CUT),
  },
  repair: {
    title: '`repair()`',
    servers: 2,
    isFlooded: false,
    async injectFailure({ servers, entries }) {
      for (const ids of batchesOf(entries)) {
        const evicted = ids.filter((id) => id % 10 === 0)
        await command(servers[0], 'DEL', ...evicted.map((id) => `${ROOT}:${bystanderKey(id)}`))
      }
    },
    recover: ({ worker }) => worker.call('repair'),
  },
  overflow: overflow('overflow, one server', 1, 1),
  'overflow-copies': overflow('overflow, one of two servers', 2, 60),
} satisfies Record<string, Scenario>

export type ScenarioName = keyof typeof SCENARIOS

/** @param timeout - for the bulk delete, in seconds. With two servers, the healthy one needs time to process it. */
function overflow(title: string, servers: number, timeout: number): Scenario {
  return {
    title,
    servers,
    isFlooded: true,
    async injectFailure({ proxy, worker }) {
      proxy.begin(CUT)
      await worker.call('flood', timeout)
    },
    recover: ({ proxy }) => proxy.end(CUT),
  }
}
