/** Runs behavior probes in separate processes, so that one library can't break another. */
import { execFile } from 'node:child_process'

/** How long a process may take. */
const TIMEOUT_MS = 60_000
/** How long a process has to exit on its own after printing its result. */
const EXIT_TIMEOUT_MS = 10_000
/** An exit that takes less than this many seconds counts as immediate. */
const LATE_EXIT_SECONDS = 2

export const NO_CALL = '–'

export interface Question {
  readonly library: string
  /** The probes of one process, which all use real or fake time. */
  readonly probes: readonly string[]
  /** Whether the process must exit on its own after printing its result. */
  readonly exits: boolean
}

/** @param worker - the path of the worker script */
export function ask(worker: string, { library, probes, exits }: Question): Promise<string[]> {
  return new Promise((resolve) => {
    let answered = 0
    let ended = true
    let exitTimer: NodeJS.Timeout | undefined
    const options = { timeout: TIMEOUT_MS, killSignal: 'SIGKILL' } as const
    const command = ['--no-warnings', worker, library, probes.join(',')]
    const child = execFile(process.execPath, command, options, (error, stdout) => {
      clearTimeout(exitTimer)
      const seconds = exits ? Math.round((performance.now() - answered) / 1000) : 0
      const cells = stdout
        .split('\n')
        .filter(Boolean)
        .map((line) => (JSON.parse(line) as { cell: string | null }).cell)
      const ending = (cell: string) => (seconds < LATE_EXIT_SECONDS ? cell : `${cell} after ${seconds} s`)
      const none = error?.killed ? 'no answer in time' : 'process dies'
      resolve(
        probes.map((_, at) => {
          const cell = cells[at]
          if (cell === undefined) return none
          if (cell === null) return NO_CALL
          return ended ? ending(cell) : 'kept alive'
        }),
      )
    })
    if (!exits) return
    child.stdout!.once('data', () => {
      answered = performance.now()
      exitTimer = setTimeout(() => {
        ended = false
        child.kill('SIGKILL')
      }, EXIT_TIMEOUT_MS)
    })
  })
}

/** Runs the probe processes with limited concurrency, and returns the results in the order of `questions`. */
export async function askAll(worker: string, questions: readonly Question[], concurrency: number): Promise<string[][]> {
  const cells: string[][] = []
  let next = 0
  const asker = async () => {
    while (next < questions.length) {
      const at = next++
      cells[at] = await ask(worker, questions[at]!)
    }
  }
  await Promise.all(Array.from({ length: concurrency }, asker))
  return cells
}
