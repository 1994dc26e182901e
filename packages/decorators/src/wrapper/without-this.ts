/**
 * Refuses a wrapped function that reads `this` without `keyThis`. Any function can get a `this` by chance, as in
 * `api.findUser()`, and its source doesn't reliably show whether it's used. So it gets one that throws when it's read.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { nameOf } from '../messages.js'
import type { Subject } from '../names/members.js'

export async function callWithoutThis(subject: Subject, args: unknown[]): Promise<unknown> {
  let refusal: CacheConfigError | undefined
  const refuse = (): never => {
    refusal ??= new CacheConfigError(
      `${nameOf(subject)} reads \`this\`, so it needs \`keyThis\`: return what its results depend on, as in ` +
        '`keyThis: (self) => self.tenant`, or pass `keyThis: null` if all instances share their results',
    )
    throw refusal
  }
  const trap = new Proxy(
    {},
    { get: refuse, set: refuse, has: refuse, ownKeys: refuse, getOwnPropertyDescriptor: refuse },
  )
  try {
    const result = await subject.original.apply(trap, args)
    // The function may have caught the refusal, and returned a fallback that mustn't be cached.
    return refusal === undefined ? result : refuse()
  } catch (error) {
    // Reading a private field bypasses the proxy's traps, and throws a `TypeError` instead.
    const isOfPrivateField = error instanceof TypeError && /\bprivate (member|field|method)/.test(error.message)
    if (refusal !== undefined || isOfPrivateField) refuse()
    throw error
  }
}
