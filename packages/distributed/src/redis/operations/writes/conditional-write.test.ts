import { CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { at } from '../../../../test-support/records.js'
import { ScriptedNodes, type Sent } from '../../../../test-support/scripted-nodes.js'
import { VERSION_AT } from '../../format/envelope.js'
import { copyVersion, NO_VERSION } from '../../format/version.js'
import { buildTombstoneWrite } from '../../per-server/record-writes.js'
import { runExclusively } from '../../replication/writes/commit-lock.js'
import { applyOnCoordinator } from './conditional-write.js'

const lose = ({ onError }: Sent) => onError(new CacheTimeoutError('lost'), true)

it('a conditional write rejects with UNKNOWN_OUTCOME if its retry conflicts after a lost response', async () => {
  const nodes = new ScriptedNodes(['a', 'b'])
  const { servers } = nodes
  const writes = [buildTombstoneWrite('k', at(1), NO_VERSION)]
  const outcome = applyOnCoordinator(servers, { place: 'p', writes }, servers.call()).catch((error) => error)
  lose((await nodes.take('EVALSHA'))[0]!)
  const [second] = await nodes.take('EVALSHA')
  second!.onReply([at(2)])
  expect(await outcome).toMatchObject({ code: 'UNKNOWN_OUTCOME', keys: ['k'] })
  expect((await outcome).cause).toBeUndefined()
})

it.each([
  [100, 500],
  [200_000, 800],
  [1_000_000, 1000],
])('a conditional write of %d bytes gets %d ms before it is sent again', async (bytes, time) => {
  const nodes = new ScriptedNodes(['a'])
  const { servers, clock } = nodes
  const write = { ...buildTombstoneWrite('k', at(1), NO_VERSION), envelope: new Uint8Array(bytes) }
  void applyOnCoordinator(servers, { place: 'p', writes: [write] }, servers.call(2000))
  const [first] = await nodes.take('EVALSHA')
  expect(first!.options.deadline - clock.now()).toBe(time)
})

it.each([CacheTimeoutError, CacheConnectionError])('an overdue write tries only one replica (%o)', async (Type) => {
  const nodes = new ScriptedNodes(['a', 'b'])
  const { servers, clock } = nodes
  const writes = [buildTombstoneWrite('k', at(1), NO_VERSION)]
  const call = { ...servers.call(), deadline: clock.now() }
  const outcome = applyOnCoordinator(servers, { place: 'p', writes }, call).catch((error) => error)
  const [first] = await nodes.take('EVALSHA')
  first!.onError(new Type('lost'), true)
  expect(await nodes.take('EVALSHA')).toEqual([])
  expect(await outcome).toMatchObject({ code: 'UNKNOWN_OUTCOME' })
})

it('a replica that has only reconnected still coordinates, as it does for other clients', () => {
  const { servers } = new ScriptedNodes(['a', 'b'])
  const route = servers.routing.routeOf('p')
  route.owners[0]!.restartCheck.begin()
  const [first] = servers.routing.coordinatorsOf(route, 'k', servers.call())
  expect(first!.id).toBe(route.owners[0]!.id)
})

it("each lock attempt uses a new version, so an earlier attempt's late release can't unlock it", async () => {
  const nodes = new ScriptedNodes(['a', 'b', 'c'], { replicationFactor: 3 })
  const { servers } = nodes
  const versionIn = ({ command }: Sent) => copyVersion(command.at(-1) as Uint8Array, VERSION_AT).join()
  const [locked, released]: [string[], string[]] = [[], []]
  let isHeld: boolean | undefined
  void runExclusively(
    servers,
    { place: 'p', key: 'p', lock: 'l', rivals: [], checks: [] },
    servers.call(),
    async () => {
      isHeld = !released.includes(locked.at(-1)!)
    },
  )
  for (let ticks = 0; isHeld === undefined && ticks < 100; ticks++) {
    for (const sent of await nodes.take('EVALSHA')) {
      ;(sent.options.once ? locked : released).push(versionIn(sent))
      if (sent.options.once && locked.length <= 3) lose(sent)
      else sent.onReply(1)
    }
    nodes.clock.advance(10)
  }
  expect([isHeld, locked.length]).toEqual([true, 5])
  expect(released).toContain(locked[0])
})
