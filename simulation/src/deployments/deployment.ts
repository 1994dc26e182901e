/** The common interface for a history's backend (servers, SQLite, or memory) and the failures that it can have. */
import type { Cache } from '@mtaio/core'
import type { DisruptionKind } from '../recording/disruptions.js'
import type { Settings } from './client.js'
import type { Process } from './process.js'

/** A process with a cache. */
export interface Member {
  readonly name: string
  readonly process: Process
  readonly cache: Cache
}

/** A history's clients, by index. */
export interface Members {
  at(place: number): Member
  /** Kills this client or closes its cache, and starts a replacement. */
  replace(place: number, how: 'dies' | 'closes'): void
  /** Resumes a paused client. */
  resume(place: number): void
}

export interface Effect {
  readonly kind: DisruptionKind
  /** When the effect ends, in ms. */
  readonly until: number
  /** The index of the only affected client. @defaultValue all */
  readonly place?: number | undefined
  /** The only namespace that may lose entries. @defaultValue all */
  readonly namespace?: string | undefined
}

export interface Fault {
  /** When the fault happens, in ms. */
  readonly at: number
  readonly says: string
  readonly isFailure: boolean
  /** How the fault affects callers. @defaultValue none */
  readonly effects?: readonly Effect[] | undefined
  apply(members: Members): void
}

export interface Deployment {
  /** The numbers of commands sent, and of messages lost or duplicated. */
  readonly counts: { readonly commands: number; readonly mishaps: number }
  /** The maximum difference between its clients' clocks, in ms. */
  readonly skew: number
  /** Whether the network drops or delays messages until the failures end. @defaultValue false */
  readonly isUnreliable?: boolean
  /** How long after its deadline a call may end, ms. */
  readonly lateness?: number
  start(name: string, settings: Settings): Member
  /**
   * @param span - The time of the last call, in ms.
   * @param namespaces - The namespaces that the calls use.
   * @param turnTimes - The times at which clients make calls, in ms.
   */
  drawFaults(clients: number, span: number, namespaces: readonly string[], turnTimes?: readonly number[]): Fault[]
  /** Ends all faults. */
  heal(): void
  /** Repairs the replicas, as an operator would after the failures. It first removes the servers with the given IDs. */
  repair(member: Member, removed?: readonly string[]): Promise<unknown>
  /** Releases real resources, such as files and timers. */
  end(): void
}
