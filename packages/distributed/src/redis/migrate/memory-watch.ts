/**
 * Stops a migration before it makes a server evict. Converted entries are larger and each tag gets a marker, so a full server drops
 * entries to make room, and each marker that it drops takes more entries with it. Under `noeviction` the writes fail instead.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Replica } from '../per-server/replica.js'
import type { MigrationRun } from './run.js'

const MIB = 1024 * 1024
/** The free memory that a page of entries needs, with the buffers of its commands: a share of `maxmemory`, within these limits. */
const HEADROOM = { share: 0.05, min: 2 * MIB, max: 64 * MIB }

export class MemoryWatch {
  /** `evicted_keys` of each server at the first check. */
  readonly #evictedBefore = new Map<Replica, number>()

  constructor(private readonly run: MigrationRun) {}

  /** Passes if the server does not answer INFO. @throws CacheConfigError if the server is about to evict, or has begun to */
  async check(replica: Replica): Promise<void> {
    const infos = await this.run.askMasters(replica, ['INFO'])
    if (infos === undefined) return
    const evicted = infos.reduce((sum, info) => sum + numberIn(info, 'evicted_keys'), 0)
    const before = this.#evictedBefore.get(replica) ?? evicted
    this.#evictedBefore.set(replica, before)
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
  const text = `the migration has stopped because ${id} ${fact}: raise its maxmemory and migrate again, or use \`discard\` to accept the loss of entries`
  return new CacheConfigError(text, { node: id, code: 'SERVER_FULL' })
}
