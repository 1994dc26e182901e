/**
 * `npm run bench -- attack` measures how much deliberately colliding keys (hash flooding) slow down the cache, compared
 * with a `Map`. Times are relative to ordinary keys, and the run fails if one exceeds `BOUND`.
 *
 * Pass `--node VERSION` to run it on another Node.js version, or on several, separated by commas.
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { TTLCache } from '@mtaio/core'
import { nodeBinary } from '../measure/node-binary.js'
import { spreadOf } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'

const COUNT = 20_000
const ROUNDS = 3
/** The number of concurrent loads. With a flooded `Map`, they take seconds, and the time grows quadratically. */
const LOADS = 8000
/** The highest acceptable slowdown. Switching to a safer hash costs 2–3×, and a flooded table costs far more. */
const BOUND = 5

const list = <T>(count: number, item: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => item(index))
const ordinary = (index: number) => `session:${100_000_000 + index}`

/** The keys that are cached before the attack, in either one format or several. */
const INITIAL_KEYS: Readonly<Record<string, readonly string[]>> = {
  'sequential numbers': list(5000, ordinary),
  'mixed forms': list(5000, (index) => [ordinary(index), `${index * 7919}`, `/${index}/orders?page=1`][index % 3]),
}

const ATTACKS: Readonly<Record<string, readonly string[]>> = {
  ordinary: list(COUNT, (index) => ordinary(index + 5000)),
  // Until 2026, V8 hashed numeric strings without a seed, so these all land in one bucket of a `Map`.
  'digits, one bucket of a Map': list(COUNT, (index) => `${index * 65_536}`),
  'same last 12 characters': list(COUNT, (index) => `${index.toString(36).padStart(5, '_')}${ordinary(7).slice(5)}`),
  // Characters that differ in the highest bit only, which a careless hash shifts out.
  'different above U+8000 only': list(COUNT, (index) =>
    String.fromCharCode(...list(16, (bit) => 0x4e00 + bit + (((index >> bit) & 1) << 15))),
  ),
  'differences that cancel out': cancelling(),
}

/**
 * Returns keys that collide in a hash that combines characters with shifts and XOR, regardless of its seed. They cover
 * every pair of the last six characters, using the shift amounts in `key-index.ts`.
 */
function cancelling(): string[] {
  const pairs = list(36, (pair) => [Math.floor(pair / 6), pair % 6]).filter(([one, other]) => one !== other)
  return list(COUNT, (index) => {
    const [one, other] = pairs[index % pairs.length]
    const difference = Math.floor(index / pairs.length) + 1
    const tail = Array<number>(6).fill(0x30)
    tail[one] ^= difference << 5
    tail[other] ^= difference
    return ordinary(0).slice(0, -6) + String.fromCharCode(...tail)
  })
}

/** Returns the CPU time that each method takes for all the keys, in ms. */
async function timesOf(keys: readonly string[], initialKeys: readonly string[]): Promise<Record<string, number>> {
  const cache = new TTLCache<number>({ maxSize: 100_000 })
  const { sync } = cache
  for (const key of initialKeys) sync.set(key, 1)
  const times: Record<string, number> = {}
  const timed = async (name: string, run: () => unknown) => {
    const before = process.cpuUsage()
    await run()
    const { user, system } = process.cpuUsage(before)
    times[name] = (user + system) / 1000
  }
  await timed('set', () => keys.forEach((key) => void sync.set(key, 1)))
  await timed('get', () => keys.forEach((key) => void sync.get(key)))
  await timed('delete', () => keys.forEach((key) => void sync.delete(key)))
  if (cache.getStats().misses > 0) throw new Error('a key was lost')
  await timed('load', () => Promise.all(keys.slice(0, LOADS).map((key) => cache.getOrSet(key, async () => 1))))
  await cache.close()
  return times
}

async function attack(): Promise<void> {
  const rows = new Map<string, Record<string, number>[]>()
  for (let round = -1; round < ROUNDS; round++) {
    for (const [state, initialKeys] of Object.entries(INITIAL_KEYS)) {
      const baseline = await timesOf(ATTACKS.ordinary, initialKeys)
      for (const [name, keys] of Object.entries(ATTACKS)) {
        const times = await timesOf(keys, initialKeys)
        if (round < 0) continue
        const ratios = Object.fromEntries(Object.entries(times).map(([call, ms]) => [call, ms / baseline[call]]))
        rows.set(`${name} | ${state}`, [...(rows.get(`${name} | ${state}`) ?? []), ratios])
      }
    }
  }
  const calls = ['set', 'get', 'delete', 'load']
  const table = [...rows].map(([row, found]) => {
    const medians = calls.map((call) => spreadOf(found.map((ratios) => ratios[call]))!.median)
    if (Math.max(...medians) > BOUND) process.exitCode = 1
    return [...row.split(' | '), ...medians.map((ratio) => `${ratio.toFixed(1)}×`)]
  })
  const heads = ['20,000 keys', 'cached before', ...calls]
  process.stdout.write(`Node ${process.version}\n${markdownTable(heads, table)}\n\n`)
}

const { values: options } = parseArgs({
  options: { node: { type: 'string', default: process.execPath }, here: { type: 'boolean' } },
})
if (options.here) await attack()
else {
  for (const node of options.node.split(',')) {
    const { status } = spawnSync(nodeBinary(node), [fileURLToPath(import.meta.url), '--here'], { stdio: 'inherit' })
    if (status !== 0) process.exitCode = 1
  }
}
