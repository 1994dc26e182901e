/**
 * One try at reading a key: what it fetches, and how it hands over to the next try. `ServerRead` asks one server, and
 * `QuorumRead` asks standalone replicas.
 */
import type { CacheError } from '@mtaio/exceptions'
import { NO_TAGS } from '../../format/envelope.js'
import type { Fetch, Fetched } from '../../per-server/commands/fetch.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup, ServerResponse } from '../../per-server/redis-lookup.js'
import type { RemoteServer } from '../../per-server/remote-server.js'
import type { Server } from '../../per-server/server.js'
import type { ServerErrors } from '../failures.js'
import { pauseBeforeRetry } from '../retry.js'
import type { ServerSet } from '../server-set.js'
import type { ReadRequest } from './read-request.js'

/** How many bytes a header-only read fetches at first. */
export const HEADER_BYTES = 256

/** What all attempts at one read have in common. */
export interface ReadJob {
  readonly servers: ServerSet
  readonly call: OperationContext
  readonly resolve: (found: RedisLookup) => void
  readonly reject: (error: unknown) => void
  /** Starts an attempt that suits the current number of servers. */
  readonly startAttempt: (job: ReadJob, request: ReadRequest, progress: Progress) => void
}

/** What an attempt takes over from the one before it. */
export interface Progress {
  /** The number of retries after failures. */
  readonly retries: number
  /** How many bytes to fetch if the read is header-only. */
  readonly headerBytes: number
  /** With `mustConfirm`: when to stop waiting for replicas beyond the quorum, in ms on the monotonic clock. */
  readonly confirmBy: number | undefined
}

export const NO_PROGRESS: Progress = { retries: 0, headerBytes: HEADER_BYTES, confirmBy: undefined }

/** What the next attempt does differently. */
export type ReadChange = Partial<Progress> & { readonly request?: ReadRequest }

export abstract class ReadAttempt implements Fetch {
  readonly servers: ServerSet
  readonly call: OperationContext
  readonly key: string
  readonly headerBytes: number
  readonly markerKeys: readonly string[]
  readonly moreKeys: readonly string[]

  constructor(
    protected readonly job: ReadJob,
    readonly request: ReadRequest,
    protected progress: Progress,
  ) {
    const { servers, call } = job
    const { space, key, tags = NO_TAGS, isHeaderOnly } = request
    this.servers = servers
    this.call = call
    this.key = key
    this.headerBytes = isHeaderOnly ? progress.headerBytes : 0
    this.markerKeys = servers.slotStrategy.keysToRead(space, key)
    this.moreKeys = tags.length > 0 ? servers.slotStrategy.tagMarkersOf(space, tags) : NO_TAGS
  }

  get deadline(): number {
    return this.call.deadline
  }

  abstract readonly responses: readonly ServerResponse<Server>[]
  abstract onFetched(server: RemoteServer, fetched: Fetched): void
  abstract onReadError(server: RemoteServer, error: CacheError): void
  abstract onSlow(): void

  /** Starts a new attempt, so that late responses to this one can't affect the result. */
  protected retry({ request = this.request, ...change }: ReadChange): void {
    this.job.startAttempt(this.job, request, { ...this.progress, ...change })
  }

  /** Returns `false` if a retry can't help. See `pauseBeforeRetry`. */
  protected retryAfterPause(errors: ServerErrors, limits: OperationContext, hasAnswer: boolean): boolean {
    const { retries } = this.progress
    const pause = pauseBeforeRetry(this.servers, errors, limits, retries, hasAnswer)
    void pause?.then(() => this.retry({ retries: retries + 1 }))
    return pause !== undefined
  }
}
