/**
 * Tracks this client's view of a key space's state. Clients agree by giving each change a higher generation than the
 * last and adopting the highest generation on any server. There's no leader, so any client can change the state even
 * while some servers are down.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import type { CacheError } from '@mtaio/exceptions'
import type { Replica } from '../per-server/replica.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { type FormatState, type VersionedState, writeState } from './stored-state.js'

export interface StateEvents {
  /** Called once, when the state first becomes known. */
  onDecided(state: FormatState): void
  onAdopted(): void
}

const UNDECIDED = -1

export class AgreedState {
  /** Defaults to `'current'` until the state is known. */
  state: FormatState = 'current'
  generation = UNDECIDED
  /** In milliseconds on the monotonic clock. */
  #changedAt = LONG_AGO

  constructor(
    private readonly replicas: ReplicaSet,
    private readonly events: StateEvents,
  ) {}

  /** False until the state has been read from a server, or all servers have been surveyed. */
  get isDecided(): boolean {
    return this.generation !== UNDECIDED
  }

  /** True until we know that the key space holds only format 2. */
  get hasFormat1(): boolean {
    return this.state !== 'current' || !this.isDecided
  }

  /** @param at - ms since the epoch */
  hasChangedSince(at: number): boolean {
    const { time } = this.replicas
    return this.#changedAt !== LONG_AGO && time.now() - at > time.clock.now() - this.#changedAt
  }

  /** Adopts a state unless this client knows a later one. */
  adopt({ state, generation }: VersionedState): void {
    // If two changes have the same generation, the change to `'mixed'` wins.
    if (generation < this.generation || (generation === this.generation && state !== 'mixed')) return
    if (!this.isDecided) this.events.onDecided(state)
    if (state !== this.state) this.#changedAt = this.replicas.time.clock.now()
    this.generation = generation
    this.state = state
    this.events.onAdopted()
  }

  /**
   * Changes the state for this client. The generation is based on the time, so it wins even if the servers have lost
   * the previous one.
   */
  advanceTo(state: FormatState): void {
    this.adopt({ state, generation: Math.max(this.generation + 1, Math.floor(this.replicas.time.now())) })
  }

  /** Changes the state for all clients. Resolves with an error if any server fails to store it. */
  async change(state: FormatState): Promise<CacheError | undefined> {
    this.advanceTo(state)
    const errors = await Promise.all(this.replicas.all.map((replica) => this.writeTo(replica, true)))
    return errors.find((error) => error !== undefined)
  }

  /** True if this client's state should replace the stored one. */
  isAheadOf(stored: VersionedState | undefined): boolean {
    return this.isDecided && (stored?.state !== this.state || stored.generation < this.generation)
  }

  /** @param replaces - whether to overwrite a state that the server has */
  writeTo(replica: Replica, replaces: boolean): Promise<CacheError | undefined> {
    return writeState(replica, this, replaces)
  }
}
