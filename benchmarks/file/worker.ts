/** The worker process that measures one disk cache at one size. */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { finish, nextTurn } from '../measure/turns.js'
import { CELLS, type CellName, type KeyOrder, Workload } from './cells.js'
import { CONTENDERS, type FileCache } from './contenders.js'

export interface Job {
  readonly contender: string
  readonly entries: number
  readonly keys: KeyOrder
  readonly rounds: number
  /** How long a cell is measured in each round. */
  readonly ms: number
  /** The directory in which the worker creates its temporary folder. */
  readonly parent: string
}

export interface Result {
  /** µs per call, by round. */
  readonly wall: Record<CellName, number[]>
  readonly cpu: Record<CellName, number[]>
  /** The allocated disk space per entry, measured after closing the cache. */
  readonly bytesPerEntry: number
  /** The disk space per entry after random overwrites. Only measured up to `MAX_CHURNED` entries. */
  readonly bytesAfterChurn: number | undefined
  readonly heapBytes: number
}

const MAX_CHURNED = 10_000

const { contender, entries, keys, rounds, ms, parent }: Job = JSON.parse(process.argv[2]!)
const folder = mkdtempSync(join(parent, 'mtaio-bench-'))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))

let cache = await CONTENDERS[contender]!(folder)
const current: FileCache = { get: (key) => cache.get(key), set: (key, value) => cache.set(key, value), close() {} }
const workload = new Workload(current, keys)

await nextTurn()
await workload.fill(entries)
const bytesPerEntry = await measureDisk()
const bytesAfterChurn = entries > MAX_CHURNED ? undefined : await workload.churn().then(measureDisk)

const byCell = (): Result['wall'] => Object.fromEntries(CELLS.map((cell) => [cell, [] as number[]])) as Result['wall']
const [wall, cpu] = [byCell(), byCell()]
// The first round warms up.
for (let round = -1; round < rounds; round++) {
  for (const cell of CELLS) {
    await nextTurn()
    const [began, cpuBefore] = [performance.now(), process.cpuUsage()]
    let calls = 0
    while (performance.now() - began < ms) calls += await workload.step(cell)
    const { user, system } = process.cpuUsage(cpuBefore)
    if (round < 0) continue
    wall[cell].push(((performance.now() - began) * 1000) / calls)
    cpu[cell].push((user + system) / calls)
  }
}
await nextTurn()
gc!()
const heapBytes = process.memoryUsage().heapUsed
await cache.close()
finish({ wall, cpu, bytesPerEntry, bytesAfterChurn, heapBytes } satisfies Result)

/** Returns the disk space per entry. It closes the cache first, which checkpoints SQLite's write-ahead log. */
async function measureDisk(): Promise<number> {
  await cache.close()
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const bytes = names.reduce((sum, name) => sum + statSync(join(folder, name)).blocks * 512, 0)
  cache = await CONTENDERS[contender]!(folder)
  return bytes / entries
}
