/**
 * While one shard or server fails, a read can look like a miss although the entry exists. No call may build on that.
 * Each test makes every call on its own tagged entry, and compares the outcomes with those on healthy servers.
 */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { cacheEvict, cachePut, memoize } from '@mtaio/decorators'
import { beforeAll, describe, expect } from 'vitest'
import { type Deployment, inScenario } from '#kit/simulated/scenario.js'
import { HEALTHY_TAG, KEY, TAG } from '#kit/simulated/tag-shard.js'
import { itInEachOutage, LOAD_TIME, type Outage, PLACES, RECOVERY_TIME, runOutage } from './partial-outages.js'

const [OLD, NEW] = [1, 2]
const TAGGED = { tags: [TAG], ttl: '1h' } as const
const FORCED = { ...TAGGED, force: true }
const WRITER = { namespace: '{t}', key: () => 'key' }
const LONE_WRITER = { ...WRITER, ttl: '1h', tags: [TAG] } as const

/**
 * - `'update'`: If it resolves, it has the same result and effect as on healthy servers.
 * - `'write'`: Like an update, but even if it rejects, an ordinary entry's old value is gone.
 * - `'put'`: Like a write, but it may remove an ordinary entry instead of replacing it.
 * - `'refresh'`: Never rejects, and an ordinary entry's old value is gone.
 * - `'load'`: Never rejects.
 * - `'removal'`: Takes effect even if it rejects.
 */
type Kind = 'update' | 'write' | 'put' | 'refresh' | 'load' | 'removal'
/** `load` is slow, and returns `NEW`. `parents` is the same namespace with `inheritTags`. */
type Call = (cache: Cache<any>, load: () => Promise<number>, parents: Cache<any>) => Promise<unknown>

const readerOf = (cache: Cache, load: () => Promise<number>) =>
  memoize(cache, (_id: string) => load(), { namespace: '{t}', keyThis: null, ...TAGGED })
const save = async (_row?: object) => NEW
const upsert = (row: { id?: string }) => save(Object.assign(row, { id: 'key' }))

// biome-ignore format: a table
const CALLS: [name: string, Kind, Call][] = [
  ['set', 'write', (cache) => cache.set(KEY, NEW, TAGGED)],
  ['setMany', 'write', (cache) => cache.setMany({ [KEY]: NEW }, TAGGED)],
  ['set in aroundTransaction', 'refresh', (cache) => aroundTransaction(cache, () => cache.set(KEY, NEW, TAGGED).catch(() => {}))],
  ['add', 'update', (cache) => cache.add(KEY, NEW)],
  ['increment', 'update', (cache) => cache.increment(KEY)],
  ['touch', 'update', (cache) => cache.touch(KEY, '2h')],
  ['take', 'update', (cache) => cache.take(KEY)],
  ['expire', 'write', (cache) => cache.expire(KEY).then(() => {})],
  ['a transaction', 'update', (cache, load) => cache.transaction(async (txn) => txn.set(KEY, (await txn.get(KEY)) + (await load()), TAGGED))],
  ['getOrSet', 'load', (cache, load) => cache.getOrSet(KEY, load, TAGGED)],
  ['getOrSet with a lease', 'load', (cache, load) => cache.getOrSet(KEY, load, { ...TAGGED, singleFlight: 'cluster' })],
  ['getOrSet with refreshAhead', 'load', (cache, load) => cache.getOrSet(KEY, load, { ...TAGGED, ttl: '3h', refreshAhead: '2h' })],
  ['getOrSet with force', 'refresh', (cache, load) => cache.getOrSet(KEY, load, FORCED)],
  ['getOrSetMany', 'load', (cache, load) => cache.getOrSetMany([KEY], async () => [[KEY, await load()]], TAGGED)],
  ['a parent', 'refresh', (_, load, parents) => parents.getOrSet(KEY, () => parents.getOrSet('{t}child', load, TAGGED), { force: true })],
  ['a memoized call', 'load', (cache, load) => readerOf(cache, load)('key')],
  ['refresh', 'refresh', (cache, load) => readerOf(cache, load).refresh('key')],
  ['cachePut with a reader', 'put', (cache, load) => readerOf(cache, load) && cachePut(cache, WRITER)(save)()],
  ['cachePut without a reader', 'put', (cache) => cachePut(cache, LONE_WRITER)(save)()],
  ['cachePut with another tag', 'put', (_, __, parents) => cachePut(parents, { ...LONE_WRITER, tags: [TAG, HEALTHY_TAG] })(save)()],
  ['cachePut that assigns the ID', 'put', (cache) => cachePut(cache, { ...LONE_WRITER, key: (row) => row.id })(upsert)({})],
  ['delete', 'removal', (cache) => cache.delete(KEY)],
  ['deleteByPrefix', 'removal', (cache) => cache.deleteByPrefix(KEY)],
  ['expireByTag', 'removal', (cache) => cache.expireByTag(TAG)],
  ['invalidate', 'removal', (cache, load) => readerOf(cache, load).invalidate('key')],
  ['cacheEvict', 'removal', (cache) => cacheEvict(cache, { tags: [TAG] })(save)()],
]

/** Returns each call's result, and its entry's value after the recovery and after the tag's invalidation. */
async function runCalls(deployment: Deployment, outage?: Outage) {
  const runs = CALLS.flatMap(([name, kind, call]) =>
    [false, true].map((originals) => ({ name, kind, call, originals })),
  )
  let outcomes: ((typeof runs)[number] & { result: unknown; value: unknown; afterTag: unknown })[] = []
  await inScenario(deployment, async (scenario) => {
    const { testbed, cache, other, newClient } = scenario
    const inheriting = newClient({ inheritTags: true })
    const load = () => testbed.sleep(LOAD_TIME).then(() => NEW)
    await Promise.all([inheriting.start(), ...runs.map((_, i) => other.namespace(`${i}`).set(KEY, OLD, TAGGED))])
    await testbed.sleep(2000)
    const disturbing = outage && runOutage(scenario, outage)
    const calls = runs.map(async (run, i) => {
      const [own, parents] = [cache, inheriting].map((each) => each.namespace(`${i}`, { originals: run.originals }))
      const result = await run.call(own!, load, parents!).catch((error: unknown) => error)
      await Promise.all([disturbing, testbed.sleep(RECOVERY_TIME)])
      const reader = other.namespace(`${i}`)
      const value = await reader.get(KEY)
      await reader.deleteByTag(TAG)
      return { ...run, result, value, afterTag: await reader.get(KEY) }
    })
    outcomes = await Promise.all(calls)
  })
  return outcomes
}

type Outcome = Awaited<ReturnType<typeof runCalls>>[number]

function faultOf(outcome: Outcome, healthy: Outcome): string | undefined {
  const { kind, originals, result, value, afterTag } = outcome
  const isLoad = kind === 'load' || kind === 'refresh'
  const outdatesOld = kind === 'removal' || (!originals && kind !== 'update' && kind !== 'load')
  if (afterTag !== undefined) return 'survives its tag'
  if (outdatesOld && value === OLD) return 'keeps the old value'
  if (originals && value === undefined && healthy.value !== undefined) return 'loses the entry'
  if (result instanceof Error) return isLoad ? 'rejects' : undefined
  if (isLoad || kind === 'removal') return undefined
  if (result !== healthy.result) return `returns ${result}`
  if (kind === 'put' && !originals && value === undefined) return undefined
  return value === healthy.value ? undefined : `resolves, but leaves ${value}`
}

describe.each(PLACES.map((place) => [place.name, place] as const))('if %s', (_, place) => {
  const { deployment, holds } = place
  // A fallback server can't update an entry that it lacks, and sessions need replicas. The manual says both.
  const isPromised = ({ kind, originals }: Outcome) => holds !== 'the only copy' || (kind !== 'update' && !originals)
  let healthy: Outcome[]
  beforeAll(async () => {
    healthy = await runCalls(deployment)
    expect(healthy.filter(({ result }) => result instanceof Error)).toEqual([])
  })

  itInEachOutage(place, 'every call keeps its promises', async (outage) => {
    const faults = (await runCalls(deployment, outage)).flatMap((outcome, i) => {
      const fault = isPromised(outcome) && faultOf(outcome, healthy[i]!)
      return fault ? `${outcome.name}${outcome.originals ? ' of an original' : ''} ${fault}` : []
    })
    expect(faults).toEqual([])
  })
})
