/** Races between two requests of one visitor, which must end the same way in every framework and on every backend. */
import { describe, expect, it } from 'vitest'
import { call, dataOf, type Fields, type Handler, type Send, Visitor } from './session-visitor.js'

const ADA = { user: 'ada', message: 'Saved' }
const NESTED = { auth: { user: 'ada' }, message: 'Saved' }
const MONTH = 30 * 24 * 3_600_000

/** Returns a handler that pauses before it does anything. */
export function late(handler: Handler): Handler {
  return (session, request, pause) => pause().then(() => handler(session, request, pause))
}

const takeMessage: Handler = (session) => session.message && delete session.message
const logOut: Handler = (session) => delete session.user
const addToCart: Handler = (session) => (session.cart = [...(session.cart ?? []), 'tea'])

/** Returns a handler that grants a role if `isAllowed` was true before its pause. */
function promoteIf(isAllowed: (session: Fields) => unknown): Handler {
  return async (session, _, pause) => {
    const allowed = isAllowed(session)
    await pause()
    if (allowed) session.role = 'admin'
  }
}

/** Returns a handler that ends the visitor's login, and starts one for `user`. */
function logInAgain(user: string): Handler {
  return async (session) => {
    delete session.user
    delete session.loggedIn
    await call(session, 'save')
    Object.assign(session, { user, loggedIn: true })
  }
}

export function describeSessionRaces(serve: () => Promise<Send>): void {
  const visit = async () => new Visitor(await serve())
  const race = async (initial: Fields, slow: Handler, fast: Handler) => (await visit()).race(initial, slow, fast)

  describe('both changes last', () => {
    it('if a page takes a flash message while a slower request adds to the cart', async () => {
      const slow = late((session, ...rest) => session.user && addToCart(session, ...rest))
      expect(await race(ADA, slow, takeMessage)).toEqual({ user: 'ada', cart: ['tea'] })
    })

    it('if the requests change different fields, and neither clears one', async () => {
      const result = await race({ theme: 'light', cart: [] }, late(addToCart), (session) => (session.theme = 'dark'))
      expect(result).toEqual({ theme: 'dark', cart: ['tea'] })
    })

    it('if both requests record their time', async () => {
      const slow = late((session) => Object.assign(session, { seen: 3, cart: ['tea'] }))
      const fast: Handler = (session) => Object.assign(session, { seen: 2, message: null })
      expect(await race({ ...ADA, seen: 1 }, slow, fast)).toEqual({ ...ADA, message: null, seen: 3, cart: ['tea'] })
    })

    it("if a slower page takes a flash message after a logout, and hasn't read the user", async () => {
      expect(await race(ADA, late(takeMessage), logOut)).toEqual({})
    })
  })

  describe("a request's saves last together, or not at all", () => {
    type Wait = (saving: Promise<void>) => Promise<void>

    it.each<readonly [string, Wait]>([
      ['awaited', (saving) => saving],
      ...[0, 1, 2, 3, 5, 8, 13, 21, 34].map((ticks) => [`${ticks} microtasks old`, () => microtasks(ticks)] as const),
    ])('if the first one is %s', async (_name, wait) => {
      const slow = late(async (session) => {
        Object.assign(session, { busy: true, balance: session.balance - 5 })
        const saving = call(session, 'save')
        await wait(saving)
        Object.assign(session, { busy: false, balance: session.balance + 5, attempts: 1 })
        await Promise.all([saving, call(session, 'save')])
      })
      const result = await race({ ...ADA, balance: 10 }, slow, takeMessage)
      expect(result).toEqual({ user: 'ada', balance: 10, busy: false, attempts: 1 })
    })

    it('if it changes the session while the first one is in flight, and the response saves the rest', async () => {
      const slow = late(async (session) => {
        const saving = call(Object.assign(session, { busy: true }), 'save')
        session.busy = false
        await saving
      })
      expect(await race(ADA, slow, takeMessage)).toEqual({ user: 'ada', busy: false })
    })

    it('if it reads the cleared field after the first one', async () => {
      const slow = late(async (session) => {
        session.busy = true
        await call(session, 'save')
        Object.assign(session, { busy: false, shown: session.message ?? 'nothing' })
      })
      expect(await race(ADA, slow, takeMessage)).toEqual({ user: 'ada', busy: false, shown: 'nothing' })
    })

    it('if it reads the user of a logout while the first one is in flight', async () => {
      const slow = late(async (session) => {
        session.busy = true
        const saving = call(session, 'save')
        const { user } = session
        await saving
        Object.assign(session, { busy: false, user })
      })
      expect(await race(ADA, slow, logOut)).toEqual({ message: 'Saved' })
    })

    it.each<[string, Handler, Fields]>([
      ['takes a nested flash message', (session) => delete session.flash.info, { flash: {} }],
      ['adds a field', (session) => (session.theme = 'dark'), { theme: 'dark' }],
      ['logs out, except that it restores no value', logOut, { user: undefined, balance: 5 }],
      ['spends money too', (session) => session.balance--, { balance: 4 }],
    ])('if it takes back the first one after another page %s', async (_name, page, changes) => {
      const initial = { user: 'ada', flash: { info: 'Saved' }, balance: 10 }
      const visitor = await visit()
      const slow = late(async (session) => {
        await call(Object.assign(session, { busy: session.user, balance: session.balance - 5 }), 'save')
        await call(Object.assign(session, { step: 2 }), 'save')
        await visitor.request(page)
        Object.assign(session, { busy: false, step: null, balance: session.balance + 5 })
        session.flash.error = 'Declined'
      })
      const result = await visitor.race({ ...initial, message: 'Saved' }, slow, takeMessage)
      expect(result).toEqual({ ...initial, ...changes })
    })

    it("except that a rollback gives another user's login nothing", async () => {
      const visitor = await visit()
      const slow = late(async (session) => {
        await call(Object.assign(session, { role: 'customer', busy: session.user }), 'save')
        await visitor.request(logInAgain('bob'))
        Object.assign(session, { role: 'admin', busy: false })
      })
      const result = await visitor.race({ ...ADA, role: 'admin' }, slow, takeMessage)
      expect(result).toEqual({ user: 'bob', loggedIn: true, role: 'customer' })
    })

    it.each<[string, Fields]>([
      ['a logout', { user: null, role: 'customer' }],
      ['a logout to a guest', { user: 'guest', role: 'customer' }],
      ["bob's login", { user: 'bob', role: 'customer' }],
    ])('except that a rollback restores no role after %s', async (_name, fields) => {
      const visitor = await visit()
      const slow = late(async (session) => {
        await call(Object.assign(session, { role: session.user && 'customer' }), 'save')
        await visitor.request((page) => Object.assign(page, fields))
        session.role = 'admin'
      })
      expect(await visitor.race({ user: 'ada', role: 'admin', message: 'Saved' }, slow, takeMessage)).toEqual(fields)
    })

    it('if it takes back the first one, and every request records its time', async () => {
      const visitor = await visit()
      const slow = late(async (session) => {
        await call(Object.assign(session, { seen: 1, balance: session.user && session.balance - 5 }), 'save')
        await visitor.request((page) => (page.seen = 2))
        session.balance += 5
      })
      const result = await visitor.race({ user: 'ada', balance: 10, seen: 0, message: 'Saved' }, slow, takeMessage)
      expect(result).toEqual({ user: 'ada', balance: 10, seen: 2 })
    })

    it("except that a rollback restores no role after bob's login, if it has also edited the user", async () => {
      const visitor = await visit()
      const bob = { user: { name: 'bob' }, role: 'customer' }
      const slow = late(async (session) => {
        await call(Object.assign(session, { role: 'customer' }), 'save')
        await visitor.request((page) => Object.assign(page, bob))
        session.user.seen = 1
        session.role = 'admin'
      })
      const initial = { user: { name: 'ada' }, role: 'admin', message: 'Saved' }
      expect(await visitor.race(initial, slow, takeMessage)).toEqual(bob)
    })

    it('except that a rollback keeps a flag that another login has set again', async () => {
      const visitor = await visit()
      const slow = late(async (session) => {
        await call(Object.assign(session, { needsCode: Boolean(session.user) }), 'save')
        await visitor.request((page) => Object.assign(page, { user: null, needsCode: null }))
        await visitor.request((page) => Object.assign(page, { user: 'bob', needsCode: true }))
        session.needsCode = false
      })
      const result = await visitor.race({ user: 'ada', message: 'Saved' }, slow, takeMessage)
      expect(result).toEqual({ user: 'bob', needsCode: true })
    })

    it("except that a rollback keeps the request's other changes, such as its own logout", async () => {
      const visitor = await visit()
      const slow = late(async (session) => {
        await call(Object.assign(session, { busy: true }), 'save')
        await call(Object.assign(session, { user: 'guest' }), 'save')
        await visitor.request((page) => (page.theme = 'dark'))
        session.busy = false
      })
      const result = await visitor.race({ user: 'ada', message: 'Saved' }, slow, takeMessage)
      expect(result).toEqual({ user: 'guest', theme: 'dark' })
    })

    it('except for a nested logout, which is never rolled back', async () => {
      const visitor = await visit()
      const slow = late(async (session) => {
        delete session.auth.user
        await call(Object.assign(session, { busy: true }), 'save')
        await visitor.request((page) => (page.theme = 'dark'))
        session.busy = false
      })
      expect(await visitor.race(NESTED, slow, takeMessage)).toEqual({ auth: {}, theme: 'dark' })
    })
  })

  describe("a logout isn't undone, and its user gains nothing", () => {
    it.each<[string, (session: Fields) => unknown]>([
      ['directly', (session) => session.user],
      ['in a spread copy', (session) => ({ ...session }).user],
      ['in a structured clone', (session) => structuredClone(session).user],
      ['in a JSON copy', (session) => dataOf(session).user],
      ['beside a log of other fields', (session) => JSON.stringify(session, ['id']) && session.user],
      ['beside a log of the cookie', (session) => JSON.stringify(session, ['cookie', 'expires']) && session.user],
      ["beside a log of the cookie's path", (session) => JSON.stringify(session, ['cookie', 'path']) && session.user],
    ])('if a slower request has read the user %s', async (_name, readUser) => {
      const sameTick = late((session) => readUser(session) && Object.assign(session, { role: 'admin' }))
      for (const slow of [promoteIf(readUser), sameTick]) {
        expect(await race(ADA, slow, logOut)).toEqual({ message: 'Saved' })
      }
    })

    it('if a slower request assigns a JSON copy back', async () => {
      const slow = late((session) => Object.assign(session, dataOf(session), { theme: 'dark' }))
      expect(await race(ADA, slow, logOut)).toEqual({ message: 'Saved' })
    })

    it('if a slower request assigns the cleared field without reading it', async () => {
      const refresh = late((session) => Object.hasOwn(session, 'user') && Object.assign(session, { user: 'ada 2' }))
      expect(await race(ADA, refresh, logOut)).toEqual({ message: 'Saved' })
    })

    it('if a slower request assigns the object that the user was removed from', async () => {
      const refresh = late((session) => (session.auth = { user: 'ada', token: 2 }))
      const fast: Handler = (session) => delete session.auth.user && delete session.message
      expect(await race(NESTED, refresh, fast)).toEqual({ auth: {} })
    })

    it('if a slower request has read the user before `reload()`', async () => {
      const slow: Handler = async (session, request, pause) => {
        const isAda = session.user === 'ada'
        await call(session, 'reload')
        await pause()
        if (isAda) request.session.role = 'admin'
      }
      const result = await race({ user: 'ada', loggedIn: true }, slow, logInAgain('bob'))
      expect(result).toEqual({ user: 'bob', loggedIn: true })
    })

    it.each(['ada', 'bob'])(
      'if %s logs in again, which restores the field that a slower request read',
      async (user) => {
        const slow = promoteIf((session) => session.loggedIn)
        expect(await race({ user: 'ada', loggedIn: true }, slow, logInAgain(user))).toEqual({ user, loggedIn: true })
      },
    )

    it.each<[string, (session: Fields) => unknown]>([
      ['never reads the user', () => true],
      ['checks the login with `in`', (session) => 'user' in session],
    ])('if bob logs in, and a slower request %s', async (_name, isAllowed) => {
      expect(await race({ user: 'ada', loggedIn: true }, promoteIf(isAllowed), logInAgain('bob'))).toEqual({
        user: 'bob',
        loggedIn: true,
      })
    })

    it('if a slower request has checked that a field is missing', async () => {
      const fast: Handler = (session) => Object.assign(session, { locked: true, message: null })
      const slow = promoteIf((session) => !session.locked)
      expect(await race(ADA, slow, fast)).toEqual({ user: 'ada', locked: true, message: null })
    })

    it.each<[string, Fields, Handler]>([
      ['a top-level', ADA, logOut],
      ['a nested', NESTED, (session) => delete session.auth.user],
    ])('if %s logout follows a replayed save of a request that has read the user', async (_name, initial, end) => {
      const visitor = await visit()
      await visitor.request((session) => Object.assign(session, structuredClone(initial)))
      const finish = await visitor.start(async (session, _, pause) => {
        session.busy = session.user ?? session.auth.user
        await visitor.request(takeMessage)
        await call(session, 'save')
        await pause()
        Object.assign(session, { busy: false, role: 'admin' })
      })
      await visitor.request(end)
      await finish()
      const { user, auth, role } = await visitor.read()
      expect([user, auth?.user, role]).toEqual([undefined, undefined, undefined])
    })
  })

  describe('a logout that clears a nested field lasts', () => {
    const page: Handler = (session, ...rest) => session.auth.user && takeMessage(session, ...rest)

    it.each<[string, Handler, unknown]>([
      ['deletes the user', (session) => delete session.auth.user, {}],
      ['sets the user to null', (session) => (session.auth.user = null), { user: null }],
      ['empties the object', (session) => (session.auth = {}), {}],
      ['reads every field', (session) => delete { ...session }.auth.user, {}],
    ])('if it %s, before or after a page takes a flash message', async (_name, end, auth) => {
      expect(await race(NESTED, late(end), page)).toEqual({ auth })
      expect(await race(NESTED, late(page), end)).toEqual({ auth })
    })

    it('if it sets a new message after a page has taken the old one', async () => {
      const end = late((session) => delete session.auth.user && Object.assign(session, { message: 'Goodbye' }))
      expect(await race(NESTED, end, page)).toEqual({ auth: {} })
    })

    it('if it clears the message too, and a slower page sets that to null', async () => {
      const end: Handler = (session) => delete session.auth.user && delete session.message
      const slow = late((session) => session.auth.user && Object.assign(session, { message: null }))
      expect(await race(NESTED, slow, end)).toEqual({ auth: {}, message: null })
    })

    it('if it has reloaded the session', async () => {
      const end: Handler = async (session, request, pause) => {
        await call(session, 'reload')
        await pause()
        delete request.session.auth.user
      }
      expect(await race(NESTED, end, page)).toEqual({ auth: {} })
    })
  })

  describe('a nested removal', () => {
    it("doesn't undo a top-level logout", async () => {
      const slow = late((session) => session.user && delete session.flash.info)
      expect(await race({ user: 'ada', flash: { info: 'Saved' } }, slow, logOut)).toEqual({ flash: {} })
    })

    it("doesn't complete another user's second factor", async () => {
      const initial = { user: 'bob', mfa: { pending: true }, message: 'Enter your code' }
      const slow = late((session) => session.user === 'bob' && delete session.mfa.pending)
      const fast: Handler = (session) => Object.assign(session, { user: 'ada', mfa: { pending: true }, message: null })
      expect(await race(initial, slow, fast)).toEqual({ user: 'ada', mfa: { pending: true }, message: null })
    })

    it("isn't combined with another one in the same field", async () => {
      const slow = late(({ mfa }) => mfa.totp && Object.assign(mfa, { sms: false }))
      const fast: Handler = ({ mfa }) => mfa.sms && Object.assign(mfa, { totp: false })
      expect(await race({ mfa: { sms: true, totp: true } }, slow, fast)).toEqual({ mfa: { sms: false, totp: true } })
    })

    it("isn't stored without the rest of its save", async () => {
      const slow = late((session) => {
        delete session.cart.tea
        session.saved = `tea, after "${session.message}"`
      })
      expect(await race({ cart: { tea: 1 }, message: 'Saved' }, slow, takeMessage)).toEqual({ cart: { tea: 1 } })
    })
  })

  it('keeps the longer lifetime that another request has given the cookie', async () => {
    const visitor = await visit()
    const remember: Handler = (session) => delete session.pending && Object.assign(session.cookie, { maxAge: MONTH })
    await visitor.race({ pending: true }, late(addToCart), remember)
    await visitor.request((session) => expect(session.cookie.originalMaxAge).toBeGreaterThan(MONTH - 60_000))
  })

  describe('a connection that keeps its session after the response, as a WebSocket does', () => {
    async function connect(fields: Fields = {}) {
      const visitor = await visit()
      await visitor.request((session) => Object.assign(session, ADA, { count: 0, theme: 0, seen: 0 }, fields))
      let kept: Fields = {}
      await visitor.request((session) => (kept = session))
      const receive = () => call(Object.assign(kept, { count: kept.user && kept.count + 1, seen: 'socket' }), 'save')
      return { visitor, receive, kept }
    }

    it("stores five saves after another request has cleared a flash message, and keeps that request's changes", async () => {
      const { visitor, receive } = await connect()
      await receive()
      await visitor.request(takeMessage)
      for (let count = 2; count <= 6; count++) {
        await visitor.request((session) => Object.assign(session, { theme: count, seen: 'page' }))
        await receive()
        expect(await visitor.read()).toEqual({ user: 'ada', count, theme: count, seen: 'socket' })
      }
    })

    it('stores its saves while pages go on adding and taking flash messages', async () => {
      const { visitor, receive } = await connect()
      const addMessage: Handler = (session) => (session.message = 'Again')
      let count = 0
      for (const page of [takeMessage, addMessage, addMessage, takeMessage, addMessage, takeMessage]) {
        await visitor.request(page)
        await receive()
        expect(await visitor.read()).toMatchObject({ user: 'ada', count: ++count })
      }
    })

    it('catches up when a conflict ends, and only rolls back the field that it has taken back', async () => {
      const { visitor, receive, kept } = await connect()
      await visitor.request(takeMessage)
      const receiveWhile = (busy: boolean) => Object.assign(kept, { busy }) && receive()
      for (const busy of [true, false, false, true]) await receiveWhile(busy)
      await visitor.request((session) => (session.notice = 'New'))
      await receiveWhile(false)
      expect(await visitor.read()).toMatchObject({ count: 4, busy: false, notice: 'New' })
      await visitor.request((session) => delete session.notice)
      await receive()
      expect(await visitor.read()).toMatchObject({ count: 6, busy: false })
    })

    it.each<[string, unknown, Handler]>([
      ['replaces the user', 'ada', (session) => (session.user = 'guest')],
      ['empties a list', ['ada'], (session) => (session.user = [])],
      ['changes a state', { state: 'in' }, (session) => (session.user.state = 'out')],
      ['logs bob in', { id: 'ada' }, (session) => (session.user.id = 'bob')],
      ['adds a flag', 'ada', (session) => (session.revoked = true)],
      ['leaves a message', 'ada', (session) => Object.assign(session, { user: 'guest', message: 'Goodbye' })],
    ])('changes nothing after a logout that %s', async (_name, user, end) => {
      const { visitor, receive } = await connect({ user })
      await visitor.request(takeMessage)
      await receive()
      await visitor.request(end)
      const loggedOut = await visitor.read()
      await receive()
      await receive()
      expect(await visitor.read()).toEqual(loggedOut)
    })

    it('stores nothing after a logout', async () => {
      const { visitor, receive } = await connect()
      await visitor.request(takeMessage)
      await receive()
      await visitor.request(logOut)
      for (let left = 5; left > 0; left--) await receive()
      expect(await visitor.read()).toEqual({ count: 1, theme: 0, seen: 'socket' })
    })
  })
}

export async function microtasks(count: number): Promise<void> {
  for (let left = count; left > 0; left--) await Promise.resolve()
}
