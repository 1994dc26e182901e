/**
 * The simulated database. It only stores each row's version, in shared memory, so that all threads agree on the order
 * of reads, commits, and invalidations without comparing clocks.
 */

/** A version for each row, which starts at 0. Threads share it through `memory`. */
export class Versions {
  constructor(readonly memory: Int32Array) {}

  static create(rows: number): Versions {
    return new Versions(sharedIntegers(rows))
  }

  of(id: number): number {
    return Atomics.load(this.memory, id)
  }

  /** Returns the new version. */
  increment(id: number): number {
    return Atomics.add(this.memory, id, 1) + 1
  }

  /** Never lowers the version, because a row's invalidations can finish out of order. */
  raiseTo(id: number, version: number): void {
    for (let current = this.of(id); current < version; current = this.of(id)) {
      Atomics.compareExchange(this.memory, id, current, version)
    }
  }
}

export interface Database {
  readonly committed: Versions
  /** The newest version whose invalidation has resolved, on any instance. */
  readonly invalidated: Versions
}

export function createDatabase(rows: number): Database {
  return { committed: Versions.create(rows), invalidated: Versions.create(rows) }
}

export function sharedIntegers(length: number): Int32Array {
  return new Int32Array(new SharedArrayBuffer(length * Int32Array.BYTES_PER_ELEMENT))
}
