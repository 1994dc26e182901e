/** Probes whether each callback is called exactly once, and what happens if it throws. */
import type { Library, OpenOptions, Subject } from '../library.js'
import { cachedValue, inUnit, outcomeOf, type Probe, put, sleep, threw } from '../probe.js'

/** Opens a cache with a capacity of two entries and a one-hour TTL. */
const small = async (library: Library, onRemoved: NonNullable<OpenOptions['onRemoved']>): Promise<Subject> =>
  library.open!({ max: 2, ...(library.ttl && { ttl: inUnit(library, 3_600_000) }), onRemoved }, undefined)

/** Enough keys to make every library exceed its capacity. */
const KEYS = [...'abcdefghijkl']

export const probes: Probe[] = [
  {
    id: 'eviction-told',
    title: 'callback for evicted entries',
    async run(library) {
      if (!library.removals) return undefined
      const reported: [key: string, reason: string | undefined][] = []
      const subject = await small(library, (key, reason) => reported.push([key, reason]))
      const full = await outcomeOf(async () => {
        for (const key of KEYS) await put(subject, key, key)
      })
      if (threw(full)) return 'nothing is evicted: set throws'
      await sleep(50)
      const gone: string[] = []
      for (const key of KEYS) if ((await cachedValue(subject, key)) === undefined) gone.push(key)
      const times = gone.map((key) => reported.filter(([name]) => name === key).length)
      const reasons = [...new Set(reported.map(([, reason]) => reason ?? 'no reason'))].join('/')
      const faults = [
        times.some((count) => count === 0) && 'some not reported',
        times.some((count) => count > 1) && 'some twice',
        reported.some(([key]) => !gone.includes(key)) && 'called for an entry that is still cached',
      ].filter(Boolean)
      return `${faults.length === 0 ? 'once each' : faults.join(', ')}: ${reasons}`
    },
  },
  {
    id: 'eviction-of-immortals',
    title: 'twelve entries without a TTL in a two-entry cache',
    async run(library) {
      const subject = await library.open?.({ max: 2 }, undefined)
      if (!subject?.size || !subject.set) return undefined
      const full = await outcomeOf(async () => {
        for (const key of KEYS)
          await put(subject, key, key, library.ttl === 'set' ? Number.POSITIVE_INFINITY : undefined)
      })
      await sleep(50)
      return threw(full) ? 'set throws' : `${await subject.size()} held`
    },
  },
  {
    id: 'expiry-told',
    title: 'callback for an entry that expired and is then read twice',
    fakeTime: true,
    async run(library, time) {
      if (!library.removals) return undefined
      const reported: (string | undefined)[] = []
      const ttl = inUnit(library, 10_000)
      const subject = await library.open!({ ttl, max: 100, onRemoved: (_key, reason) => reported.push(reason) }, time)
      await put(subject, 'k', 'v')
      await time.advance(10_002)
      await cachedValue(subject, 'k')
      await cachedValue(subject, 'k')
      // Wait long enough for periodic cleanup to run, if the library has it.
      await time.advance(600_000)
      if (reported.length === 0) return 'not called'
      return `${reported.length === 1 ? 'once' : `${reported.length} times`}: ${reported[0] ?? 'no reason'}`
    },
  },
  {
    id: 'throwing-callback',
    title: 'the removal callback throws',
    async run(library) {
      if (!library.removals) return undefined
      let calls = 0
      const subject = await small(library, () => {
        calls++
        throw new Error('callback')
      })
      let throws = 0
      let lost = 0
      for (const key of KEYS) {
        const before = calls
        if (!threw(await outcomeOf(() => put(subject, key, key)))) continue
        if (calls > before) throws++
        if ((await cachedValue(subject, key)) !== key) lost++
      }
      await sleep(50)
      if (calls === 0) return undefined
      return throws === 0 ? 'ok' : `set throws, value ${lost > 0 ? 'not stored' : 'stored'}`
    },
  },
  {
    id: 'throwing-listener',
    title: 'a set listener throws',
    async run(library) {
      const subject = await library.listening?.(() => {
        throw new Error('listener')
      })
      if (!subject) return undefined
      const outcome = await outcomeOf(() => subject.set!('k', 'v'))
      await sleep(5)
      const stored = (await cachedValue(subject, 'k')) === 'v'
      return `${threw(outcome) ? 'set throws' : 'ok'}${stored ? '' : ', value not stored'}`
    },
  },
]
