/** A replica that has missed a logout never makes a client accept the session, and other sessions survive the repair. */
import { readFileSync } from 'node:fs'
import { transformSync } from 'esbuild'
import { describe, expect, it } from 'vitest'
import { delayCommands } from '#kit/simulated/commands.js'
import { failOnlyAtDeadlines, NOTE_WRITES, notesOn, onStandalone, type Standalone } from '#kit/simulated/standalone.js'
import { snippetsOf } from '../../../repository/docs/snippets.js'
import { census, INTACT, KEPT, LOGGED_OUT, logIn, logOut, outcomesOf, sessionsOf } from './logins.js'

async function missLogouts({ testbed, cache, first }: Standalone): Promise<void> {
  testbed.network.cut('main', first.id, 'both')
  await logOut(cache)
}

describe.each([false, true])('a logout that misses one server (near cache: %s)', (nearCache) => {
  it('is seen immediately by clients that have just read the session', () =>
    onStandalone({ servers: 2, nearCache }, async (setup) => {
      await logIn(setup.cache)
      const readers = [setup.open('one'), setup.open('two')]
      const writer = setup.open('writer')
      setup.testbed.network.cut('writer', setup.first.id, 'both')
      await sessionsOf(writer).get('absent')
      for (const reader of readers) await census(reader)
      await logOut(writer)
      for (const reader of readers) expect(await census(reader)).toEqual(INTACT)
    }))

  it("isn't accepted by a client that then loses the other server, or by later ones", () =>
    onStandalone({ servers: 2, nearCache }, async (setup) => {
      const { testbed, second, open, keepBusy } = setup
      await logIn(setup.cache)
      await missLogouts(setup)
      const reader = open()
      await keepBusy(reader, 2000)
      second.goDown()
      expect(await outcomesOf(reader, LOGGED_OUT)).toEqual({ UNCONFIRMED: 20 })
      await keepBusy(reader, 5000)
      setup.client.process.die()
      await reader.close()
      await testbed.sleep(600_000)
      const later = open('later')
      expect(await outcomesOf(later, LOGGED_OUT)).toEqual({ UNCONFIRMED: 20 })
      second.comeBack()
      await setup.repair()
      await keepBusy(later, 3000)
      expect(await census(later)).toEqual(INTACT)
    }))
})

it('add sees a deletion that missed one server immediately', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    await logIn(setup.cache)
    const writer = setup.open('writer')
    setup.testbed.network.cut('writer', setup.first.id, 'both')
    await sessionsOf(writer).get('absent')
    await census(setup.cache)
    await logOut(writer)
    const added = await Promise.all(LOGGED_OUT.map((id) => sessionsOf(setup.cache).add(id, 'again')))
    expect(added).toEqual(LOGGED_OUT.map(() => true))
  }))

it("the Better Auth recipe treats an unconfirmed session as missing, but not a user's list of sessions", () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second }) => {
    const page = readFileSync(new URL('../../../../docs/sessions.md', import.meta.url), 'utf8')
    const [snippet] = snippetsOf('sessions.md', page.slice(page.indexOf('## Better Auth')))
    const { code } = transformSync(snippet!.code, { loader: 'ts', format: 'iife', globalName: 'recipe' })
    const storage = new Function('createCache', `${code}\nreturn recipe.secondaryStorage`)(() => cache)
    for (const key of ['token', 'active-sessions-ada']) await storage.set(key, 'value', 3600)
    first.hasAppendOnlyFile = true
    first.restartWithAllData()
    second.goDown()
    expect(await storage.get('token')).toBeNull()
    await expect(storage.get('active-sessions-ada')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
  }))

it("a session isn't reported as missing while only an unreachable replica has its renewal", () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, keepBusy }) => {
    await sessionsOf(cache).set('id', 'value')
    first.goDown()
    await sessionsOf(cache).touch('id', '2d')
    second.goDown()
    first.comeBack()
    await keepBusy(cache, 3000)
    expect(await outcomesOf(cache, ['id'])).toEqual({ UNCONFIRMED: 1 })
    second.comeBack()
    await keepBusy(cache, 3000)
    expect(await outcomesOf(cache, ['id'])).toEqual({ found: 1 })
  }))

it('sessions stay readable while a replica is down, or hangs for longer than the timeout', () =>
  onStandalone({ servers: 2, operationTimeout: 0.2 }, async ({ testbed, cache, first }) => {
    failOnlyAtDeadlines(testbed)
    await logIn(cache)
    first.process.stop()
    expect(await outcomesOf(cache, KEPT)).toEqual({ found: 20 })
    first.goDown()
    expect(await outcomesOf(cache, KEPT)).toEqual({ found: 20 })
  }))

it("a read with consistency: 'one' reports an unconfirmed entry as a miss, and doesn't remove it", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    await logIn(cache)
    first.hasAppendOnlyFile = true
    first.restartWithAllData()
    second.goDown()
    expect(await outcomesOf(cache.with({ consistency: 'one' }), KEPT)).toEqual({ missing: 20 })
    second.comeBack()
    await testbed.sleep(3000)
    expect(await outcomesOf(cache, KEPT)).toEqual({ found: 20 })
  }))

it.each(['closes', 'dies'])('a process that loses each server in turn and %s leaves the other sessions', (end) =>
  onStandalone({ servers: 2 }, async ({ testbed, client, cache, first, second, open, keepBusy, repair }) => {
    await logIn(cache)
    testbed.network.cut('main', first.id, 'both')
    await sessionsOf(cache).deleteMany(LOGGED_OUT.slice(0, 10))
    // The first server still lacks these deletions when the process loses the second.
    delayCommands(first, /^EVALSHA.*visitor 2\d/, Number.POSITIVE_INFINITY, { times: 50 })
    testbed.network.cut('main', first.id, undefined)
    testbed.network.cut('main', second.id, 'both')
    await keepBusy(cache, 1500)
    for (const id of LOGGED_OUT.slice(10)) await sessionsOf(cache).delete(id)
    if (end === 'closes') await cache.close()
    client.process.die()
    testbed.endFailures()
    expect(notesOn(first)).toMatchObject([{ servers: expect.arrayContaining([first.id, second.id]) }])
    await testbed.sleep(600_000)
    await repair()
    expect(await census(open())).toEqual(INTACT)
  }),
)

it('a logout that reaches neither replica rejects, and costs no session if its process then exits', () =>
  onStandalone({ servers: 3 }, async (setup) => {
    const { testbed, cache, first, second, open } = setup
    await sessionsOf(cache).set('key', 'value')
    for (const node of [first, second]) node.goDown()
    await expect(sessionsOf(cache).delete('key')).rejects.toThrow('none of 2 nodes could answer')
    await cache.close()
    await testbed.sleep(600_000)
    testbed.endFailures()
    expect(await sessionsOf(open()).get('key')).toBe('value')
  }))

it('with readQuorum: 2, sessions survive if a client closes beside a distant server, and the near one restarts', () =>
  onStandalone({ servers: 2, readQuorum: 2 }, async ({ testbed, client, cache, first, second, open, repair }) => {
    failOnlyAtDeadlines(testbed)
    delayCommands(second, () => true, 200)
    await logIn(cache)
    await logOut(cache)
    await testbed.sleep(1500)
    await cache.set('key', 'new')
    await testbed.sleep(150)
    delayCommands(second, NOTE_WRITES, 200)
    await cache.close()
    client.process.die()
    await testbed.sleep(5000)
    first.restartEmpty()
    await repair()
    expect(await census(open())).toEqual(INTACT)
  }))
