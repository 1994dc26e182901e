/** The common interface for a history's backend (servers, SQLite, or memory) and the failures that it can have. */
import type { Cache } from '@mtaio/core'
import type { TroubleKind } from '../recording/trouble.js'
import type { Settings } from './client.js'
import type { Process } from './process.js'

/** A process with a cache. */
export interface Member {
  readonly name: string
  readonly process: Process
  readonly cache: Cache
}

/** The clients of a history, by their places. */
export interface Members {
  at(place: number): Member
  /** The client in this place dies or closes its cache, and another one starts. */
  replace(place: number, how: 'dies' | 'closes'): void
  /** A stopped client goes on. */
  resume(place: number): void
}

export interface Effect {
  readonly kind: TroubleKind
  /** ms */
  readonly until: number
  /** Of the one client that it concerns. @defaultValue all */
  readonly place?: number | undefined
  /** The one namespace that a loss concerns. @defaultValue all */
  readonly namespace?: string | undefined
}

export interface Fault {
  /** ms */
  readonly at: number
  readonly says: string
  readonly isTrouble: boolean
  /** What it does to the callers. @defaultValue nothing */
  readonly effects?: readonly Effect[] | undefined
  apply(members: Members): void
}

export interface Deployment {
  /** Commands that were sent, and messages that were lost or came twice. */
  readonly counts: { readonly commands: number; readonly mishaps: number }
  /** How far the times of its clients are apart at most, ms. */
  readonly skew: number
  /** Whether messages are lost or take long until the faults end. @defaultValue false */
  readonly isUnreliable?: boolean
  /** How long after its deadline a call may end, ms. */
  readonly lateness?: number
  start(name: string, settings: Settings): Member
  /**
   * @param span - when the last call is made, ms
   * @param namespaces - those of the calls
   * @param turnTimes - when clients make their calls, ms
   */
  drawFaults(clients: number, span: number, namespaces: readonly string[], turnTimes?: readonly number[]): Fault[]
  /** Ends all faults. */
  heal(): void
  /** Does what an operator does after the faults. */
  repair(member: Member): Promise<unknown>
  /** Frees what it holds outside of the simulation. */
  end(): void
}
