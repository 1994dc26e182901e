/** A save is discarded only if another request has cleared a field, and not because one has overwritten it. */
import { promisify } from 'node:util'
import { TTLCache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import express from 'express'
import session from 'express-session'
import { describe, expect, it } from 'vitest'
import { randomBelow } from '#kit/faults/gated-store.js'
import { drawnCases } from '#kit/random-cases.js'
import { Gate, listen } from './listen.js'

type Fields = Record<string, any>
type Handler = (session: Fields) => unknown

const fields = (count: number, value: unknown = 1): Fields =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`field${at}`, value]))

/** Returns a visitor of an Express application, who already has a session. */
async function visit() {
  const cache = new TTLCache()
  const handlers: Handler[] = []
  const app = express()
  app.use(session({ store: new SessionStore(cache), secret: 'test', resave: false, saveUninitialized: true }))
  app.use(async (request, response) => {
    await handlers[Number(request.query.handler)]?.(request.session)
    response.json(request.session)
  })
  const url = await listen(app)
  const first = await fetch(url)
  await first.text()
  const headers = { cookie: first.headers.get('set-cookie')!.split(';')[0]! }

  async function request(handler: Handler = () => {}): Promise<Fields> {
    const response = await fetch(`${url}?handler=${handlers.push(handler) - 1}`, { headers })
    return (await response.json()) as Fields
  }

  /** Starts a request that loads the session now. The returned function finishes it. */
  async function start(): Promise<(handler: Handler) => Promise<Fields>> {
    const gate = new Gate()
    let rest: Handler
    const response = request((loaded) => gate.pass().then(() => rest(loaded)))
    await gate.reached
    return (handler) => {
      rest = handler
      gate.open()
      return response
    }
  }

  /** Changes the stored JSON as a store that keeps no record does. */
  async function changeUnrecorded(handler: Handler): Promise<void> {
    const sessions = cache.namespace<string>('session', { originals: true })
    const { value: id } = await sessions.keys().next()
    const stored = JSON.parse((await sessions.get(id))!)
    handler(stored)
    await sessions.set(id, JSON.stringify(stored))
  }

  return { request, start, changeUnrecorded }
}

function set(values: Fields): Handler {
  return (loaded) => Object.assign(loaded, values)
}

describe('a concurrent save is kept', () => {
  it.each([16, 17, 200])('after an older copy overwrites %i fields', async (count) => {
    const { request, start } = await visit()
    const older = await start()
    await request(set(fields(count)))
    const concurrent = await start()
    await older(set({ seen: 1 }))
    await concurrent(set({ cart: 'tea' }))
    expect(await request()).toMatchObject({ ...fields(count), cart: 'tea' })
  })

  it('after 20 parallel requests each overwrite the field of the one before', async () => {
    const { request, start } = await visit()
    const parallel = await Promise.all(Array.from({ length: 20 }, start))
    await request(set({ user: 'ada' }))
    const concurrent = await start()
    for (const [at, finish] of parallel.entries()) await finish(set({ [`tab${at}`]: 1 }))
    await concurrent(set({ cart: 'tea' }))
    expect(await request()).toMatchObject({ user: 'ada', cart: 'tea' })
  })

  it.each([
    [1, null],
    [1, false],
    [40, null],
  ])('after older copies default %i fields that they never saw to %s', async (count, fallback) => {
    const { request, start } = await visit()
    const olderCopies = [await start(), await start()]
    await request(set(fields(count)))
    const concurrent = await start()
    for (const older of olderCopies) await older(set(fields(count, fallback)))
    await concurrent(set({ cart: 'tea' }))
    expect(await request()).toMatchObject({ ...fields(count), cart: 'tea' })
  })

  it('after an older copy saves, and then defaults the field that it has overwritten', async () => {
    const { request, start } = await visit()
    const older = await start()
    await request(set({ coupon: 'spring' }))
    const concurrent = await start()
    await older(async (loaded) => {
      await promisify(loaded.save.bind(loaded))()
      loaded.coupon ??= null
    })
    await concurrent(set({ cart: 'tea' }))
    expect(await request()).toMatchObject({ coupon: 'spring', cart: 'tea' })
  })
})

describe("a slow save doesn't undo a logout", () => {
  it.each([0, 40])('that sets the field to null after it was overwritten with %i others', async (count) => {
    const { request, start } = await visit()
    const older = await start()
    await request(set({ user: 'ada', ...fields(count) }))
    const slow = await start()
    await older(set({ seen: 1 }))
    await request(set({ user: null }))
    await slow(set({ cart: 'tea' }))
    expect((await request()).user).toBeNull()
  })

  it('that deletes the field after an older copy has defaulted it to null', async () => {
    const { request, start } = await visit()
    const older = await start()
    await request(set({ user: 'ada' }))
    const slow = await start()
    await older((loaded) => (loaded.user ??= null))
    await request((loaded) => delete loaded.user)
    await slow(set({ cart: 'tea' }))
    expect(await request()).not.toHaveProperty('user')
  })

  it.each([0, 40])('that left no record, in a session that once had %i fields overwritten', async (count) => {
    const { request, start, changeUnrecorded } = await visit()
    const older = await start()
    await request(set(fields(count)))
    await older(set({ user: 'ada' }))
    const slow = await start()
    await changeUnrecorded((stored) => delete stored.user)
    await slow(set({ cart: 'tea' }))
    expect(await request()).not.toHaveProperty('user')
  })
})

it('in random interleavings, discards exactly the saves that loaded a field before it was cleared', async () => {
  const clearable = ['user', 'admin', 'coupon']
  for (const seed of drawnCases(60)) {
    const below = randomBelow(seed)
    const cache = new TTLCache()
    const store: any = new SessionStore(cache)
    const [load, save] = [promisify(store.get.bind(store)), promisify(store.set.bind(store))]
    let expected: Fields = { cookie: {} }
    await save('id', expected)
    const inFlight: Array<{ own: Fields; isOutdated: boolean }> = []
    for (let step = 0; step < 100; step++) {
      if (inFlight.length <= below(5)) {
        inFlight.push({ own: await load('id'), isOutdated: false })
        continue
      }
      const { own, isOutdated } = inFlight.splice(below(inFlight.length), 1)[0]!
      const name = clearable[below(clearable.length)]!
      const clears = own[name] !== undefined && below(2) === 0
      if (clears) delete own[name]
      else if (below(2) === 0) own[name] = step
      else for (let left = below(30); left > 0; left--) own[`field${step}-${left}`] = 1
      await save('id', own)
      if (clears || !isOutdated) expected = own
      if (clears) for (const other of inFlight) other.isOutdated ||= other.own[name] !== undefined
      expect(await load('id'), `seed ${seed}, step ${step}`).toEqual(expected)
      const stored = await cache.namespace<string>('session').get('id')
      expect(stored!.length - JSON.stringify(expected).length).toBeLessThan(500)
    }
  }
})
