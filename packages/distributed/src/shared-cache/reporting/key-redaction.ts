/**
 * Redacts keys from errors in namespaces that hold data such as sessions (`originals: true`). Session IDs and tokens
 * are secrets, and errors end up in logs. Codecs and stores don't know which keys are secret, so the cache redacts each
 * error just before exposing it.
 */
import { isPromise, quoted, StagedTransaction } from '@mtaio/core/engine'
import { CacheBatchError, CacheError, CacheTransactionError } from '@mtaio/exceptions'

const HIDDEN = '<hidden key>'

/**
 * Redacts an error and its causes in place. `key` and `keys` stay readable, but become non-enumerable so that logs omit
 * them.
 */
export function hideKeys(error: unknown): void {
  const chain: CacheError[] = []
  for (let each = error; each instanceof CacheError && !chain.includes(each); each = each.cause) chain.push(each)
  // A message may quote its cause's message, so redact every key in the chain from every error.
  const spellings = chain.flatMap(keysNamedBy).flatMap((key) => [`'${key}'`, quoted(key), JSON.stringify(key)])
  const hide = (text: string): string => spellings.reduce((rest, spelling) => rest.replaceAll(spelling, HIDDEN), text)
  if (spellings.length === 0) return
  for (const each of chain) {
    if (each.stack !== undefined) each.stack = hide(each.stack)
    each.message = hide(each.message)
    for (const name of ['key', 'keys']) if (name in each) Object.defineProperty(each, name, { enumerable: false })
    if (each instanceof CacheBatchError) for (const failure of each.failed.values()) hideKeys(failure)
  }
}

/** Calls `run`, and redacts the keys from any error that it throws or rejects with. */
export function hidingKeys<R>(run: () => R): R {
  try {
    const result = run()
    return isPromise(result) ? (result.then(undefined, throwWithoutKeys) as R) : result
  } catch (error) {
    return throwWithoutKeys(error)
  }
}

export class TransactionHidingKeys<T, Token, Payload> extends StagedTransaction<T, Token, Payload> {
  protected override call<R>(run: () => R | Promise<R>): Promise<R> {
    return hidingKeys(() => super.call(run))
  }
}

function throwWithoutKeys(error: unknown): never {
  hideKeys(error)
  throw error
}

function keysNamedBy(error: CacheError): readonly string[] {
  const keys = error instanceof CacheTransactionError ? error.keys : []
  const [firstFailed] = error instanceof CacheBatchError ? error.failed.keys() : []
  return [error.key, firstFailed, ...keys].filter((key) => key !== undefined)
}
