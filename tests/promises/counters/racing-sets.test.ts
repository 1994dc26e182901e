/** A `set` must win against another client's steady increments, without harming other writes. */
import { expect, it } from 'vitest'
import { errorOf } from '#kit/simulated/one-server.js'
import { inScenario, ONE_SERVER, type Scenario, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { carries, interceptSends } from '#kit/simulated/sends.js'

/** Sets a counter from 30 ms away, while a client next to the server keeps incrementing it. */
async function setBusyCounter({ testbed, cache, other }: Scenario): Promise<void> {
  const { network } = testbed
  network.conditions = { ...network.conditions, latency: 30, nearClient: 'other' }
  let isSetting = true
  const counting = (async () => {
    while (isSetting) await other.increment('visits')
  })()
  try {
    await cache.set('visits', 0)
  } finally {
    isSetting = false
    await counting
  }
}

const DEPLOYMENTS = [ONE_SERVER, TWO_REPLICAS]
const RESETS = DEPLOYMENTS.flatMap((each) => [false, true].map((isCleared) => ({ ...each, isCleared })))

it.each(RESETS)(
  'a set resets a busy counter on $name (just after a clear: $isCleared)',
  ({ isCleared, ...deployment }) =>
    inScenario(deployment, async (scenario) => {
      const { cache, other } = scenario
      for (let round = 0; round < 5; round++) {
        await other.delete('visits')
        // A `clear` dates its client's next versions ahead.
        if (isCleared) await other.namespace('unrelated').clear()
        await other.increment('visits', 1e6)
        await setBusyCounter(scenario)
        expect(await cache.get('visits')).toBeLessThan(1e6)
      }
    }),
)

it('increments that add up to zero during a refresh keep the counter', () =>
  inScenario(ONE_SERVER, async ({ testbed, cache, other }) => {
    await other.increment('visits', 7)
    await testbed.sleep(100)
    const load = async (): Promise<number> => {
      await other.increment('visits', 1)
      await other.increment('visits', -1)
      return 100
    }
    await cache.getOrSet('visits', load, { force: true })
    expect(await other.get('visits')).toBe(7)
  }))

it.each(DEPLOYMENTS)('a delete on $name rejects if commits that add tags overtake each of its attempts', (deployment) =>
  inScenario(deployment, async ({ testbed, client, cache, other }) => {
    await other.set('key', 'revoked')
    interceptSends(client, ({ command, send }) => {
      if (command[0] === 'EVALSHA') testbed.time.schedule(send, 1500)
      else send()
    })
    let isDeleting = true
    const deleting = errorOf(cache.with({ timeout: '5m' }).delete('key')).finally(() => (isDeleting = false))
    for (let i = 0; isDeleting; i++) {
      await other.transaction(async (txn) => txn.set('key', (await txn.get('key'))!, { tags: [`tag ${i}`] }))
      await testbed.sleep(100)
    }
    expect(await deleting).toMatchObject({ code: 'CONFLICT' })
  }),
)

it("after a set has raced with increments, its client's late write doesn't restore a deleted session", () =>
  inScenario(ONE_SERVER, async (scenario) => {
    const { testbed, node, cache, newClient } = scenario
    // The logout comes from a third client, which hasn't seen the counter's versions.
    const [mine, theirs] = [cache, newClient()].map((each) => each.namespace('logins', { originals: true }))
    await theirs.set('ada', 'first save')
    await setBusyCounter(scenario)

    node.mishapOf = (command) => (carries(command, 'late save') ? { delay: 3000 } : undefined)
    const saving = errorOf(mine.set('ada', 'late save'))
    await testbed.sleep(50)
    await theirs.delete('ada')
    await saving
    await testbed.sleep(6000)
    expect(await theirs.get('ada')).toBeUndefined()
  }))

it('racing sets of a number resolve while the first replica hangs', () =>
  inScenario(TWO_REPLICAS, async ({ testbed, cache, other, serverSetOf }) => {
    const [first] = serverSetOf('heartbeat')
    await cache.set('heartbeat', 0)
    first.mishapOf = () => ({ delay: Number.POSITIVE_INFINITY })
    for (let beat = 1; beat <= 20; beat++) {
      await Promise.all([cache, other].map((each) => each.set('heartbeat', beat)))
      await testbed.sleep(100)
    }
    expect(await cache.get('heartbeat')).toBe(20)
    first.mishapOf = undefined
  }))
