/**
 * Stops a migration before it causes evictions. Converted entries are larger and each tag gets a marker, so a full
 * server evicts keys to make room, and each evicted marker invalidates more entries. Under `noeviction`, the writes
 * fail instead.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Replica } from '../per-server/replica.js'
import type { MigrationRun } from './run.js'

const MIB = 1024 * 1024
/** The free memory needed for a page of entries and its command buffers, as a bounded fraction of `maxmemory`. */
const HEADROOM = { share: 0.05, min: 2 * MIB, max: 64 * MIB }

export class MemoryWatch {
  /** `evicted_keys` of each server at the first check. */
  readonly #evictedBefore = new Map<Replica, number>()

  constructor(private readonly run: MigrationRun) {}

  /**
   * Checks the server's memory, unless INFO is unavailable.
   *
   * @throws CacheConfigError if the server is about to evict keys or has started to.
   */
  async check(replica: Replica): Promise<void> {
    const infos = await this.run.askMasters(replica, ['INFO'])
    if (infos === undefined) return
    const evicted = infos.reduce((sum, info) => sum + numberIn(info, 'evicted_keys'), 0)
    const before = this.#evictedBefore.getOrInsert(replica, evicted)
    if (evicted > before) throw serverIsFull(replica, `has evicted ${evicted - before} keys during the migration`)
    if (infos.some(isAboutToEvict)) throw serverIsFull(replica, 'is nearly full, and would evict entries to make room')
  }
}

function isAboutToEvict(info: string): boolean {
  const limit = numberIn(info, 'maxmemory')
  if (limit === 0 || /^maxmemory_policy:noeviction/m.test(info)) return false
  const headroom = Math.min(HEADROOM.max, Math.max(HEADROOM.min, limit * HEADROOM.share))
  return numberIn(info, 'used_memory') - numberIn(info, 'mem_not_counted_for_evict') + headroom > limit
}

function numberIn(info: string, field: string): number {
  return Number(new RegExp(`^${field}:(\\d+)`, 'm').exec(info)?.[1] ?? 0)
}

function serverIsFull({ id }: Replica, fact: string): CacheConfigError {
  const text = `the migration has stopped because ${id} ${fact}: raise its maxmemory and migrate again, or use \`discard\` to accept the loss of entries, and of any other application's keys there`
  return new CacheConfigError(text, { node: id, code: 'SERVER_FULL' })
}
