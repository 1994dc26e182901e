/** Calls that check a cache's promises while its clients have different server lists. Only rejections are tolerated. */
import type { Cache } from '@mtaio/core'
import { expect } from 'vitest'

export type DeployClient = Cache<any>

const SESSIONS = Array.from({ length: 100 }, (_, i) => `session ${i}`)
/** Half of the sessions are logged out over time. */
const LOGOUTS = SESSIONS.slice(50)
const REJECTED = Symbol('rejected')

const sessionsOf = (cache: DeployClient): DeployClient => cache.namespace('sessions', { originals: true })

export class DeployTraffic {
  rejections = 0
  rounds = 0
  /** Each session's possible values. A rejected logout may still take effect. */
  readonly #sessions = new Map<string, unknown[]>(SESSIONS.map((key) => [key, [key]]))
  readonly #counts = new Map<string, number>()

  async begin(cache: DeployClient): Promise<void> {
    await sessionsOf(cache).setMany(new Map(SESSIONS.map((key) => [key, key])), '1d')
  }

  /** Makes each kind of call once, and lets all clients race for it or read its result. */
  async round(caches: readonly DeployClient[]): Promise<void> {
    const round = this.rounds++
    const writer = caches[round % caches.length]!
    const byAll = async <R>(call: (cache: DeployClient) => Promise<R>): Promise<R[]> => {
      const results = await Promise.all(caches.map((cache) => this.#attempt(call(cache))))
      return results.filter((result) => result !== REJECTED) as R[]
    }
    const overwrite = async (): Promise<void> => {
      const key = `value ${round % 7}`
      if ((await this.#attempt(writer.set(key, round, '1d'))) === REJECTED) return
      for (const value of await byAll((cache) => cache.get(key))) expect([round, undefined]).toContain(value)
    }
    const race = async (): Promise<void> => {
      const key = `token ${round}`
      const added = (await byAll((cache) => sessionsOf(cache).add(key, 'token', '1d'))).filter(Boolean)
      expect(added.length, 'the winners of add').toBeLessThan(2)
      const taken = await byAll((cache) => sessionsOf(cache).take(key))
      if (taken.length === caches.length)
        expect(taken.filter(Boolean), 'the winners of take').toHaveLength(added.length)
    }
    const count = async (): Promise<void> => {
      const key = `counter ${round % 5}`
      const before = this.#counts.get(key) ?? 0
      const sums = await byAll((cache) => sessionsOf(cache).increment(key, 1, { ttl: '1d' }))
      expect(sums.sort((a, b) => a - b)).toEqual(sums.map((_, i) => before + i + 1))
      this.#counts.set(key, before + sums.length)
    }
    const logOut = async (): Promise<void> => {
      const keys = LOGOUTS.filter((_, i) => i % 25 === round % 25)
      const isRejected = (await this.#attempt(sessionsOf(writer).deleteMany(keys))) === REJECTED
      for (const key of keys)
        this.#sessions.set(key, isRejected ? [...this.#sessions.get(key)!, undefined] : [undefined])
      for (const found of await byAll((cache) => sessionsOf(cache).getMany([...keys, SESSIONS[round % 50]!])))
        this.#checkSessions(found)
    }
    await Promise.all([overwrite(), race(), count(), logOut()])
  }

  /** Checks every session and counter, without tolerating a rejection. */
  async end(cache: DeployClient): Promise<void> {
    this.#checkSessions(await sessionsOf(cache).getMany(SESSIONS))
    for (const [key, count] of this.#counts) expect((await sessionsOf(cache).get(key)) ?? 0, key).toBe(count)
  }

  #checkSessions(found: ReadonlyMap<string, unknown>): void {
    for (const [key, value] of found) expect(this.#sessions.get(key), key).toContain(value)
  }

  #attempt<R>(call: Promise<R>): Promise<R | typeof REJECTED> {
    return call.catch((error) => {
      if (![error.code, error.cause?.code].includes('UNCONFIRMED')) throw error
      this.rejections++
      return REJECTED
    })
  }
}
