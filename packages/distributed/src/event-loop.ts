/**
 * The schedulers that move I/O along, which the fake timers of a user's test must not stop. Deadlines, TTLs and pauses use a
 * `Clock` instead, so that a test can move them.
 */
import timers from 'node:timers'
import promisedTimers from 'node:timers/promises'

type Timers = Pick<typeof timers, 'setImmediate' | 'setTimeout' | 'clearTimeout' | 'setInterval' | 'clearInterval'>

/**
 * Jest and jsdom replace only the globals. Vitest and Sinon also patch `node:timers`, perhaps before this module is loaded. Their
 * fakes have a `clock`, which keeps each original under its name with an underscore.
 */
function original<Name extends keyof Timers>(name: Name): Timers[Name] {
  const { clock } = timers[name] as { clock?: Record<string, Timers[Name] | undefined> }
  return clock?.[`_${name}`] ?? timers[name]
}

export const realSetTimeout: Timers['setTimeout'] = original('setTimeout')
export const realClearTimeout: Timers['clearTimeout'] = original('clearTimeout')
export const realSetInterval: Timers['setInterval'] = original('setInterval')
export const realClearInterval: Timers['clearInterval'] = original('clearInterval')

/** The fakes of `node:test` are bound private methods that hide their originals. That runner leaves `scheduler.yield` alone. */
export const realSetImmediate: (task: () => void) => void = timers.setImmediate.name.startsWith('bound #')
  ? (task) => void promisedTimers.scheduler.yield().then(task)
  : original('setImmediate')

/** Takes the place of `queueMicrotask`, which Jest fakes. */
export function runInMicrotask(task: () => void): void {
  void Promise.resolve().then(task)
}
