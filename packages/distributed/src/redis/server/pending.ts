/**
 * This client's changes that are under way, so that its calls take effect in the order in which they were made.
 *
 * A connection keeps the order of commands, which is enough unless a change has to be sent again: after `NOSCRIPT`, after a conflict
 * of versions, or as its second step. So no call waits beforehand. A read that turns out to have overtaken a change is repeated,
 * and a write that draws a newer version makes the later writes of its key do so, too.
 */
import { KeyMap } from '@mtaio/core/engine'
import type { Version } from '../format/version.js'

/** `'write'` makes the earlier changes of its key void, as `set` and `delete` do. An invalidation's key is that of its marker. */
export type ChangeKind = 'write' | 'update' | 'invalidation'

export class PendingChange {
  /** That of its latest attempt, once it has one. */
  version: Version | undefined
  /** Whether it is among the commands of this tick. A change that reads first is not. */
  isQueued = false
  /** An earlier write of its key has drawn a newer version. */
  mustRenew = false
  /** The next write of its key, which replaces whatever this one does. */
  next: PendingChange | undefined
  #state: 'open' | 'succeeded' | 'failed' = 'open'
  #waiting: (() => void)[] | undefined

  constructor(
    readonly key: string,
    readonly kind: ChangeKind,
    readonly order: number,
    private readonly onEnded: (change: PendingChange) => void,
  ) {}

  get isOpen(): boolean {
    return this.#state === 'open'
  }

  /** To be called before it draws another version. Returns `false` if it need not: a later write has replaced it. */
  renew(): boolean {
    this.mustRenew = false
    let later = this.next
    while (later !== undefined && later.#state === 'failed') later = later.next
    if (later === undefined) return true
    later.mustRenew = true
    return later.isOpen
  }

  end(hasSucceeded: boolean): void {
    this.#state = hasSucceeded ? 'succeeded' : 'failed'
    this.onEnded(this)
    if (this.#waiting !== undefined) for (const resolve of this.#waiting.splice(0)) resolve()
  }

  /** Resolves when it has ended, in either way. */
  ended(): Promise<void> {
    return new Promise((resolve) => {
      if (!this.isOpen) return resolve()
      this.#waiting ??= []
      this.#waiting.push(resolve)
    })
  }
}

export class PendingChanges {
  /** Counts up with each change. */
  order = 0
  /** The latest change of each key. */
  readonly #changes = new KeyMap<PendingChange>()
  #invalidations = 0

  get hasInvalidations(): boolean {
    return this.#invalidations > 0
  }

  get isEmpty(): boolean {
    return this.#changes.size === 0
  }

  of(key: string): PendingChange | undefined {
    return this.#changes.size === 0 ? undefined : this.#changes.get(key)
  }

  all(): PendingChange[] {
    return [...this.#changes.values()]
  }

  begin(key: string, kind: ChangeKind): PendingChange {
    const change = new PendingChange(key, kind, ++this.order, this.#ended)
    const earlier = kind === 'write' ? this.of(key) : undefined
    if (earlier !== undefined) earlier.next = change
    if (kind === 'invalidation') this.#invalidations++
    this.#changes.set(key, change)
    return change
  }

  readonly #ended = (change: PendingChange): void => {
    if (change.kind === 'invalidation') this.#invalidations--
    if (this.#changes.get(change.key) === change) this.#changes.delete(change.key)
  }
}
