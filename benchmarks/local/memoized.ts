/**
 * `npm run bench -- local/memoized` compares the CPU time of awaited `withCache` and `getOrSet` hits with other
 * memoizers.
 */
import { execFileSync } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { parseArgs } from 'node:util'
import { describeMachine } from '../measure/machine.js'
import { nodeBinary } from '../measure/node-binary.js'
import { seededRandom, shuffled } from '../measure/random.js'
import { measureByTurns } from '../measure/turns.js'
import { type MemoizedResults, memoizedTable } from './memoized-results.js'
import type { HitJob } from './memoized-worker.js'
import { HIT_CELLS, MEMOIZERS } from './memoizers.js'
import { rounded } from './results.js'

const HELP = `npm run bench -- local/memoized [options]
  --quick      one round; does not replace the stored results
  --node 26    uses another Node.js version, and does not replace them either
`
const ROUNDS = 7
const MS_PER_CELL = 200
const WORKER = new URL('memoized-worker.js', import.meta.url)
const RESULTS = new URL('../../results/memoized.json', import.meta.url)

/** Nanoseconds by contender and cell. */
type Round = Record<string, Record<string, number> | undefined>

const { values: options } = parseArgs({
  options: { quick: { type: 'boolean' }, node: { type: 'string' }, help: { type: 'boolean' } },
})

if (options.help) {
  process.stdout.write(HELP)
} else {
  const results = await measure(options.node === undefined ? process.execPath : nodeBinary(options.node))
  process.stdout.write(
    `Calls per second of CPU time, relative to the fastest peer, Node ${results.node}:\n\n${memoizedTable(results)}\n`,
  )
  const isStored = !options.quick && options.node === undefined && !process.exitCode
  if (isStored) await writeFile(RESULTS, `${JSON.stringify(results, null, 2)}\n`)
}

async function measure(node: string): Promise<MemoizedResults> {
  const rounds: Round[] = []
  for (let seed = 1; seed <= (options.quick ? 1 : ROUNDS); seed++) {
    const names = shuffled(Object.keys(MEMOIZERS), seededRandom(seed))
    const jobs = names.map((contender): HitJob => ({ contender, seed, ms: MS_PER_CELL }))
    const times = await measureByTurns<Record<string, number>>(WORKER, jobs, node)
    rounds.push(Object.fromEntries(names.map((name, index) => [name, times[index]])))
  }
  const contenders = await Promise.all(Object.keys(MEMOIZERS).map(async (name) => [name, await rowOf(name, rounds)]))
  return {
    node: execFileSync(node, ['--version'], { encoding: 'utf8' }).trim(),
    machine: describeMachine(),
    rounds: rounds.length,
    contenders: Object.fromEntries(contenders),
  }
}

async function rowOf(name: string, rounds: readonly Round[]): Promise<MemoizedResults['contenders'][string]> {
  const manifest = new URL(`../../node_modules/${MEMOIZERS[name].package}/package.json`, import.meta.url)
  const { version } = JSON.parse(await readFile(manifest, 'utf8')) as { version: string }
  const cells = Object.keys(HIT_CELLS).flatMap((cell) => {
    const times = rounds.flatMap((round) => round[name]?.[cell] ?? [])
    // Times are compared round by round, so discard them all if any round is missing.
    return times.length < rounds.length ? [] : [[cell, times.map(rounded)]]
  })
  return { version, ...Object.fromEntries(cells) }
}
