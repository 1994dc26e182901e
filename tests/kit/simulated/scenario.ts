/** The usual setup of a recovery test: two connected clients, and unrelated entries that must survive. */
import type { Cache, GetOrSetOptions } from '@mtaio/core'
import { expect } from 'vitest'
import type { ClusterCache } from '../../../packages/distributed/src/redis/cache/distributed-cache.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from './bystanders.js'
import { type RecordedEvents, recordEvents } from './events.js'
import { inVirtualTime, type Settings, type SimulatedClient, type SimulatedNode, type Testbed } from './virtual-time.js'

export interface Deployment {
  readonly name: string
  readonly servers: number
  readonly isSlotted?: boolean
  readonly seed?: number
  /** The options of every client. */
  readonly settings?: Settings
}

export const ONE_SERVER: Deployment = { name: 'one server', servers: 1 }
export const TWO_REPLICAS: Deployment = { name: 'two replicas', servers: 2 }
export const REDIS_CLUSTER: Deployment = { name: 'a Redis Cluster', servers: 1, isSlotted: true }

export interface Scenario {
  readonly testbed: Testbed
  /** The first server. */
  readonly node: SimulatedNode
  /** The client under test, with its cache and that cache's events. */
  readonly client: SimulatedClient
  readonly cache: ClusterCache
  readonly events: RecordedEvents
  /** The cache of a second client. */
  readonly other: ClusterCache
  /** Starts another client, which knows only what's on the servers. */
  newClient(settings?: Settings): ClusterCache
  /** Returns the servers that hold the key, starting with the one that orders its conditional writes. */
  serverSetOf(key: string): SimulatedNode[]
  /** Cuts only the client under test off from these servers. @defaultValue all of them */
  disconnect(nodes?: readonly SimulatedNode[]): void
  /** Ends all outages, and gives the clients time to deliver their retry queues. */
  recover(): Promise<void>
}

/** Runs `test` in virtual time, and then checks that a new client still finds all unrelated entries and sessions. */
export function inScenario(deployment: Deployment, test: (scenario: Scenario) => Promise<unknown>): Promise<void> {
  return inVirtualTime(deployment, async (testbed) => {
    const newClient = (settings?: Settings): ClusterCache =>
      testbed.client('other', { ...deployment.settings, ...settings }).cache
    const client = testbed.client('client', deployment.settings)
    const other = newClient()
    await storeBystanders(other)
    await client.cache.start()
    await testbed.sleep(100)

    await test({
      testbed,
      node: testbed.nodes[0]!,
      client,
      cache: client.cache,
      events: recordEvents(client.cache),
      other,
      newClient,
      serverSetOf: (key) => client.set.routing.routeOf(key).owners.map(({ id }) => testbed.node(id)),
      disconnect: (nodes = testbed.nodes) => {
        for (const { id } of nodes) testbed.network.cut(client.name, id, 'both')
      },
      recover: () => {
        testbed.network.heal()
        return testbed.sleep(4000)
      },
    })

    testbed.endFailures()
    expect(await countBystanders(newClient())).toEqual(ALL_BYSTANDERS)
  })
}

/** Calls `getOrSet`, and resolves once its loader runs. `finish` ends the loader and returns the call's result. */
export function beginLoad(
  cache: Cache,
  key: string,
  options?: GetOrSetOptions,
): Promise<{ finish(value: unknown): Promise<unknown> }> {
  return new Promise((onStarted, onError) => {
    const load = (): Promise<unknown> =>
      new Promise((resolve) => {
        const finish = (value: unknown): Promise<unknown> => {
          resolve(value)
          return call
        }
        onStarted({ finish })
      })
    const call: Promise<unknown> = cache.getOrSet(key, load, options)
    call.then(() => onError(new Error(`the loader of ${key} didn't run`)), onError)
  })
}
