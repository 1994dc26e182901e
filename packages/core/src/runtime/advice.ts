/** The longer forms of messages about options. Bundles for browsers have short forms, in `other.ts`, because their size counts. */
import type { LoadingOptions } from '../cache.js'

/** These options still work, but no message recommends them. */
const DEPRECATED = ['negativeTtl', 'earlyRefresh', 'lease', 'keyTemplate', 'logLevel'] as const
/** More suggestions than this help less than the list of all options. */
const MAX_SUGGESTIONS = 4
/** A cache takes these inside its option `loading`. */
const LOADING_OPTIONS: Record<Exclude<keyof LoadingOptions, (typeof DEPRECATED)[number]>, true> = {
  ttl: true,
  sliding: true,
  tags: true,
  timeout: true,
  softTimeout: true,
  staleWhileRevalidate: true,
  staleIfError: true,
  refreshAhead: true,
  errorTtl: true,
  jitter: true,
  allowUndefined: true,
  singleFlight: true,
  waitUntil: true,
}

/** Says how long a number of seconds is, which the user may have meant as milliseconds. */
export function explainSeconds(seconds: number): string {
  const time = seconds < 3600 ? `${(seconds / 60).toFixed(1)} minutes` : `${(seconds / 3600).toFixed(1)} hours`
  return `${seconds} seconds are ${time}`
}

/** Returns the end of a message: the options that `name` resembles, or where it belongs, or else all options. */
export function adviseOnOption(name: string, known: readonly string[]): string {
  const current = known.filter((option) => DEPRECATED.every((each) => each !== option))
  // A misspelled deprecated option is about that option, and not about one that shares a word with it.
  const similar = similarTo(name, known).filter((option) => current.includes(option))
  if (similar.length === 0 || similar.length > MAX_SUGGESTIONS) {
    return placeOf(name, known) ?? `the options are ${current.join(', ')}`
  }
  return `did you mean ${similar.map((option) => `'${option}'`).join(' or ')}?`
}

/** Says how to write what a cache offers, but not as an option of this name. */
function placeOf(name: string, known: readonly string[]): string | undefined {
  if (Object.hasOwn(LOADING_OPTIONS, name) && known.includes('loading')) {
    return `write { loading: { ${name}: … } }, or pass it to getOrSet`
  }
  if (name !== 'memoryLimit') return undefined
  if (known.includes('weigher')) return "import the function of that name, and write { ...memoryLimit('64mb') }"
  if (known.includes('maxBytes')) return "write { maxBytes: '64mb' }"
  return known.includes('nodes') ? "set the servers' own limit, maxmemory" : undefined
}

/** Returns the options with the fewest typos, or else those that have words more or less, as `defaultTtl` has for `ttl`. */
function similarTo(name: string, options: readonly string[]): string[] {
  const words = wordsOf(name)
  const letters = words.join('')
  const maxTypos = Math.ceil(letters.length / 5)
  const typos = options.map((option) => {
    const other = wordsOf(option).join('')
    return Math.abs(other.length - letters.length) > maxTypos ? maxTypos + 1 : editDistance(letters, other)
  })
  const fewest = Math.min(...typos)
  if (fewest <= maxTypos) return options.filter((_, index) => typos[index] === fewest)
  // The words must stand together: `maxSize` does not mean `maxBatchSize`.
  const isWithin = (part: string[], whole: string[]): boolean =>
    part.length > 0 && ` ${whole.join(' ')} `.includes(` ${part.join(' ')} `)
  return options.filter((option) => isWithin(words, wordsOf(option)) || isWithin(wordsOf(option), words))
}

/** Splits `defaultTTL`, `default_ttl` and `default-ttl` alike. */
function wordsOf(name: string): string[] {
  const spaced = name.replace(/([a-z])([A-Z])/g, '$1 $2')
  return spaced.toLowerCase().match(/[a-z\d]+/g) ?? []
}

/** The optimal string alignment distance: how many letters are inserted, deleted, replaced, or swapped with their neighbour. */
function editDistance(one: string, other: string): number {
  const rows = [Array.from({ length: other.length + 1 }, (_, j) => j)]
  for (let i = 1; i <= one.length; i++) {
    const [above, row] = [rows[i - 1]!, [i]]
    for (let j = 1; j <= other.length; j++) {
      const edits = Math.min(above[j]! + 1, row[j - 1]! + 1, above[j - 1]! + Number(one[i - 1] !== other[j - 1]))
      const isSwap = i > 1 && j > 1 && one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1]
      row.push(isSwap ? Math.min(edits, rows[i - 2]![j - 2]! + 1) : edits)
    }
    rows.push(row)
  }
  return rows[one.length]![other.length]!
}
