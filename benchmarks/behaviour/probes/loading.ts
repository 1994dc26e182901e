/** Probes what concurrent callers receive from a loader, and which value ends up cached. */
import type { Library, Subject } from '../library.js'
import { cachedValue, outcomeOf, type Probe, sleep, slowLoad, threw } from '../probe.js'

const VISITORS = ['first', 'second', 'third', 'fourth', 'fifth']

interface Post {
  title: string
  viewer?: string
}

/** Changes a key while its load is in flight, and reports which value ends up cached. */
async function changeDuringLoad(
  library: Library,
  change: ((subject: Subject) => unknown) | undefined,
  subject: Subject,
): Promise<string | undefined> {
  if (!library.open || !subject.getOrSet || !change) return undefined
  const { load, finish, began } = slowLoad()
  const loading = outcomeOf(() => subject.getOrSet!('k', load))
  await began
  const changing = outcomeOf(() => change(subject))
  await Promise.race([changing, sleep(300)])
  finish('stale')
  const outcome = await loading
  await changing
  await sleep(5)
  const now = await cachedValue(subject, 'k')
  const cached = now === 'stale' ? 'stale' : now === 'fresh' ? 'fresh' : now === undefined ? 'not cached' : String(now)
  return threw(outcome) ? `${cached}; caller rejected` : cached
}

const opened = async (library: Library): Promise<Subject> => (await library.open?.({}, undefined)) ?? {}

/** Makes ten concurrent `getOrSet` calls for one key. */
async function loadConcurrently(
  subject: Subject,
  load: () => Promise<unknown>,
): Promise<{ loads: number; maxConcurrent: number; answers: unknown[] }> {
  let loads = 0
  let running = 0
  let maxConcurrent = 0
  const counted = async () => {
    loads++
    running++
    maxConcurrent = Math.max(maxConcurrent, running)
    try {
      return await load()
    } finally {
      running--
    }
  }
  const outcomes = await Promise.all(Array.from({ length: 10 }, () => outcomeOf(() => subject.getOrSet!('k', counted))))
  return { loads, maxConcurrent, answers: outcomes.map((outcome) => (threw(outcome) ? outcome.error : outcome.value)) }
}

const loadsOf = (loads: number, maxConcurrent: number): string =>
  loads === 1 ? '1 load' : `${loads} loads${maxConcurrent === 1 ? ', one after another' : ''}`

export const probes: Probe[] = [
  {
    id: 'fill-after-delete',
    title: 'deleted while its load is in flight',
    run: async (library) => {
      const subject = await opened(library)
      return changeDuringLoad(library, subject.delete && ((cache) => cache.delete!('k')), subject)
    },
  },
  {
    id: 'fill-after-tag',
    title: 'its tag is invalidated while its load is in flight',
    async run(library) {
      const slow = slowLoad()
      let load = slow.load
      const entry = await library.tagged?.('prices', () => load())
      if (!entry) return undefined
      const loading = entry.read()
      await slow.began
      load = async () => 'fresh'
      await entry.invalidate()
      // BentoCache compares timestamps, so its result would vary within one millisecond.
      await sleep(5)
      slow.finish('stale')
      await loading
      await sleep(5)
      if ((await entry.read()) === 'fresh') return 'not cached'
      // An adapter whose tags never work would otherwise look like a lost race.
      await entry.invalidate()
      return (await entry.read()) === 'fresh' ? 'stale' : 'tag ignored'
    },
  },
  {
    id: 'fill-after-set',
    title: 'set while its load is in flight',
    run: async (library) => {
      const subject = await opened(library)
      return changeDuringLoad(library, subject.set && ((cache) => cache.set!('k', 'fresh')), subject)
    },
  },
  {
    id: 'fill-after-clear',
    title: 'cleared while its load is in flight',
    run: async (library) => {
      const subject = await opened(library)
      return changeDuringLoad(library, subject.clear && ((cache) => cache.clear!()), subject)
    },
  },
  {
    id: 'load-after-delete',
    title: 'requested after the delete, while the old load is in flight',
    async run(library) {
      const subject = await opened(library)
      if (!subject.getOrSet || !subject.delete) return undefined
      const { load, finish, began } = slowLoad()
      const first = outcomeOf(() => subject.getOrSet!('k', load))
      await began
      await Promise.race([outcomeOf(() => subject.delete!('k')), sleep(300)])
      const second = outcomeOf(() => subject.getOrSet!('k', async () => 'fresh'))
      await Promise.race([second, sleep(50)])
      finish('stale')
      const outcome = await second
      await first
      return threw(outcome) ? 'rejected' : String(outcome.value)
    },
  },
  {
    id: 'slow-loader',
    title: 'ten callers, slow load',
    async run(library) {
      const subject = await opened(library)
      if (!subject.getOrSet) return undefined
      const { loads, maxConcurrent, answers } = await loadConcurrently(subject, () => sleep(20, 'v'))
      return `${loadsOf(loads, maxConcurrent)}${answers.every((answer) => answer === 'v') ? '' : '; not all answered'}`
    },
  },
  {
    id: 'failing-loader',
    title: 'ten callers, failing load',
    async run(library) {
      const subject = await opened(library)
      if (!subject.getOrSet) return undefined
      const { loads, maxConcurrent, answers } = await loadConcurrently(subject, async () => {
        await sleep(20)
        throw new Error('down')
      })
      const swallowed = answers.some((answer) => !(answer instanceof Error))
      return `${loadsOf(loads, maxConcurrent)}${swallowed ? `; answers ${String(answers.find((answer) => !(answer instanceof Error)))}` : ''}`
    },
  },
  {
    id: 'load-after-failure',
    title: 'the call after a failed load',
    async run(library) {
      const subject = await opened(library)
      if (!subject.getOrSet) return undefined
      await outcomeOf(() =>
        subject.getOrSet!('k', async () => {
          throw new Error('down')
        }),
      )
      const outcome = await outcomeOf(() => subject.getOrSet!('k', async () => 'v'))
      return !threw(outcome) && outcome.value === 'v' ? 'loads' : threw(outcome) ? 'rejects' : String(outcome.value)
    },
  },
  {
    id: 'load-undefined',
    title: 'loader returns undefined',
    async run(library) {
      const subject = await opened(library)
      if (!subject.getOrSet) return undefined
      let loads = 0
      const load = async () => void loads++
      const outcome = await outcomeOf(() => subject.getOrSet!('k', load))
      if (threw(outcome)) return 'rejects'
      await outcomeOf(() => subject.getOrSet!('k', load))
      return loads === 1 ? 'cached' : 'not cached'
    },
  },
  {
    id: 'load-more-than-room',
    title: 'three concurrent loads in a two-entry cache',
    async run(library) {
      const subject = (await library.open?.({ max: 2 }, undefined)) ?? {}
      if (!subject.getOrSet) return undefined
      const outcomes = await Promise.all(
        ['a', 'b', 'c'].map((key) => outcomeOf(() => subject.getOrSet!(key, () => sleep(10, key)))),
      )
      const wrong = outcomes.filter((outcome, at) => threw(outcome) || outcome.value !== 'abc'[at]).length
      return wrong === 0 ? 'all answered' : `${wrong} not answered`
    },
  },
  {
    id: 'shared-by-callers',
    title: 'five concurrent callers edit their result',
    async run(library) {
      const subject = await opened(library)
      if (!subject.getOrSet) return undefined
      const { load, finish, began } = slowLoad()
      const visits = VISITORS.map(async (visitor) => {
        const post = (await subject.getOrSet!('k', load)) as Post
        post.viewer = visitor
        return post
      })
      await began
      // This read follows the callers' reads, so they've all missed before the load finishes.
      await subject.get?.('unrelated')
      await sleep(10)
      finish({ title: 'Hello' })
      const posts = await Promise.all(visits)
      const later = (await cachedValue(subject, 'k')) as Post
      if (later.viewer !== undefined) return 'shared and cached'
      return posts.every(({ viewer }, at) => viewer === VISITORS[at]) ? 'copies' : 'shared'
    },
  },
]
