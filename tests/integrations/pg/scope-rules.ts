/** Which SELECTs of `cachedDriver` may be hits. Two files run these tests, each on its own version of pg. */
import { connect } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { CacheConfigError, TTLCache } from '@mtaio/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Gate } from '../adapters/listen.js'
import { BLOG, eventually, HAS_POSTGRES, requireFramework, usePostgres } from '../postgres/database.js'
import { NAME, RENAME } from './cached-pool.js'
import { openScoped } from './scoped-pool.js'
import { stopClocks } from './stop-clocks.js'

/** What the cache has for `NAME`, and what the database has. */
const [CACHED, CURRENT] = ['Ada', 'Augusta']
const SCHEMA = `${BLOG} create table visits (id integer);
  create function visit() returns void language sql as 'insert into visits values (1)';`
/** This write doesn't name a followed table, so only the scope that runs it can detect it. */
const VISIT = 'insert into visits values (1)'
const LOGIN = 'select name from users where id = 2 and now() is not null'

const nameIn = ({ rows }: any): string => rows[0].name

/** @param moduleName - the name under which a version of pg is installed */
export function testScopes(moduleName: string): void {
  const module = requireFramework(moduleName)
  const postgres = usePostgres()

  /** Leaves a stale result for `NAME` in the cache, so that each result shows where it came from. */
  async function openOutdated() {
    const database = await postgres.open(SCHEMA)
    stopClocks()
    const scoped = openScoped(database, { module })
    await scoped.warm(NAME)
    await database.query(RENAME)
    return { ...scoped, database, name: () => scoped.value(NAME) }
  }

  describe.runIf(HAS_POSTGRES)('a cached() scope', () => {
    it("doesn't leak into callbacks on a socket that pg's stream option opened inside it", async () => {
      const { cached, openPool } = await openOutdated()
      const stream = () => {
        const socket = connect(postgres.server().port, '127.0.0.1')
        return Object.assign(socket, { connect: () => socket })
      }
      const pool = openPool({ stream })
      const gate = new Gate()
      const scope = cached(() => pool.query(NAME).then(() => gate.pass()))
      await gate.reached
      const client = await pool.connect()
      const nested = new Promise((resolve) => client.query(NAME, () => resolve(client.query(NAME).then(nameIn))))
      expect(await nested.finally(() => client.release())).toBe(CURRENT)
      gate.open()
      await scope
    })

    it('applies only to its own queries when other callers wait for the same exhausted pool', async () => {
      const { cached, uncached, openPool } = await openOutdated()
      const pool = openPool({ max: 2 })
      const byConnect = (resolve: (name: string) => void) =>
        pool.connect((_error: unknown, client: any, release: () => void) =>
          client.query(NAME, (_failure: unknown, result: unknown) => {
            release()
            resolve(nameIn(result))
          }),
        )
      const ways = [
        () => pool.query(NAME).then(nameIn),
        () => new Promise((resolve) => pool.query(NAME, (_error: unknown, result: unknown) => resolve(nameIn(result)))),
        () => new Promise(byConnect),
        async () => {
          const client = await pool.connect()
          return nameIn(await client.query(NAME).finally(() => client.release()))
        },
      ]
      const round = () => ways.flatMap((read) => [cached(read), read(), cached(() => uncached(read))])
      const names = await Promise.all([...round(), ...round(), ...round()])
      expect(names).toEqual(Array.from({ length: 12 }, () => [CACHED, CURRENT, CURRENT]).flat())
    })

    it("doesn't leak into the events and callbacks of a client that connected inside it", async () => {
      const { cached, driver, database } = await openOutdated()
      const client = new driver.Client(database.url)
      onTestFinished(() => client.end())
      const gate = new Gate()
      const open = cached(() => client.connect().then(() => gate.pass()))
      await gate.reached
      const inEvent = new Promise((resolve) => client.once('notification', () => resolve(client.query(NAME))))
      await client.query('listen news')
      await database.query('notify news')
      expect(nameIn(await inEvent)).toBe(CURRENT)
      const inCallback = new Promise((resolve) => client.query('select 1', () => resolve(client.query(NAME))))
      expect(nameIn(await inCallback)).toBe(CURRENT)
      gate.open()
      await open
    })

    it('extends into query callbacks, and stops serving hits after a write in one', async () => {
      const { cached, pool } = await openOutdated()
      const client = await pool.connect()
      onTestFinished(() => client.release())
      const afterSet = (text: string) =>
        new Promise((resolve) => client.query('set lock_timeout = 0', () => resolve(client.query(text))))
      expect(nameIn(await cached(() => afterSet(NAME)))).toBe(CACHED)
      expect(nameIn(await cached(() => afterSet(VISIT).then(() => client.query(NAME))))).toBe(CURRENT)
    })

    it('covers a lazy query that starts when awaited, and propagates results and errors', async () => {
      const { cached, uncached, name } = await openOutdated()
      // biome-ignore lint/suspicious/noThenProperty: the query builders of ORMs are such objects
      const lazy = () => ({ then: (resolve: (name: string) => void) => name().then(resolve) })
      expect([await cached(lazy), await cached(() => uncached(lazy)), await uncached(() => 1)]).toEqual([
        CACHED,
        CURRENT,
        1,
      ])
      const fail = () => {
        throw new Error('no luck')
      }
      for (const run of [cached, uncached]) await expect(run(fail)).rejects.toThrow('no luck')
      expect(await name()).toBe(CURRENT)
    })

    it('ends when its function settles, so a later read bypasses the cache with a reason', async () => {
      const { cached, name, outcomeOf } = await openOutdated()
      for (const end of [() => undefined, () => Promise.reject(new Error('no luck'))]) {
        let late: Promise<string> | undefined
        const work = () => {
          late = nextTurn().then(name)
          return end()
        }
        expect(
          await outcomeOf(() =>
            cached(work).then(
              () => late,
              () => late,
            ),
          ),
        ).toBe('its scope has ended')
        expect(await late).toBe(CURRENT)
      }
    })

    it('supports nested cached() and uncached() calls, and stays active after they end', async () => {
      const { cached, uncached, name } = await openOutdated()
      const names = await cached(async () => [
        await cached(name),
        await uncached(name),
        await uncached(() => cached(name)),
        await name(),
      ])
      expect(names).toEqual([CACHED, CURRENT, CACHED, CACHED])
    })

    it('bypasses the cache after a statement that may write, while other scopes still get hits', async () => {
      const { cached, name, pool, read } = await openOutdated()
      const writes = [
        VISIT,
        'select visit()',
        `with v as (${VISIT}) select 1`,
        `set lock_timeout = 0; ${VISIT}`,
        'begin; commit',
      ]
      // In the later rounds, the SELECTs have already been analyzed.
      for (const write of [...writes, ...writes, ...writes]) {
        expect(await cached(async () => [await name(), await pool.query(write).then(name)]), write).toEqual([
          CACHED,
          CURRENT,
        ])
      }
      expect(await read(NAME)).toBe(CACHED)
    })

    it('bypasses the cache after a write in a nested scope, an enclosing scope, or uncached()', async () => {
      const { cached, uncached, name, value } = await openOutdated()
      const write = () => value(VISIT)
      expect(await cached(() => cached(write).then(name))).toBe(CURRENT)
      expect(await cached(() => write().then(() => cached(name)))).toBe(CURRENT)
      expect(await cached(() => uncached(write).then(name))).toBe(CURRENT)
      expect(await cached(() => uncached(() => cached(write)).then(name))).toBe(CURRENT)
    })

    it('gets hits when it starts in the async context of a scope that wrote and has ended', async () => {
      const { cached, read, value } = await openOutdated()
      const { late } = await cached(async () => {
        await value(VISIT)
        return { late: nextTurn().then(() => read(NAME)) }
      })
      expect(await late).toBe(CACHED)
    })

    it("still gets hits after SET, RESET, and SHOW, but doesn't share results between time zones", async () => {
      const { cached, name, pool } = await openOutdated()
      const after = (text: string) => cached(() => pool.query(text).then(name))
      for (const text of ['SET lock_timeout TO 0; SET statement_timeout TO 0;', 'reset all', 'show timezone']) {
        expect(await after(text), text).toBe(CACHED)
      }
      expect([await after("set time zone 'Asia/Tokyo'"), await after('reset timezone')]).toEqual([CURRENT, CACHED])
    })

    it('still gets hits after a read-only login check in uncached()', async () => {
      const { cached, uncached, name, value } = await openOutdated()
      await eventually(() => cached(() => uncached(() => value(LOGIN)).then(name))).toBe(CACHED)
    })

    it('still analyzes reads after a write, so that other scopes can cache them', async () => {
      const { cached, value, read, outcomeOf } = await openOutdated()
      const titles = 'select title from posts'
      const afterWrite = () => outcomeOf(() => cached(() => value(VISIT).then(() => value(titles))))
      await eventually(afterWrite).toBe('an earlier statement of its scope is not known to only read')
      expect(await outcomeOf(() => read(titles))).toBe('miss')
    })

    it('gets a hit without an extra statement after a SELECT outside the scope', async () => {
      const { read, value, sent, getStats } = await openOutdated()
      const statementsOfRequest = async () => {
        sent.length = 0
        expect([await value(LOGIN), await read(NAME)]).toEqual(['Grace', CACHED])
        return [...sent]
      }
      await eventually(statementsOfRequest).toEqual([LOGIN])
      const { bypasses } = getStats()
      expect([await statementsOfRequest(), getStats().bypasses]).toEqual([[LOGIN], bypasses])
    })

    it("doesn't reuse a result after a SELECT outside the scope changes the session's time zone", async () => {
      const { read, value } = await openOutdated()
      for (const zone of ['Asia/Tokyo', 'Asia/Seoul', 'Asia/Dubai']) {
        await value("select set_config('timezone', $1, false)", [zone])
        expect(await read(NAME)).toBe(CURRENT)
      }
    })
  })

  describe.runIf(HAS_POSTGRES)('a query in a getOrSet loader', () => {
    it('bypasses the query cache whether cached() is inside or outside the loader, even after an await', async () => {
      const { cached, name, cache, read, outcomeOf } = await openOutdated()
      for (const each of [cache, new TTLCache()]) {
        expect(await cached(() => each.getOrSet('inside', () => nextTurn().then(name)))).toBe(CURRENT)
        expect(await each.getOrSet('around', () => nextTurn().then(() => cached(name)))).toBe(CURRENT)
      }
      expect(await outcomeOf(() => cache.getOrSet('reason', () => read(NAME)))).toBe(
        'it is in the loader of another entry',
      )
      expect(await cached(() => cache.getOrSet('before', name).then(name))).toBe(CACHED)
    })

    it('bypasses the query cache on an exhausted pool, even with ReadClient, while other reads hit', async () => {
      const { cached, cache, pool, openPool, ReadClient } = await openOutdated()
      const reads = openPool({ Client: ReadClient })
      const ways = [() => cached(() => pool.query(NAME)).then(nameIn), () => reads.query(NAME).then(nameIn)]
      for (const [way, read] of ways.entries()) {
        const load = (key: number) => cache.getOrSet(`${way}:${key}`, read)
        const names = await Promise.all([load(1), read(), load(2), read(), read(), load(3)])
        expect(names).toEqual([CURRENT, CACHED, CURRENT, CACHED, CACHED, CURRENT])
      }
    })
  })

  describe.runIf(HAS_POSTGRES)('ReadClient', () => {
    it('bypasses the cache inside uncached(), and after a write in the same scope', async () => {
      const { ReadClient, openPool, cached, uncached, value } = await openOutdated()
      const reads = openPool({ Client: ReadClient })
      const name = () => reads.query(NAME).then(nameIn)
      const answers = [await cached(name), await uncached(name), await cached(() => value(VISIT).then(name))]
      expect(answers).toEqual([CACHED, CURRENT, CURRENT])
    })

    it("and driver.Client are refused by pg's own pool, which would let queued loaders cache an old row", async () => {
      const { ReadClient, driver, database, cache } = await openOutdated()
      for (const Client of [ReadClient, driver.Client]) {
        const reads = new module.Pool({ connectionString: database.url, Client, max: 1 })
        const load = (key: string) => cache.getOrSet(key, () => reads.query(NAME).then(nameIn))
        const outcomes = await Promise.allSettled([reads.query(NAME), load('a'), load('b'), reads.connect()])
        const reason = { name: 'CacheConfigError', message: expect.stringContaining('driver.Pool') }
        expect(outcomes).toMatchObject(Array(4).fill({ reason }))
        await reads.end()
      }
    })

    it("caches without cached(), rejects writes, and sees the driver's sync() and writes", async () => {
      const { ReadClient, openPool, value, sync, polled } = await openOutdated()
      const reads = openPool({ Client: ReadClient })
      const name = () => reads.query(NAME).then(nameIn)
      polled.length = 0
      expect([await name(), polled]).toEqual([CACHED, []])
      await expect(reads.query(RENAME)).rejects.toThrow(CacheConfigError)
      await sync()
      expect(await name()).toBe(CURRENT)
      await value("update users set name = 'Lovelace' where id = 1")
      expect(await name()).toBe('Lovelace')
    })
  })
}
