/** A note says that a server has missed writes. Clients copy it to that server, in case the other one fails next. */
import { expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { recordCommands } from '#kit/simulated/commands.js'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'

/** Stores a key, and deletes it from a new client that can't reach the second server. */
async function missDelete(testbed: Testbed, key: string) {
  const writer = testbed.client(`writer of ${key}`)
  await writer.cache.set(key, 'deleted')
  testbed.network.cut(writer.name, 'n2:1', 'both')
  await writer.cache.delete(key)
  return writer
}

/** Runs a client that finds the notes, but can't start the repair because the first server rejects writes. */
async function copyNotes(testbed: Testbed): Promise<void> {
  testbed.node('n1:1').refusal = 'MISCONF'
  const { cache } = testbed.client('copier')
  for (let second = 0; second < 6; second++) {
    await cache.get('unrelated')
    await testbed.sleep(1000)
  }
  await cache.close()
}

/** Returns the keys for which a new client gets a value. */
async function readableOf(testbed: Testbed, keys: readonly string[]): Promise<string[]> {
  const values = await testbed.client('reader').cache.getMany(keys)
  return keys.filter((key) => values.get(key) !== undefined)
}

it.each([1, 4])(
  'keeps the keys of %i exited writers deleted if their server rejects writes and then fails',
  (writers) =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      await storeBystanders(testbed.client('setup').cache)
      const keys = Array.from({ length: writers }, (_, i) => `key ${i}`)
      const clients = []
      for (const key of keys) clients.push(await missDelete(testbed, key))
      await Promise.all(clients.map(({ cache }) => cache.close()))

      await copyNotes(testbed)
      testbed.node('n1:1').goDown()
      expect(await readableOf(testbed, keys)).toEqual([])

      testbed.network.heal()
      expect(await countBystanders(testbed.client('later reader').cache)).toEqual(ALL_BYSTANDERS)
    }),
)

it("keeps an exited writer's key deleted after a frozen writer resumes and resolves its own, later note", () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    const exited = await missDelete(testbed, 'first')
    const frozen = await missDelete(testbed, 'second')
    frozen.process.stop()
    await exited.cache.close()
    await testbed.sleep(5000)

    await copyNotes(testbed)
    testbed.network.heal()
    testbed.node('n1:1').goDown()
    frozen.process.resume()
    await testbed.sleep(10_000)

    expect(await readableOf(testbed, ['first', 'second'])).toEqual([])
  }))

it('copies only three notes to a returning server, however many writers exited during its outage', () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    const returning = testbed.node('n2:1')
    const keys = Array.from({ length: 10 }, (_, i) => `key ${i}`)
    await testbed.client('setup').cache.setMany(new Map(keys.map((key) => [key, 'deleted'])))
    returning.goDown()
    for (const key of keys) {
      const { cache } = testbed.client(`writer of ${key}`)
      await cache.delete(key)
      await cache.close()
    }
    returning.comeBack()

    const copies = recordCommands(returning, /^EVAL.*\{notes\}\d/)
    await copyNotes(testbed)
    expect(copies).toHaveLength(3)

    testbed.node('n1:1').goDown()
    expect(await readableOf(testbed, keys)).toEqual([])
  }))
