/** What other clients can do while a `deleteByPrefix` has yet to reach an entry. */
import { describe, expect, it } from 'vitest'
import { inScenario, ONE_SERVER, type Scenario, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { interceptSends } from '#kit/simulated/sends.js'

/** Starts a `deleteByPrefix` whose scan finds its keys, but can't delete them until the returned function is called. */
async function beginScan({ testbed, client, cache }: Scenario): Promise<() => Promise<unknown>> {
  let held: (() => void)[] | undefined = []
  interceptSends(client, ({ command, send }) => {
    if (held !== undefined && command[0] === 'GETRANGE') held.push(send)
    else send()
  })
  const deleting = cache.with({ timeout: '5m' }).deleteByPrefix('shop:')
  deleting.catch(() => undefined)
  await testbed.sleep(100)
  return () => {
    for (const send of held!.splice(0)) send()
    held = undefined
    return deleting
  }
}

const loadPage = ({ other }: Scenario, key = 'shop:page') =>
  other.getOrSet(key, async () => `page with ${await other.getOrSet('shop:price', () => 'new')}`)

const rotate = ({ other }: Scenario, from: string, to: string) =>
  other.transaction(
    async (txn) => {
      const user = await txn.get(from)
      if (user === undefined) return false
      await txn.delete(from)
      await txn.set(to, user)
      return true
    },
    { retries: 1 },
  )

describe.each([ONE_SERVER, TWO_REPLICAS])('on $name', (deployment) => {
  it.each([0, 20_000])('only a matching load that reads the cache is withheld, %i ms into the scan', (delay) =>
    inScenario(deployment, async (scenario) => {
      const { testbed, other } = scenario
      await other.set('shop:price', 'old')
      const finish = await beginScan(scenario)
      await testbed.sleep(delay)
      await loadPage(scenario)
      await loadPage(scenario, 'elsewhere')
      await other.getOrSet('shop:plain', () => 'loaded')
      const found = await other.getMany(['shop:page', 'elsewhere', 'shop:plain'], 'none')
      expect([...found.values()]).toEqual(['none', 'page with old', 'loaded'])
      await finish()
      await testbed.sleep(50)
      await loadPage(scenario)
      expect(await other.get('shop:page')).toBe('page with new')
    }),
  )

  it('a parent that outlasts the scan is neither stored nor shared with a later caller', () =>
    inScenario(deployment, async (scenario) => {
      const { testbed, other } = scenario
      await other.set('shop:price', 'old')
      const finish = await beginScan(scenario)
      const first = other.getOrSet('shop:page', async () => {
        const price = await other.get('shop:price')
        await testbed.sleep(1000)
        return `page with ${price}`
      })
      await testbed.sleep(100)
      await finish()
      expect(await Promise.all([first, loadPage(scenario)])).toEqual(['page with old', 'page with new'])
      expect(await other.get('shop:page')).not.toBe('page with old')
    }))

  it("a scan that ends doesn't end another of the same prefix", () =>
    inScenario(deployment, async (scenario) => {
      const { other, newClient } = scenario
      await other.set('shop:price', 'old')
      const finish = await beginScan(scenario)
      await newClient().deleteByPrefix('shop:')
      await other.set('shop:price', 'newer')
      await loadPage(scenario)
      expect(await other.get('shop:page')).toBeUndefined()
      await finish()
    }))

  it('parents are cached again five seconds after the deleting process dies', () =>
    inScenario(deployment, async (scenario) => {
      const { testbed, client, other } = scenario
      await other.set('shop:price', 'old')
      await beginScan(scenario)
      client.process.die()
      await testbed.sleep(5100)
      await loadPage(scenario)
      expect(await other.get('shop:page')).toBe('page with old')
    }))

  it('a token from before the scan is gone when it is rotated, and a later one still works', () =>
    inScenario(deployment, async (scenario) => {
      const { testbed, other } = scenario
      await other.set('shop:{user}token 1', 'ada')
      const finish = await beginScan(scenario)
      expect(await rotate(scenario, 'shop:{user}token 1', 'shop:{user}token 2')).toBe(false)
      await testbed.sleep(1200)
      await other.set('shop:{user}token 3', 'grace')
      expect(await rotate(scenario, 'shop:{user}token 3', 'shop:{user}token 4')).toBe(true)
      await finish()
      expect(await other.get('shop:{user}token 2')).toBeUndefined()
      // A second server is scanned later, which finds and deletes the new token too.
      if (deployment === ONE_SERVER) expect(await other.get('shop:{user}token 4')).toBe('grace')
    }))
})
