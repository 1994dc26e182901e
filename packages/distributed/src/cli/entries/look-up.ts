/** Looks up a single entry for `mtaio get` and `mtaio explain`. */
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import { Entries } from '../../shared-cache/entries.js'
import { checkValue, EVERYTHING, pathOf, reportOn } from '../../shared-cache/explain/explain.js'
import { type Explanation, explanationOf } from '../../shared-cache/explain/explanation.js'
import type { StoredEntry } from '../../store/cache-store.js'
import type { EntryState } from '../../store/key-report.js'
import type { Connection } from '../connection.js'
import type { OpenStore } from '../store/open-store.js'
import { namespaceHint } from './namespace-hint.js'
import { decodeStored } from './stored-value.js'

export interface LookedUp {
  readonly explanation: Explanation
  /**
   * Decodes the stored value, even if the entry is no longer live. This property is `undefined` if no value is stored.
   *
   * @throws CacheSerializationError if the value can't be decoded.
   */
  readonly value: (() => Promise<unknown>) | undefined
}

/** @throws CacheConfigError unless exactly one key was passed. */
export function onlyKeyOf(positionals: readonly string[], command: string): string {
  if (positionals.length === 1) return positionals[0]!
  const problem = positionals.length === 0 ? 'the key is missing' : `one key is expected, not ${positionals.length}`
  throw new CacheConfigError(`${problem}: run mtaio ${command} KEY --url URL, and quote the key if it contains spaces`)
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
  // Don't report an entry as unreadable just because the CLI has no encryption key. The application may have one.
  const report = entry?.seal !== undefined && !hasKeys ? stored : await checkValue(stored, decode)
  const remark = report.remark?.replace('add that one to `encryption`', 'add that one to MTAIO_ENCRYPTION_KEY')
  const explanation = explanationOf(key, pathOf(entries), { ...report, remark }, entries.now())
  return { explanation, value: entry && (() => decode(entry)) }
}

/** Returns a hint about which key or namespace the user may have meant, if the key has no entry. */
export async function hintFor(
  store: OpenStore,
  connection: Connection,
  key: string,
  state: EntryState,
): Promise<string | undefined> {
  return state === 'absent' ? namespaceHint(store, connection, key) : undefined
}
