/**
 * Runs probes on one library: `node worker.js <library> <probe>,…`. It prints a `{"cell": …}` line for each probe and
 * then forces an exit, unless the probe tests whether the process exits on its own.
 */
import { writeSync } from 'node:fs'
import { fakeTime } from './fake-time.js'
import { libraryNamed } from './libraries/index.js'
import type { Probe } from './probe.js'
import { PROBES } from './probes/index.js'

const [name, ids] = process.argv.slice(2)
const probes = ids!.split(',').map((id) => PROBES.find((one) => one.id === id)!)

let unhandled = 0
process.on('unhandledRejection', () => unhandled++)
process.on('uncaughtException', () => unhandled++)
const realSetTimeout = setTimeout
// Install the fake clock before importing the library, which may keep references to the global timers.
const time = probes[0]!.fakeTime ? fakeTime() : undefined

async function cellOf(probe: Probe): Promise<string | null> {
  let cell: string | null
  try {
    cell = (await probe.run(await libraryNamed(name!), time!)) ?? null
  } catch (error) {
    const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error)
    cell = `failed: ${message.split('\n')[0]!.slice(0, 80)}`
  }
  if (probe.exits) return cell
  // Unhandled rejections show up a little later.
  await new Promise((resolve) => realSetTimeout(resolve, 10))
  if (unhandled > 0) cell = `${cell === null ? '' : `${cell}; `}${unhandled} uncaught`
  unhandled = 0
  return cell
}

for (const probe of probes) writeSync(1, `${JSON.stringify({ cell: await cellOf(probe) })}\n`)
if (!probes.some(({ exits }) => exits)) process.exit(0)
