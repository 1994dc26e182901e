/**
 * Draws two random requests, and races them. The model runs them on plain objects, and lists the sessions that may
 * result: either request's, or both in some order.
 */
import { isDeepStrictEqual } from 'node:util'
import { expect } from 'vitest'
import { randomBelow } from '#kit/faults/gated-store.js'
import { microtasks } from './session-races.js'
import { call, dataOf, type Fields, type Handler, type Send, Visitor } from './session-visitor.js'

const INITIAL = { user: 'ada', message: 'Saved', cart: 0, theme: 'light', auth: { user: 'ada', token: 1 } }
const NAMES = ['user', 'message', 'cart', 'theme', 'role']

type Below = (limit: number) => number
/** `memory` holds the request's local variables. */
type Edit = (session: Fields, memory: Fields) => unknown
type Action = 'save' | 'start saving' | 'reload' | 'regenerate' | 'pause'

interface Step {
  readonly text: string
  readonly edit?: Edit
  readonly action?: Action
}

const act = (action: Action): Step => ({ text: action, action })
const edit = (text: string, edit: Edit): Step => ({ text, edit })
const isSave = ({ action }: Step) => action === 'save' || action === 'start saving'
const removesNested = ({ text }: Step) => /^delete auth\.|^auth\.\w+ = false/.test(text)

function drawSteps(below: Below, label: string): Step[] {
  const [name, other] = [NAMES[below(NAMES.length)]!, NAMES[below(NAMES.length)]!]
  const nested = below(2) ? 'user' : 'token'
  const copy = [(session: Fields) => ({ ...session }), structuredClone, dataOf][below(3)]!
  const logOut = edit('delete user', (session) => delete session.user)
  const choices: Step[][] = [
    [edit(`${name} = ${label}`, (session) => (session[name] = label))],
    [edit(`${name} += ${label}`, (session) => (session[name] = `${session[name]}+${label}`))],
    [edit(`read ${name}`, (session, memory) => (memory.value = session[name]))],
    [edit(`read ${name} in a copy`, (session, memory) => (memory.value = copy(session)[name]))],
    [edit(`${name} = what was read`, (session, memory) => (session[name] = memory.value ?? label))],
    [edit(`if ${other}, ${name} = ${label}`, (session) => session[other] && Object.assign(session, { [name]: label }))],
    [edit(`delete ${name}`, (session) => delete session[name])],
    [edit(`${name} = null`, (session) => (session[name] = null))],
    [edit('take the message', (session) => session.message && delete session.message)],
    [edit(`delete auth.${nested}`, (session) => delete session.auth[nested])],
    [edit(`auth.${nested} = ${label}`, (session) => (session.auth[nested] = label))],
    [
      edit(
        `auth.${nested} = false, if the other is set`,
        ({ auth }) => auth.user && auth.token && Object.assign(auth, { [nested]: false }),
      ),
    ],
    [act('save')],
    [act('start saving')],
  ]
  const rareChoices: Step[][] = [
    [logOut, act('save'), edit('log in', (session) => (session.user = label < 'g' ? 'ada' : 'bob'))],
    [edit('assign a copy back', (session) => Object.assign(session, dataOf(session)))],
    [act('reload')],
    [act('regenerate')],
  ]
  const from = below(6) === 0 ? rareChoices : choices
  return from[below(from.length)]!
}

function drawRace(below: Below) {
  const draw = (label: string, count: number) =>
    Array.from({ length: count }, (_, at) => drawSteps(below, `${label}${at}`)).flat()
  // A new ID before the pause would separate the requests, and two new IDs would leave the visitor with either.
  const before = draw('early', below(3)).filter(({ action }) => action !== 'regenerate')
  const fast = draw('fast', 1 + below(2)).filter(({ action }) => action !== 'reload')
  const isSeparate = fast.some(({ action }) => action === 'regenerate')
  const after = draw('slow', 1 + below(4)).filter(
    ({ action }, at, steps) =>
      !(isSeparate && action !== undefined) &&
      // Reloading a save that may have been discarded starts another request, in effect.
      !(action === 'reload' && steps.slice(0, at).some((step) => step.action !== undefined)),
  )
  return { before, fast, after }
}

function handlerOf(steps: readonly Step[], below: Below): Handler {
  return async (_, request, pause) => {
    const [memory, saves] = [{}, [] as Promise<void>[]]
    for (const { edit, action } of steps) {
      edit?.(request.session, memory)
      if (action === undefined) continue
      if (action === 'save' || action === 'start saving') saves.push(call(request.session, 'save'))
      await (action === 'start saving' ? microtasks(below(20)) : Promise.all(saves))
      if (action === 'pause') await pause()
      if (action === 'reload') await call(request.session, 'reload')
      if (action !== 'regenerate') continue
      const data = dataOf(request.session)
      await call(request.session, 'regenerate')
      Object.assign(request.session, data)
    }
    await Promise.all(saves)
  }
}

/** Runs steps on a plain object. At the pause, the stored session becomes `raced`, if there is one. */
function simulate(steps: readonly Step[], start: Fields, memory: Fields = {}, raced?: Fields): Fields {
  let [session, stored] = [structuredClone(start), start]
  for (const step of steps) {
    step.edit?.(session, memory)
    if (isSave(step)) stored = structuredClone(session)
    if (step.action === 'pause') stored = raced ?? stored
    if (step.action === 'reload') session = structuredClone(stored)
  }
  return session
}

function isPartOf(part: unknown, whole: any): boolean {
  if (typeof part !== 'object') return part === whole || part === false
  return Object.entries(part ?? {}).every(([name, value]) => isPartOf(value, whole?.[name]))
}

/** Checks the race that `seed` draws, and returns whether it ended with both requests' changes. */
export async function checkRandomRace(send: Send, seed: number): Promise<boolean> {
  const below = randomBelow(seed)
  const { before, fast, after } = drawRace(below)
  const slow = [...before, act('pause'), ...after]
  const result = await new Visitor(send).race(INITIAL, handlerOf(slow, below), handlerOf(fast, below))

  // The fast request sees what the slow one has saved before its pause, so only the rest takes part in the race.
  const [saved, memory] = [before.findLastIndex(isSave) + 1, {}]
  const start = simulate(slow.slice(0, saved), INITIAL, memory)
  const rest = slow.slice(saved)
  const onlyFast = simulate(fast, start)
  const onlySlow = simulate(rest, start, { ...memory }, onlyFast)
  const inOrder = [simulate(rest, onlyFast, { ...memory }), simulate(fast, simulate(rest, start, { ...memory }))]
  const isAmong = (sessions: Fields[]) => sessions.some((session) => isDeepStrictEqual(session, result))
  const story = JSON.stringify({ seed, slow: slow.map(({ text }) => text), fast: fast.map(({ text }) => text), result })

  // A nested removal may be a logout, so it lasts even if a later save of its request doesn't.
  const keepsRemoval = rest.some(removesNested) && after.some(isSave) && isPartOf(result, onlyFast)
  expect(isAmong([onlyFast, onlySlow, ...inOrder]) || keepsRemoval, story).toBe(true)

  const mayBeLogout = rest.some(({ text }) => /^delete [a-z]+$|null|take|regenerate|reload/.test(text))
  if (start.user && !onlyFast.user && before.some(({ text }) => text.startsWith('read user')) && !mayBeLogout) {
    expect(result.user, story).toBeFalsy()
  }
  return !isAmong([onlyFast, onlySlow])
}

const LATER_CHANGES: Step[] = [
  edit('delete user', (session) => delete session.user),
  edit('user = guest', (session) => (session.user = 'guest')),
  edit('user = bob', (session) => (session.user = 'bob')),
  edit('user = []', (session) => (session.user = [])),
  edit('delete auth.user', (session) => delete session.auth.user),
  edit('auth.user = bob', (session) => (session.auth.user = 'bob')),
  edit('revoked = true', (session) => (session.revoked = true)),
  edit('theme = dark', (session) => (session.theme = 'dark')),
  edit('delete theme', (session) => delete session.theme),
]

/**
 * A request reads the user, and makes temporary changes in several saves, the first of which is replayed. Other pages
 * change the session between those. Once the request has taken its changes back, only the pages' may remain.
 */
export async function checkLaterConflict(send: Send, seed: number): Promise<void> {
  const below = randomBelow(seed)
  const drawPage = () => Array.from({ length: below(3) }, () => LATER_CHANGES[below(LATER_CHANGES.length)]!)
  const pages = Array.from({ length: 1 + below(4) }, drawPage)
  const usesFlag = below(2) === 0
  const visitor = new Visitor(send)
  const slow: Handler = async (session, _, pause) => {
    expect([session.user, session.auth.user]).toEqual(['ada', 'ada'])
    await pause()
    if (usesFlag) session.role = 'admin'
    for (const page of pages) {
      session.cart++
      await call(session, 'save')
      await visitor.request(handlerOf(page, below))
    }
    session.cart -= pages.length
    if (usesFlag) delete session.role
  }
  const result = await visitor.race(INITIAL, slow, (session) => delete session.message)
  const { message: _, ...expected } = simulate(pages.flat(), INITIAL)
  const story = pages.flat().map(({ text }) => text)
  const hasReturned = (name: string) => new RegExp(`delete ${name},.*(?<!\\.)${name} = `).test(story.join())
  // A rollback restores no value after a logout or login, and a field that comes and goes may be overwritten.
  if (story.some((text) => text.includes('user'))) expected.cart = expect.any(Number)
  if (hasReturned('theme')) for (const session of [result, expected]) delete session.theme
  expect(result, JSON.stringify({ seed, pages: pages.map((page) => page.map(({ text }) => text)) })).toEqual(expected)
}
