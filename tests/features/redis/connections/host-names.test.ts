/** Tests slow, lost, and changing DNS answers, with real sockets and fake timers. */
import { scheduler } from 'node:timers/promises'
import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { FakeDns } from '#kit/faults/fake-dns.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'

const STEP = 50
/** Lets several loopback round trips finish within each step. */
const TURNS_PER_STEP = 6

const caches: DistributedCache<string>[] = []
let tests = 0

beforeEach(() => {
  tests++
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] })
})
afterEach(async () => {
  await finish(Promise.all(caches.splice(0).map((cache) => cache.close()))).finally(() => vi.useRealTimers())
})

/** Each test has its own host name, because a pending lookup outlives its test. */
function open({ port }: { port: number }, options: Omit<DistributedCacheOptions, 'nodes'> = {}) {
  const cache = new DistributedCache<string>({ nodes: [`cache-${tests}.test:${port}`], ...options })
  cache.on('error', () => undefined)
  caches.push(cache)
  return cache
}

async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += STEP) {
    for (let turn = 0; turn < TURNS_PER_STEP; turn++) await scheduler.yield()
    vi.advanceTimersByTime(STEP)
  }
}

/** Lets time pass until the call settles. */
async function finish<R>(call: Promise<R>): Promise<R> {
  let isSettled = false
  void Promise.allSettled([call]).then(() => {
    isSettled = true
  })
  while (!isSettled) await pass(STEP)
  return call
}

/** Reads from each cache twice per second, and returns how many of them got a response. */
async function keepReading(ms: number): Promise<number> {
  const connected = new Set<unknown>()
  for (let passed = 0; passed < ms; passed += 500) {
    for (const cache of caches) {
      cache.get('key').then(
        () => connected.add(cache),
        () => undefined,
      )
    }
    await pass(500)
  }
  return connected.size
}

async function start() {
  const [node] = await startNodes(1)
  return { node: node!, dns: new FakeDns() }
}

describe('when DNS lookups take five seconds', () => {
  it('three caches connect after the first lookup', async () => {
    const { node, dns } = await start()
    dns.delay = 5000
    for (const namespace of ['a', 'b', 'c']) open(node, { namespace })
    expect(await keepReading(9000)).toBe(3)
    expect(dns.lookups).toBe(2)
  })

  it("three near caches connect, and don't delay the application's lookups by more than one lookup", async () => {
    const proxy = await FaultProxy.open((await startNodes(1))[0]!.port)
    const dns = new FakeDns()
    dns.delay = 5000
    for (const namespace of ['a', 'b', 'c']) open(proxy, { namespace, nearCache: true })
    for (let second = 0; second < 20; second++) {
      await keepReading(1000)
      expect(dns.queueTime).toBeLessThanOrEqual(dns.delay)
    }
    expect(await keepReading(1000)).toBe(3)
    expect(proxy.connections, 'each cache has one for commands and one for invalidations').toBe(6)
  })

  it('a cache connects although the cache that started the lookup has closed', async () => {
    const { node, dns } = await start()
    dns.delay = 5000
    const first = open(node)
    open(node)
    await keepReading(500)
    void first.close()
    expect(await keepReading(8500)).toBe(1)
  })
})

describe('when DNS lookups never call back', () => {
  it.each([
    { lost: 1, seconds: 4 },
    { lost: 2, seconds: 20 },
  ])('a cache connects within $seconds seconds if $lost of them are lost', async ({ lost, seconds }) => {
    const { node, dns } = await start()
    dns.lost = lost
    open(node)
    expect(await keepReading(seconds * 1000)).toBe(1)
  })

  it('the repeats back off', async () => {
    const { node, dns } = await start()
    dns.lost = Number.POSITIVE_INFINITY
    open(node)
    await keepReading(40_000)
    expect(dns.lookups).toBe(3)
  })
})

it('reports a failed lookup to every cache, and connects once the name resolves', async () => {
  const { node, dns } = await start()
  dns.failure = 'ENOTFOUND'
  const reads = [open(node), open(node)].map((cache) => cache.get('key').catch(({ code }) => code))
  expect(await finish(Promise.all(reads))).toEqual(['ENOTFOUND', 'ENOTFOUND'])
  dns.failure = undefined
  expect(await keepReading(4000)).toBe(2)
})

it("sends deletes to the new master if the stalled one wakes up during the name's lookup", async () => {
  const [former, promoted] = await startNodes(2)
  const name = await FaultProxy.open(former!.port)
  const dns = new FakeDns()
  const [cache, observer] = [open(name), open(promoted!)]
  for (const each of [cache, observer]) await finish(each.setMany({ deleted: 'stale', unrelated: 'kept' }))
  await pass(1000)

  const stall = { what: 'silence', direction: 'both' } as const
  name.begin(stall)
  name.target = promoted!.port
  dns.delay = 900
  await keepReading(1000)
  await pass(200)
  name.end(stall)
  await keepReading(2000)

  await finish(cache.delete('deleted'))
  const values = await finish(observer.getMany(['deleted', 'unrelated']))
  expect([...values.values()]).toEqual([undefined, 'kept'])
})
