/** Probes which memoized arguments map to the same key, and whether built-in property names work as keys. */
import { seededRandom } from '../../measure/random.js'
import type { Memoized } from '../library.js'
import { outcomeOf, type Probe, put, threw } from '../probe.js'

/** Creates a probe that tests whether a memoizer maps two argument lists to the same key. */
function pair(id: string, title: string, one: () => unknown[], other: () => unknown[]): Probe {
  return {
    id,
    title: `memoized: ${title}`,
    async run(library) {
      if (!library.memoize) return undefined
      let calls = 0
      const memoized = await library.memoize(() => ++calls)
      const outcome = await outcomeOf(async () => [await memoized(...one()), await memoized(...other())])
      if (threw(outcome)) return 'throws'
      const [a, b] = outcome.value as number[]
      return a === b ? 'one key' : 'two keys'
    },
  }
}

const CALLS = 200_000

export const probes: Probe[] = [
  pair(
    'memo-type',
    "1 and '1'",
    () => [1],
    () => ['1'],
  ),
  pair(
    'memo-order',
    '{a:1,b:2} and {b:2,a:1}',
    () => [{ a: 1, b: 2 }],
    () => [{ b: 2, a: 1 }],
  ),
  pair(
    'memo-nested',
    'equal nested objects',
    () => [{ a: { b: [1] } }],
    () => [{ a: { b: [1] } }],
  ),
  pair(
    'memo-second',
    '(1, 2) and (1, 3)',
    () => [1, 2],
    () => [1, 3],
  ),
  pair(
    'memo-missing',
    '(undefined) and ()',
    () => [undefined],
    () => [],
  ),
  pair(
    'memo-nan',
    'NaN and null',
    () => [Number.NaN],
    () => [null],
  ),
  pair(
    'memo-undefined-property',
    '{a:undefined} and {}',
    () => [{ a: undefined }],
    () => [{}],
  ),
  pair(
    'memo-date',
    'a Date and its ISO string',
    () => [new Date(0)],
    () => [new Date(0).toISOString()],
  ),
  pair(
    'memo-map',
    'two different Maps',
    () => [new Map([[1, 1]])],
    () => [new Map([[2, 2]])],
  ),
  pair(
    'memo-set',
    'two different Sets',
    () => [new Set([1])],
    () => [new Set([2])],
  ),
  pair(
    'memo-bigint',
    '1n and 2n',
    () => [1n],
    () => [2n],
  ),
  pair(
    'memo-separator',
    "('a:b','c') and ('a','b:c')",
    () => ['a:b', 'c'],
    () => ['a', 'b:c'],
  ),
  {
    id: 'memo-two-functions',
    title: 'memoized: two anonymous functions in one cache',
    async run(library) {
      const outcome = await outcomeOf(() =>
        library.memoizeBoth?.(
          () => 'one',
          () => 'other',
        ),
      )
      if (threw(outcome)) return 'throws'
      if (outcome.value === undefined) return undefined
      const [one, other] = outcome.value as [Memoized, Memoized]
      await one(1)
      return (await other(1)) === 'other' ? 'two keys' : "the other's result"
    },
  },
  {
    id: 'memo-hash',
    title: `memoized: ${CALLS.toLocaleString('en')} ids: does each get its own key?`,
    async run(library) {
      const memoized = await library.memoize?.((id) => id)
      if (!memoized) return undefined
      const random = seededRandom(1)
      const next = (): string => random().toString(16).padStart(8, '0')
      let wrong = 0
      for (let at = 0; at < CALLS; at++) {
        const id = next() + next()
        if ((await memoized(id)) !== id) wrong++
      }
      return wrong === 0 ? 'ok' : `${wrong} got another's result`
    },
  },
  {
    id: 'inherited-names',
    title: '`__proto__`, `constructor`, … as keys',
    async run(library) {
      const subject = await library.open?.({}, undefined)
      if (!subject?.get || !subject.set) return undefined
      const faults: string[] = []
      for (const key of ['__proto__', 'constructor', 'toString', 'hasOwnProperty']) {
        const outcome = await outcomeOf(async () => {
          if (((await subject.get!(key)) ?? undefined) !== undefined) return 'found before set'
          await put(subject, key, 'v')
          if ((await subject.get!(key)) !== 'v') return 'lost'
          await subject.delete?.(key)
          return subject.delete && ((await subject.get!(key)) ?? undefined) !== undefined ? 'not deleted' : undefined
        })
        const fault = threw(outcome) ? 'throws' : outcome.value
        if (fault !== undefined) faults.push(`\`${key}\`: ${fault}`)
      }
      return faults.length === 0 ? 'ok' : faults.join('; ')
    },
  },
]
