/**
 * Decides whether a conversion may go on when it would make the server evict keys. A cache of reloadable data is
 * normally full, and must start anyway. Stored entries don't show whether they can be reloaded, so this depends on
 * whether a client has opened an `originals` namespace.
 */
import { originalsNoteKeyOf } from '../../format/keys.js'
import { FORMAT_TTL } from '../../format/old-data.js'
import { MemoryWatch } from '../../operations/scans/memory-watch.js'
import type { Move } from './move.js'

export class EvictionGuard {
  readonly #memory: MemoryWatch

  constructor(
    private readonly move: Move,
    private readonly mayEvict: boolean | undefined,
  ) {
    this.#memory = new MemoryWatch(move.servers)
  }

  /** Tells other clients, such as a worker that never opens the sessions, not to evict this client's originals. */
  async announceOriginals(): Promise<void> {
    const { move } = this
    if (this.mayEvict !== undefined || !move.servers.hasOpenedOriginals) return
    await move.request(['SET', originalsNoteKeyOf(move.cache.root), '', 'PX', String(FORMAT_TTL)])
  }

  /** @throws CacheConfigError if the server is about to evict keys, and must not. */
  async check(): Promise<void> {
    const { server, servers } = this.move
    const mayEvict = this.mayEvict ?? !(await this.#hasOriginals())
    if (!mayEvict) await this.#memory.check(server, servers.backgroundCall())
  }

  async #hasOriginals(): Promise<boolean> {
    const { move } = this
    return (
      move.servers.hasOpenedOriginals || (await move.request(['GET', originalsNoteKeyOf(move.cache.root)])) !== null
    )
  }
}
