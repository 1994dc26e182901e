/** The in-memory backend: either the real `TTLCache` or the reference implementation from the model-based tests. */
import { type Cache, TTLCache } from '@mtaio/core'
import type { ManualClock } from '@mtaio/core/testing'
import { ReferenceCache } from '../../../packages/core/test-support/reference-cache.js'
import type { VirtualTime } from '../virtual-time.js'
import type { Settings } from './client.js'
import type { Deployment, Fault, Member } from './deployment.js'
import { Process } from './process.js'

export class Memory implements Deployment {
  readonly counts = { commands: 0, mishaps: 0 }
  readonly skew = 1

  constructor(
    private readonly time: VirtualTime,
    private readonly isReference: boolean,
  ) {}

  /** Starts a cache, ignoring the settings that only apply to shared stores. */
  start(name: string, { waitForWrite, codec, encryption, compression, ...settings }: Settings): Member {
    const process = new Process(this.time)
    const { clock } = process
    const options = settings as object
    const cache: Cache = this.isReference
      ? new ReferenceCache(clock as ManualClock, options)
      : new TTLCache({ ...options, clock })
    cache.on('error', () => undefined)
    return { name, process, cache }
  }

  drawFaults(): Fault[] {
    return []
  }

  heal(): void {}

  async repair(): Promise<void> {}

  end(): void {}
}
