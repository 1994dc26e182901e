/** One key with its value, for `get` and `explain`. */
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import { Entries } from '../../front/entries.js'
import { checkValue, EVERYTHING, pathOf, reportOn } from '../../front/explain/explain.js'
import { type Explanation, explanationOf } from '../../front/explain/explanation.js'
import type { StoredEntry } from '../../store/cache-store.js'
import type { OpenStore } from '../store/open-store.js'
import { decodeStored } from './stored-value.js'

export interface LookedUp {
  readonly explanation: Explanation
  /** Returns the stored value, valid or not. `undefined` if none is stored. @throws CacheSerializationError if it cannot be decoded */
  readonly value: (() => Promise<unknown>) | undefined
}

/** @throws CacheConfigError unless there is exactly one */
export function onlyKeyOf(positionals: readonly string[], command: string): string {
  if (positionals.length === 1) return positionals[0]!
  const problem = positionals.length === 0 ? 'the key is missing' : `one key is expected, not ${positionals.length}`
  throw new CacheConfigError(`${problem}: run mtaio ${command} KEY --url URL, and quote a key that has spaces`)
}

export async function lookUp({ client }: OpenStore, names: readonly string[], key: string): Promise<LookedUp> {
  const entries = new Entries<unknown>(client, names)
  const hasKeys = client.options.encryption.isOn
  const decode = async (entry: StoredEntry): Promise<unknown> => {
    if (entry.seal === undefined) return decodeStored(key, entry)
    if (hasKeys) return decodeStored(key, entries.decrypt(key, entry))
    throw new CacheSerializationError('the value is encrypted: set MTAIO_ENCRYPTION_KEY to its key', { key })
  }
  const stored = await reportOn(entries, key, EVERYTHING, client.optionalCall({}, 1))
  const { entry } = stored
  // That this command has no key says nothing about the application.
  const report = entry?.seal !== undefined && !hasKeys ? stored : await checkValue(stored, decode)
  const remark = report.remark?.replace('add that one to `encryption`', 'add that one to MTAIO_ENCRYPTION_KEY')
  const explanation = explanationOf(key, pathOf(entries), { ...report, remark }, entries.now())
  return { explanation, value: entry && (() => decode(entry)) }
}
