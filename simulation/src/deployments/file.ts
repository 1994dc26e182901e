/**
 * Simulates processes that share a real SQLite file, in virtual time. During an outage, another program holds the lock.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Cache } from '@mtaio/core'
import {
  createRootDependencies,
  SharedCacheImpl,
} from '../../../packages/distributed/src/shared-cache/shared-cache-impl.js'
import { MAX_RETRY_QUEUE_SIZE } from '../../../packages/distributed/src/sqlite/entries/retries/retry-queue.js'
import { type Connection, loadDriver } from '../../../packages/distributed/src/sqlite/file/driver.js'
import { checkSqliteOptions, type SqliteCacheOptions } from '../../../packages/distributed/src/sqlite/options.js'
import { SqliteStore } from '../../../packages/distributed/src/sqlite/sqlite-store.js'
import type { Scenario } from '../scenarios.js'
import type { SeededRandom } from '../seeded-random.js'
import type { VirtualTime } from '../virtual-time.js'
import { EPOCH, type Settings } from './client.js'
import type { Deployment, Fault, Member } from './deployment.js'
import { drawClosing, drawOutages, type Outage } from './faults.js'
import { Process } from './process.js'

/**
 * The maximum duration of an event loop turn, and the maximum pause between attempts to get the lock, in ms. Real
 * pauses are shorter.
 */
const LONGEST_TURN = 3
const LONGEST_PAUSE = 100

export class SharedFile implements Deployment {
  readonly counts = { commands: 0, mishaps: 0 }
  /** SQLite timestamps are rounded to whole milliseconds. */
  readonly skew = 1
  /** A failed write makes one more attempt, to remove the stale value. */
  readonly lateness = 2 * LONGEST_PAUSE
  readonly #folder = mkdtempSync(join(tmpdir(), 'mtaio-simulation-'))
  readonly #path = join(this.#folder, 'cache.db')
  #lock: Connection | undefined

  constructor(
    private readonly scenario: Scenario,
    private readonly time: VirtualTime,
    private readonly random: SeededRandom,
  ) {}

  start(name: string, settings: Settings): Member {
    const { time, random } = this
    const process = new Process(time)
    const options = checkSqliteOptions({ ...settings, path: this.#path, clock: process.clock } as SqliteCacheOptions)
    const store = new SqliteStore({
      ...options,
      root: options.namespace,
      now: () => Math.floor(EPOCH + time.now),
      loop: {
        now: () => time.now,
        schedule: (turn, isLocked) =>
          process.clock.setTimer(turn, random.between(0, isLocked ? LONGEST_PAUSE : LONGEST_TURN)),
      },
      onError: () => undefined,
    })
    const cache = new SharedCacheImpl(
      createRootDependencies({ kind: 'SqliteCache', store, options, random: () => random.next() }),
    )
    cache.on('error', () => undefined)
    return { name, process, cache: cache as unknown as Cache }
  }

  drawFaults(clients: number, span: number, namespaces: readonly string[]): Fault[] {
    const { random } = this
    const closing = drawClosing(random, clients, span)
    if (this.scenario.faults === 'calm') return closing
    const outage: Outage = {
      says: 'the file is locked',
      kind: 'read-only',
      begin: () => this.takeLock(),
      end: () => this.heal(),
      flood,
    }
    const floods = { share: this.scenario.faults === 'overflows' ? 1 : 0.03, namespaces }
    return [...closing, ...drawOutages(random, clients, span, () => outage, floods)]
  }

  heal(): void {
    this.#lock?.close()
    this.#lock = undefined
  }

  async repair(): Promise<void> {}

  end(): void {
    this.heal()
    rmSync(this.#folder, { recursive: true })
  }

  takeLock(): void {
    this.#lock ??= loadDriver()(this.#path, false)
    this.#lock.exec('BEGIN IMMEDIATE')
  }
}

const FLOOD = Array.from({ length: MAX_RETRY_QUEUE_SIZE + 1 }, (_, number) => `other ${number}`)

function flood({ cache }: Member, names: readonly string[]): void {
  const flooded = names.reduce((outer, name) => outer.namespace(name), cache)
  flooded.deleteByTag(FLOOD).catch(() => undefined)
}
