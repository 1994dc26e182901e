/**
 * Reads a key's record from one server. That's every read on a single server, Sentinel, or Redis Cluster, and a repair's
 * look at one replica.
 */
import type { CacheError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import type { StoredRecord } from '../../format/envelope.js'
import { classifyRecord, type RecordStatus } from '../../format/record-status.js'
import type { Fetched } from '../../per-server/commands/fetch.js'
import { RedisLookup, type ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import { allServersFailedError } from '../failures.js'
import { evaluateAbsence, evaluateRecord, responseOf } from './evaluation.js'
import { completed, fetchMarkers } from './missing-markers.js'
import { ReadAttempt } from './read-attempt.js'

export class ServerRead extends ReadAttempt {
  /** The server's response, once it has arrived. */
  responses!: readonly [ServerResponse<Server>]

  start(server: Server): void {
    server.read(this)
  }

  onFetched(server: Server, fetched: Fetched): void {
    this.#evaluate(responseOf(server, fetched))
  }

  onReadError(server: Server, error: CacheError): void {
    const errors = new Map([[server.id, error]])
    if (this.retryAfterPause(errors, this.call, false)) return
    // If this read precedes a write, nothing has been written yet, so mark the operation as definitely not applied.
    this.job.reject(markRefused(allServersFailedError(this.servers, errors)))
  }

  onSlow(): void {
    // There's no other server to ask.
  }

  judge(record: StoredRecord, markers: readonly string[], now: number): RecordStatus {
    return classifyRecord(this.key, record, markers, this.responses, now)
  }

  #evaluate(response: ServerResponse<Server>): void {
    this.responses = [response]
    const result = response.record === undefined ? evaluateAbsence(this) : evaluateRecord<never>(this, response)
    if (result instanceof RedisLookup) return this.job.resolve(result)
    switch (result.kind) {
      case 'fetch-markers':
        return void this.#fetchMissingMarkers(response, result.markers)
      case 'retry':
        return this.retry(result.change)
      case 'reject':
        return this.job.reject(result.error)
    }
  }

  async #fetchMissingMarkers(response: ServerResponse<Server>, markers: readonly string[]): Promise<void> {
    const result = completed(response, await fetchMarkers(this, response, markers))
    if (result instanceof Error) this.onReadError(response.server, result)
    else this.#evaluate(result)
  }
}
