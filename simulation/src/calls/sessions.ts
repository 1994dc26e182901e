/**
 * Simulates one user's requests through the real `SessionStore`. Sessions are `originals` entries, which can't be
 * reloaded.
 */
import { promisify } from 'node:util'
import type { SessionData } from 'express-session'
import { SessionStore } from '../../../packages/core/src/integrations/adapters/express-session.js'
import type { Call } from '../recording/call.js'
import type { RecordedClient } from '../recording/recorded-client.js'
import type { CallStart } from '../recording/recorder.js'
import { formOf, type Step, valueFor } from './step.js'

type Session = SessionData & { value: string }

/** The namespace that the store uses. */
const NAMESPACE = 'session'
/**
 * The facts for `SessionStore` calls. A save waits for earlier saves, and is retried if other clients save the same
 * session, so it may take many timeouts.
 */
const SESSION_CALL_FACTS = { isOrdered: false, budgets: 40 }

export class Sessions {
  readonly #client: RecordedClient
  readonly #store: SessionStore

  constructor(client: RecordedClient) {
    this.#client = client.within(NAMESPACE)
    this.#store = new SessionStore(client.cache)
  }

  /** Reads the session, and then saves, renews, or destroys it. A user without a session signs in. */
  async request(step: Step): Promise<void> {
    const key = this.#cookie
    const session = key === undefined ? null : await this.#read(key)
    if (session === undefined) return
    // The hash tag keeps the session in a slot that `clear` visits.
    if (session === null) return this.#save(`{t}user${step.number}`, { cookie: {} } as Session, step, {})
    const save = (): Promise<void> => this.#save(key!, session, step, { isOriginal: true, isUpdate: true })
    const renew = (): Promise<void> =>
      this.#change({ kind: 'touch', key, isOriginal: true }, (done) => this.#store.touch(key!, session, done))
    const destroy = (): Promise<void> =>
      this.#change({ kind: 'delete', key }, (done) => this.#store.destroy(key!, done))
    return formOf(step, save, renew, save, save, renew, save, save, renew, save, destroy)()
  }

  /** Reads the session without changing it. All clients must agree on their final reads. */
  async check(isFinal: boolean): Promise<void> {
    const key = this.#cookie
    if (key !== undefined) await this.#read(key, isFinal)
  }

  /** The session ID from the user's last successful sign-in, on any client. */
  get #cookie(): string | undefined {
    const isSignIn = ({ kind, key, isUpdate, end }: Call): boolean =>
      kind === 'write' && key!.startsWith(`${NAMESPACE}/`) && !isUpdate && end < Number.POSITIVE_INFINITY
    return this.#client.recorder.calls.findLast(isSignIn)?.key?.slice(NAMESPACE.length + 1)
  }

  /** Resolves to `null` if there is no session, and to `undefined` if the read has failed. */
  async #read(key: string, isFinal = false): Promise<Session | null | undefined> {
    let session: Session | null | undefined
    await this.#client.record([{ kind: 'read', key, isFinal, ...SESSION_CALL_FACTS }], async () => {
      session = await promisify<Session | null>((done) => this.#store.get(key, done))()
      return session?.value
    })
    return session
  }

  #save(key: string, session: Session, step: Step, facts: Partial<CallStart>): Promise<void> {
    session.value = valueFor(step, key)
    const write: CallStart = { kind: 'write', key, value: session.value, ...facts, isQueued: false }
    return this.#change(write, (done) => this.#store.set(key, session, done))
  }

  #change(start: CallStart, call: (done: (error?: unknown) => void) => void): Promise<void> {
    return this.#client.record([{ ...start, ...SESSION_CALL_FACTS }], () => promisify(call)())
  }
}
