/** Scans ask for an upper bound on each record's size, so that they never request too much data at once. */
import { expect, it } from 'vitest'
import { recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, type Scenario } from '#kit/simulated/scenario.js'

const KIB = 1024
const KEYS = ['mtaio:small', 'mtaio:large', 'mtaio:missing']
const SIZES = [4 * KIB, 64 * KIB, 4 * KIB]

async function measure({ client, other, testbed }: Scenario): Promise<number[]> {
  await other.setMany({ small: 'x', large: 'x'.repeat(20 * KIB) })
  return client.set.all[0].recordSizes.of(KEYS, testbed.time.now + 2000)
}

it('takes one script per size class, for only the records that exceeded the previous one', () =>
  inScenario(ONE_SERVER, async (scenario) => {
    const commands = recordCommands(scenario.node, /^(EVAL|GETRANGE) /)
    expect(await measure(scenario)).toEqual(SIZES)
    expect(commands).toEqual([`EVAL ${KEYS.join(' ')}`, 'EVAL mtaio:large', 'EVAL mtaio:large'])
  }))

it("doesn't send keys of different slots in one script", () =>
  inScenario(REDIS_CLUSTER, async (scenario) => {
    expect(await measure(scenario)).toEqual(SIZES)
    expect(scenario.cache.getStats().nodes[0].errors).toBe(0)
  }))

it('uses GETRANGE until the next connection if the server forbids the script', () =>
  inScenario(ONE_SERVER, async (scenario) => {
    const { node, cache } = scenario
    const scripts = rejectCommands(node, /^EVAL /, 'NOPERM no permission')
    rejectCommands(node, /^GETRANGE mtaio:missing/, 'WRONGTYPE not a string')
    expect([await measure(scenario), scripts.count]).toEqual([SIZES, 1])
    node.goDown()
    node.comeBack()
    await cache.get('small')
    expect([await measure(scenario), scripts.count]).toEqual([SIZES, 2])
  }))

it.each(['goes down', 'hangs'])('assumes that records are huge if the server %s', (failure) =>
  inScenario(ONE_SERVER, async ({ testbed, node, client }) => {
    if (failure === 'hangs') node.process.stop()
    else node.goDown()
    const sizes = await client.set.all[0].recordSizes.of(KEYS, testbed.time.now + 60_000)
    expect(sizes).toEqual(KEYS.map(() => Number.POSITIVE_INFINITY))
  }),
)
