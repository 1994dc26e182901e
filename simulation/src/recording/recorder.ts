/** Keeps the calls of all clients and their results for the checkers, over a simulated network or over real servers. */
import { CacheConnectionError, CacheTransactionError } from '@mtaio/exceptions'
import { type Call, type CallFacts, isAmongOriginals } from './call.js'

/** A call when it begins. What it leaves out is as for a plain call without a TTL. */
export type CallStart = Pick<CallFacts, 'kind'> & Partial<CallFacts>

/** Receives the recorded calls. */
export interface Witness {
  began(call: Call): void
  ended(call: Call): void
}

/** The default of the option, ms. */
export const OPERATION_TIMEOUT = 2000
const FOREVER = Number.POSITIVE_INFINITY

const PLAIN: Omit<CallFacts, 'kind'> = {
  key: undefined,
  prefix: '',
  value: undefined,
  tags: [],
  life: FOREVER,
  sliding: FOREVER,
  staleFor: 0,
  isExpiry: false,
  fingerprint: undefined,
  isOrdered: true,
  isQueued: true,
  isOriginal: false,
  isUpdate: false,
  reachesPages: false,
  amount: undefined,
  patience: OPERATION_TIMEOUT,
  isFinal: false,
  budgets: 1,
  lag: 0,
  spare: 0,
  timeout: undefined,
  isForced: false,
  load: undefined,
}

/** Codes of a transaction that certainly did nothing. */
const WITHOUT_EFFECT = new Set(['CONFLICT', 'CROSS_PLACEMENT', 'CLOSED'])

export class HistoryRecorder {
  /** In the order in which they began. */
  readonly calls: Call[] = []
  #instant = 0

  /**
   * @param now - ms on a clock that does not go back
   * @param witness - receives every call as it begins and ends
   */
  constructor(
    private readonly now: () => number,
    private readonly witness?: Witness,
  ) {}

  /** A call that begins now, or that began with another one. */
  begin(client: string, facts: CallStart, beganWith?: Call): Call {
    const call: Call = {
      ...PLAIN,
      ...facts,
      client,
      start: beganWith?.start ?? this.#instant++,
      end: FOREVER,
      queued: FOREVER,
      delivered: FOREVER,
      startedAt: beganWith?.startedAt ?? this.now(),
      endedAt: FOREVER,
      isVoid: false,
      error: undefined,
      isAtomic: false,
      isDegraded: false,
    }
    this.calls.push(call)
    this.witness?.began(call)
    return call
  }

  /** A call that ends well now. */
  end(call: Call): void {
    call.end = this.#instant++
    this.stopClock(call)
    this.witness?.ended(call)
  }

  /** A call that fails now. A failed write may have taken effect, or may do so later. */
  fail(call: Call, error: unknown): void {
    call.error = error
    // An `expire` that fails for any reason deletes its key.
    const isRefused = error instanceof CacheTransactionError && WITHOUT_EFFECT.has(error.code) && !call.isExpiry
    call.isVoid = call.kind === 'read' || isRefused
    if (call.isQueued && !call.isOriginal && error instanceof CacheConnectionError) call.queued = this.#instant++
    this.stopClock(call)
    this.witness?.ended(call)
  }

  /** A call that ends now, and has certainly done nothing. */
  discard(call: Call): void {
    call.isVoid = true
    this.end(call)
  }

  /** Notes the time at which a call was over. A load is over before its value is stored, or is not. */
  stopClock(call: Call): void {
    if (call.endedAt === FOREVER) call.endedAt = this.now()
  }

  /** Calls of a client that are under way may take longer: its process was stopped for so many ms. */
  excuse(client: string, ms: number): void {
    for (const call of this.#underWay(client)) call.spare += ms
  }

  /** The client has died. Its calls under way may still take effect. */
  abandon(client: string): void {
    for (const call of this.#underWay(client)) {
      this.stopClock(call)
      call.isVoid = call.kind === 'read'
    }
  }

  /** A commit that the store fails has applied nothing and removes nothing, unless its error says that the outcome is unknown. */
  failCommit(changes: readonly Call[], error: unknown): void {
    const isOfStore = error instanceof CacheConnectionError || error instanceof CacheTransactionError
    for (const call of changes) {
      this.fail(call, error)
      if (isAmongOriginals(call.key!)) call.queued = FOREVER
      if (!isOfStore || error.code === 'UNKNOWN_OUTCOME') continue
      call.isVoid = true
      call.queued = FOREVER
    }
  }

  /** The client has had the time to deliver all that it had queued by that time, ms. */
  noteDelivery(client: string, queuedBy = FOREVER): void {
    for (const call of this.calls) {
      const isWaiting = call.client === client && call.queued < FOREVER && call.delivered === FOREVER
      if (isWaiting && call.endedAt <= queuedBy) call.delivered = this.#instant++
    }
  }

  #underWay(client: string): Call[] {
    return this.calls.filter((call) => call.client === client && call.endedAt === FOREVER)
  }
}
