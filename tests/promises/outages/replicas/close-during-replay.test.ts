import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { type CommandPattern, delayCommands, interceptCommands, recordCommands } from '#kit/simulated/commands.js'
import { carries } from '#kit/simulated/sends.js'
import { inVirtualTime, type SimulatedClient, type Testbed } from '#kit/simulated/virtual-time.js'
import { FIND_LONGER } from '../../../../packages/distributed/src/redis/format/size-script.js'
import { repair } from '../../../../packages/distributed/src/redis/replication/repair/repair.js'

const SESSION = 'logged in'

function sessionsOf({ cache }: SimulatedClient) {
  return cache.namespace('logins', { originals: true })
}

async function countSessions(client: SimulatedClient, keys: readonly string[]): Promise<number> {
  const sessions = await sessionsOf(client).getMany(keys)
  return keys.filter((key) => sessions.get(key) === SESSION).length
}

/** Stores sessions while the second server is down. It then returns, which the writer has yet to notice. */
async function missSessions(testbed: Testbed, count: number) {
  const [healthy, returned] = [testbed.nodes[0]!, testbed.nodes[1]!]
  const writer = testbed.client('writer')
  const keys = Array.from({ length: count }, (_, i) => `user ${i}`)
  await storeBystanders(writer.cache)
  returned.goDown()
  await sessionsOf(writer).setMany(new Map(keys.map((key) => [key, SESSION])), { ttl: '1d' })
  await testbed.sleep(1000)
  returned.comeBack()
  return { writer, keys, healthy, returned }
}

/** Resolves when the second server receives the first command that matches. */
function untilCommand(testbed: Testbed, pattern: CommandPattern): Promise<void> {
  return new Promise((resolve) => {
    interceptCommands(testbed.nodes[1]!, pattern, (command, execute) => {
      resolve()
      return execute(command)
    })
  })
}

const untilReplay = (testbed: Testbed) => untilCommand(testbed, /^EVAL.*user/)
const untilCopying = (testbed: Testbed) => untilCommand(testbed, (command) => carries(command, SESSION))

/** Makes each session take a second to copy, as a megabyte does at 10 Mbit/s. Simulated servers can't hold that much. */
function makeCopyingSlow({ nodes }: Testbed): void {
  for (const node of nodes) {
    // Report every record as large, so that each is copied separately.
    interceptCommands(
      node,
      ([, script]) => script === FIND_LONGER.text,
      ([, , count]) => Array.from({ length: Number(count) }, (_, i) => i),
    )
    delayCommands(node, (command) => carries(command, SESSION), 1000)
  }
}

async function timeToClose({ time }: Testbed, { cache }: SimulatedClient): Promise<number> {
  const startedAt = time.now
  await cache.close()
  return time.now - startedAt
}

/** Collects the codes of the error events that tell the operator to run `repair()`. */
function recordRepairAdvice({ cache }: SimulatedClient): unknown[] {
  const codes: unknown[] = []
  cache.on('error', (error) => {
    if (error instanceof CacheConnectionError && error.message.includes('run repair()')) codes.push(error.code)
  })
  return codes
}

describe('close() after a server has missed sessions', () => {
  it.each([
    ['before the client notices that the server is back', 20, async () => undefined],
    ['during the replay', 300, untilReplay],
  ])('copies all of them if it is called %s', (_, count, wait) =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { writer, keys, healthy } = await missSessions(testbed, count)
      await wait(testbed)
      const advice = recordRepairAdvice(writer)

      expect(await timeToClose(testbed, writer)).toBeLessThan(500)
      expect(advice).toEqual([])

      healthy.goDown()
      const reader = testbed.client('reader')
      expect(await countSessions(reader, keys)).toBe(count)
      expect(await countBystanders(reader.cache)).toEqual(ALL_BYSTANDERS)
    }),
  )

  it('copies the rest if it is called once the replay is over and the note is resolved', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { writer, keys, healthy } = await missSessions(testbed, 5)
      makeCopyingSlow(testbed)
      await untilCopying(testbed)
      await testbed.sleep(500)

      await writer.cache.close()

      healthy.goDown()
      expect(await countSessions(testbed.client('reader'), keys)).toBe(5)
    }))

  it('stops copying after about five seconds on a slow link, and leaves the sessions readable', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { writer, keys, returned } = await missSessions(testbed, 60)
      makeCopyingSlow(testbed)
      await untilReplay(testbed)

      const duration = await timeToClose(testbed, writer)
      expect(duration).toBeGreaterThanOrEqual(5000)
      expect(duration).toBeLessThan(6000)

      await testbed.sleep(2000)
      const commands = recordCommands(returned)
      await testbed.sleep(60_000)
      expect(commands).toEqual([])
      expect(await countSessions(testbed.client('reader'), keys)).toBe(60)
    }))

  it('stops copying as soon as the server turns out to be full', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { writer, returned } = await missSessions(testbed, 60)
      makeCopyingSlow(testbed)
      returned.refusal = 'OOM'
      await untilReplay(testbed)

      expect(await timeToClose(testbed, writer)).toBeLessThan(1500)
    }))

  it.each([2, 3])('stops copying if the server, one of %i, becomes unreachable again', (servers) =>
    inVirtualTime({ servers }, async (testbed) => {
      const { writer, returned } = await missSessions(testbed, 60)
      makeCopyingSlow(testbed)
      await untilCopying(testbed)
      // With this latency, just reading the remaining sessions would take seconds.
      testbed.network.conditions = { ...testbed.network.conditions, latency: 25 }
      testbed.network.isolate(returned.id)
      const advice = recordRepairAdvice(writer)

      expect(await timeToClose(testbed, writer)).toBeLessThan(2500)
      expect(advice).toEqual(['CATCHING_UP'])
    }),
  )

  it('advises a repair if it runs out of time, and that repair copies the rest', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { writer, keys, healthy } = await missSessions(testbed, 10)
      makeCopyingSlow(testbed)
      await untilReplay(testbed)
      const advice = recordRepairAdvice(writer)

      await writer.cache.close()
      expect(advice).toEqual(['CATCHING_UP'])

      await repair(testbed.client('operator').set)
      healthy.goDown()
      expect(await countSessions(testbed.client('reader'), keys)).toBe(10)
    }))

  it('advises a repair if the server rejects the last values in the queue', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { writer, returned } = await missSessions(testbed, 1)
      returned.refusal = 'OOM'
      const advice = recordRepairAdvice(writer)

      await writer.cache.close()

      expect(advice).toEqual(['CATCHING_UP'])
    }))
})
