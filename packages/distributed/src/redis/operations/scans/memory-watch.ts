/**
 * Stops a conversion of old or moved data before it causes evictions. Converted data has larger entries or more markers,
 * so a full server evicts keys to make room, and each evicted marker invalidates more entries. Under `noeviction`, the
 * writes fail instead.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import { textOf } from '../../transport/protocol/reply.js'
import type { NetworkTransport } from '../../transport/transport.js'
import type { ServerSet } from '../server-set.js'
import { sendWithRetry } from './scan.js'

const MIB = 1024 * 1024
/** The free memory needed for a page of entries and its command buffers, as a bounded fraction of `maxmemory`. */
const HEADROOM = { share: 0.05, min: 2 * MIB, max: 64 * MIB }

export class MemoryWatch {
  /** `evicted_keys` of each server at the first check. */
  readonly #evictedBefore = new Map<Server, number>()

  constructor(private readonly servers: ServerSet) {}

  /**
   * Checks the server's memory, unless INFO is unavailable.
   *
   * @throws CacheConfigError if the server is about to evict keys or has started to.
   */
  async check(server: Server, call: OperationContext): Promise<void> {
    const infos = await this.#infoOfMasters(server, call)
    if (infos === undefined) return
    const evicted = infos.reduce((sum, info) => sum + numberIn(info, 'evicted_keys'), 0)
    const before = this.#evictedBefore.getOrInsert(server, evicted)
    if (evicted > before) throw serverIsFull(server, `has evicted ${evicted - before} keys during the migration`)
    if (infos.some(isAboutToEvict)) throw serverIsFull(server, 'is nearly full, and would evict entries to make room')
  }

  /** Returns the INFO of each master behind a server, or `undefined` if that's unavailable. */
  async #infoOfMasters(server: Server, call: OperationContext): Promise<string[] | undefined> {
    const transport = this.servers.deps.transport as Partial<NetworkTransport>
    try {
      const { kind, servers } = await transport.describe!(server.id, call)
      // This kind of endpoint may route each command to a different server.
      if (kind === 'slotted') return undefined
      const masters = servers.filter(({ role }) => role === 'master')
      const replies = masters.map((master) =>
        kind === 'cluster'
          ? master.request(['INFO'], call)
          : sendWithRetry(this.servers, server, ['INFO'], call, (reply) => reply),
      )
      return (await Promise.all(replies)).map(textOf)
    } catch {
      return undefined
    }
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

function serverIsFull({ id }: Server, fact: string): CacheConfigError {
  const text = `the migration has stopped because ${id} ${fact}: raise its maxmemory and migrate again, or use \`discard\` to accept the loss of entries, and of any other application's keys there`
  return new CacheConfigError(text, { node: id, code: 'SERVER_FULL' })
}
