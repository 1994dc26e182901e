/**
 * Refuses a wrapped function that reads `this` without `keyThis`. Any function can get a `this` by chance, as in
 * `api.findUser()`, and its source doesn't reliably show whether it's used. So it gets one that throws when it's read.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { isPlainObject } from '../keys/plain-objects.js'
import { nameOf } from '../messages.js'
import type { Subject } from '../names/members.js'
import type { AnyFunction } from '../types.js'

export async function callWithoutThis(
  subject: Subject,
  fn: AnyFunction,
  self: object,
  args: unknown[],
): Promise<unknown> {
  let refusal: CacheConfigError | undefined
  const refuse = (): never => {
    refusal ??= new CacheConfigError(
      `${nameOf(subject)} reads \`this\`, so it needs \`keyThis\`: return what its results depend on, as in ` +
        '`keyThis: (self) => self.tenant`, or pass `keyThis: null` if all instances share their results',
    )
    throw refusal
  }
  const traps: ProxyHandler<object> = {
    get: refuse,
    set: refuse,
    has: refuse,
    ownKeys: refuse,
    getOwnPropertyDescriptor: refuse,
  }
  // `instanceof` reads only the prototype. For a plain object, the proxy gives the right answer anyway.
  if (!isPlainObject(self) && !isSpy(fn)) traps.getPrototypeOf = refuse
  const trap = new Proxy({}, traps)
  try {
    const result = await fn.apply(trap, args)
    // The function may have caught the refusal, and returned a fallback that mustn't be cached.
    return refusal === undefined ? result : refuse()
  } catch (error) {
    // Reading a private field bypasses the proxy's traps, and throws a `TypeError` instead.
    const isOfPrivateField = error instanceof TypeError && /\bprivate (member|field|method)/.test(error.message)
    if (refusal !== undefined || isOfPrivateField) refuse()
    throw error
  } finally {
    // A spy records its `this`, and Sinon reads that later to describe the call, as in a failed assertion.
    if (isSpy(fn)) for (const name of Object.keys(traps)) Reflect.deleteProperty(traps, name)
  }
}

/** Jest's and Sinon's spies use `this instanceof` on every call, just to find out whether it was made with `new`. */
function isSpy(fn: object): boolean {
  return '_isMockFunction' in fn || 'isSinonProxy' in fn
}
