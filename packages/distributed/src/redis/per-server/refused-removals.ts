/**
 * Holds the repeated removals (`recent-removals.ts`) that a server has refused, such as a replica after a failover.
 * That can last for hours, and the server may not even have lost them. So instead of blocking reads, they're applied to
 * what the server returns, which hides only the entries that are older than they are.
 */
import type { CacheError } from '@mtaio/exceptions'
import { hasVersion, VERSION_AT } from '../format/envelope.js'
import { Opcode } from '../format/script-arguments.js'
import { compareVersions, instantOf, type Version } from '../format/version.js'
import { concernsCommand, isTransient, isWriteRefusal } from '../transport/errors.js'
import type { Fetched } from './commands/fetch.js'
import type { MissedWrite } from './health/retry-queue.js'
import type { RemoteServer } from './remote-server.js'
import type { Write } from './write.js'

export type WritableServer = RemoteServer & {
  readonly isReplicated: boolean
  store(make: () => Write): ReturnType<MissedWrite['send']>
}

export interface Removal extends Pick<MissedWrite, 'id' | 'marker'> {
  readonly version: Version
  write(version: Version): Write
}

export function isRefusal(error: CacheError): boolean {
  return isWriteRefusal(error) || !(isTransient(error) || concernsCommand(error))
}

export class RefusedRemovals {
  readonly #removals = new Map<string, Removal>()

  constructor(private readonly server: WritableServer) {}

  get isEmpty(): boolean {
    return this.#removals.size === 0
  }

  has(removal: Removal): boolean {
    return this.#removals.get(removal.id) === removal
  }

  add(removal: Removal): void {
    this.#removals.set(removal.id, removal)
    // This ID is no key, so it blocks no read.
    this.server.retryQueue.add({ id: 'refused removals', send: () => this.#send() })
  }

  /** Returns what the server would have returned for a read of `key` if it had accepted the removals. */
  applyTo(fetched: Fetched, key: string | undefined): Fetched {
    if (this.isEmpty) return fetched
    let { bytes, markers } = fetched
    for (const { id, marker, version, write } of this.#removals.values()) {
      if (id === key && bytes !== null && hasVersion(bytes) && compareVersions(bytes, version, VERSION_AT) < 0) {
        bytes = write(version).envelope
      }
      const found = marker === undefined ? undefined : markers.get(marker)
      const instant = instantOf(version)
      if (!found || found.deleted >= instant) continue
      const deleted = write(version).action === Opcode.delete ? instant : found.deleted
      markers = new Map(markers).set(marker!, { ...found, deleted, invalidated: Math.max(found.invalidated, instant) })
    }
    return { ...fetched, bytes, markers }
  }

  /** Sends one removal first, so that a server that's still refusing doesn't get them all. */
  async #send(): Promise<CacheError | undefined> {
    const [first, ...others] = this.#removals.values()
    const send = async (removal: Removal): Promise<CacheError | undefined> => {
      const error = await this.server.store(() => removal.write(removal.version))
      if (error !== undefined && !concernsCommand(error)) return error
      if (this.has(removal)) this.#removals.delete(removal.id)
      return undefined
    }
    return first && ((await send(first)) ?? (await Promise.all(others.map(send))).find(Boolean))
  }
}
