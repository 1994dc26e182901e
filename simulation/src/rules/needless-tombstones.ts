/** Checks that rejected writes don't use memory on a full server, by leaving tombstones for keys that didn't exist. */
import { CacheError } from '@mtaio/exceptions'
import { type Call, callsOn, describeCall } from '../recording/call.js'
import { broken, type Violation } from './violation.js'

/** A tombstone that a full server has stored under a key that it did not have. */
export interface AddedTombstone {
  /** The key as recorded in the history, including its namespace path. */
  readonly key: string
  /** When the tombstone was stored, in ms. */
  readonly at: number
}

/** Reports tombstones for keys whose only changes were writes rejected with `OOM`. */
export function needlessTombstones(calls: readonly Call[], added: readonly AddedTombstone[]): Violation[] {
  return added.flatMap(({ key, at }) => {
    const changes = callsOn(key, calls).filter(
      (call) => call.startedAt <= at && (call.kind !== 'read' || call.isForced),
    )
    if (changes.length === 0 || !changes.every(isRefusedValue)) return []
    return [broken('needless-tombstone', `the full server has stored a tombstone for ${describeCall(changes.at(-1)!)}`)]
  })
}

function isRefusedValue({ kind, error }: Call): boolean {
  return kind === 'write' && error instanceof CacheError && error.code === 'OOM'
}
