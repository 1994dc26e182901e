/** The failures that the `partial-outages` tests share: one shard or server fails, in each way and for each period. */
import { describe, expect, it } from 'vitest'
import { delayCommands, interceptCommands } from '#kit/simulated/commands.js'
import { type Deployment, inScenario, REDIS_CLUSTER, type Scenario } from '#kit/simulated/scenario.js'
import { KEY, shardOf, TAG } from '#kit/simulated/tag-shard.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { hashTagForTag } from '../../../../packages/distributed/src/redis/format/keys.js'
import type { Command } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

/** The shard or server that fails. */
export interface Place {
  readonly name: string
  readonly deployment: Deployment
  /** What it holds of the entry `KEY`, which has the tag `TAG`. */
  readonly holds: 'the entry' | 'the tag' | 'nothing' | 'one of two copies' | 'the only copy'
  readonly shard?: number
  /** Its position among the entry's replicas. */
  readonly replica?: number
}

export interface Outage extends Place {
  readonly failure: keyof typeof FAILURES
  /** When it starts and ends, in ms after the calls start. */
  readonly from: number
  readonly to: number
}

const [ENTRY_SHARD, TAG_SHARD] = [shardOf(KEY), shardOf(hashTagForTag(TAG))]
const UNREPLICATED: Deployment = { name: 'one replica', servers: 3, settings: { replicationFactor: 1 } }
const REPLICATED: Deployment = { name: 'two replicas', servers: 3 }

export const PLACES: readonly Place[] = [
  { name: "the entry's shard", deployment: REDIS_CLUSTER, holds: 'the entry', shard: ENTRY_SHARD },
  { name: "the tag's shard", deployment: REDIS_CLUSTER, holds: 'the tag', shard: TAG_SHARD },
  { name: 'the third shard', deployment: REDIS_CLUSTER, holds: 'nothing', shard: 3 - ENTRY_SHARD - TAG_SHARD },
  { name: 'the first of two replicas', deployment: REPLICATED, holds: 'one of two copies', replica: 0 },
  { name: 'the second of two replicas', deployment: REPLICATED, holds: 'one of two copies', replica: 1 },
  { name: 'the only replica', deployment: UNREPLICATED, holds: 'the only copy', replica: 0 },
]

const isOn = (shard: number | undefined) => (command: Command) =>
  shard === undefined || command.some((word) => `${word}`.startsWith('mtaio') && shardOf(`${word}`) === shard)

/** Without a shard, the whole server fails. */
const FAILURES = {
  'is down': (node, shard) => (shard === undefined ? node.goDown() : Object.assign(node, { downShard: shard })),
  hangs: (node, shard) => delayCommands(node, isOn(shard), Number.POSITIVE_INFINITY),
  'is full': (node, shard) =>
    interceptCommands(node, isOn(shard), (command, execute) => {
      node.refusal = 'OOM'
      const reply = execute(command)
      node.refusal = undefined
      return reply
    }),
} satisfies Record<string, (node: SimulatedNode, shard?: number) => unknown>

/** How long loaders and requests take, so that the periods below can start or end in the middle of one. */
export const LOAD_TIME = 4000
/** The time after the calls start by which every period has ended, and the clients have recovered. */
export const RECOVERY_TIME = 30_000

const PERIODS = [
  ['throughout', 0, 15_000],
  ['until the loads have started', 0, 1000],
  ['until the first reads have timed out', 0, 2200],
  ['once the loads have started', 1000, 15_000],
] as const

/** Defines a test for each failure of `place` and each period. */
export function itInEachOutage(place: Place, title: string, test: (outage: Outage) => Promise<void>): void {
  describe.each(Object.keys(FAILURES) as Outage['failure'][])('%s', (failure) => {
    it.each(PERIODS)(`%s, ${title}`, (_, from, to) => test({ ...place, failure, from, to }))
  })
}

/** Call this just before the calls start. It resolves when the outage has ended. */
export async function runOutage({ testbed, node, serverSetOf }: Scenario, outage: Outage): Promise<void> {
  const { failure, shard, replica, from, to } = outage
  if (from > 0) await testbed.sleep(from)
  FAILURES[failure](replica === undefined ? node : serverSetOf(KEY)[replica]!, shard)
  await testbed.sleep(to - from)
  testbed.endFailures()
}

/** What a story gets. The caches are the story's own namespace, in two processes. */
export interface Stage {
  readonly outage: Outage
  readonly cache: Scenario['cache']
  readonly other: Scenario['cache']
  /** Resolves `ms` after the calls start. A story begins 20 s before that, and first stores its entries. */
  at(ms: number): Promise<void>
  /** Returns the ms since the calls started. */
  now(): number
}

/** Stores entries, makes calls during the outage, and asserts what the manual promises. */
export type Story = (stage: Stage) => Promise<void>

const SETUP_TIME = 20_000
const NEIGHBOR = '{t}neighbor'

/** Runs the stories side by side in each outage. Each namespace also has an unrelated entry that must survive. */
export function describeStories(places: readonly Place[], stories: Record<string, Story>): void {
  describe.each(places.map((place) => [place.name, place] as const))('if %s', (_, place) => {
    itInEachOutage(place, 'every call keeps its promises', (outage) =>
      inScenario(place.deployment, async (scenario) => {
        const { testbed } = scenario
        const start = testbed.time.now + SETUP_TIME
        const now = () => testbed.time.now - start
        const at = (ms: number) => testbed.sleep(Math.max(0, ms - now()))
        const faults: string[] = []
        const tell = async ([title, story]: [string, Story], i: number) => {
          const [cache, other] = [scenario.cache.namespace(`${i}`), scenario.other.namespace(`${i}`)]
          try {
            await other.set(NEIGHBOR, i, '1d')
            await story({ outage, cache, other, at, now })
            await at(RECOVERY_TIME)
            expect(await other.get(NEIGHBOR), 'the unrelated entry').toBe(i)
          } catch (error) {
            faults.push(`${title}: ${error}`)
          }
        }
        await Promise.all([at(-1).then(() => runOutage(scenario, outage)), ...Object.entries(stories).map(tell)])
        if (faults.length > 0) expect.fail(faults.join('\n'))
      }),
    )
  })
}

/** Whether a call at `ms` meets the outage, or the three seconds that clients may need to recover from it. */
export const isDuring = ({ from, to }: Outage, ms: number): boolean => ms >= from && ms <= to + 3000

/** Resolves to the call's result or error. */
export const outcomeOf = <R>(call: Promise<R>): Promise<R | Error> => call.catch((error: Error) => error)
