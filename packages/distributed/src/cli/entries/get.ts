/** `mtaio get`: prints a key's value. */
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import { CONNECTION_NOTE, CONNECTION_OPTIONS, connectionOf } from '../connection.js'
import { reportGaps, withStore } from '../store/with-store.js'
import { type Command, EXIT, parseOptions, print, printJson, quote, warn } from '../terminal.js'
import { hintFor, lookUp, onlyKeyOf } from './look-up.js'
import { formatValue, toJsonValue } from './stored-value.js'

export const get: Command = {
  help: `mtaio get KEY                 Print the value of a live entry
  --all                       Print the stored value even if it's stale, expired, or invalidated
  --raw                       Write a string or binary value unescaped (redirect it to a file or pipe)
  --json                      Print the value as JSON, with its state, TTL, and tags`,
  note: CONNECTION_NOTE,
  run: runGet,
}

async function runGet(args: string[]): Promise<void> {
  const parsed = parseOptions(args, CONNECTION_OPTIONS, ['all', 'raw', 'json'], true)
  const { all, raw, json } = parsed.values
  const key = onlyKeyOf(parsed.positionals, 'get')
  if (raw && json) throw new CacheConfigError('pass either --raw or --json, not both')
  if (raw && process.stdout.isTTY) {
    throw new CacheConfigError('--raw would send control characters to the terminal: redirect it to a file or a pipe')
  }
  const connection = connectionOf(parsed)
  await withStore(connection, 'read', async (store) => {
    const { explanation, value: decode } = await lookUp(store, connection.names, key)
    const { namespace, state, reason, ttl, tags, encoding } = explanation
    if (state === 'unreadable') throw new CacheSerializationError(`${quote(key)} is unreadable. ${reason}`)
    const isShown = decode !== undefined && (state === 'live' || all)
    const value = isShown ? await decode() : undefined
    if (json) printJson({ key, namespace, state, ttl, tags, encoding, ...(isShown && { value: toJsonValue(value) }) })
    else if (isShown && raw) writeRaw(value)
    else if (isShown) print(formatValue(value))

    if (state !== 'live') warn(`${quote(key)} is ${state} in ${namespace}. ${reason}`)
    else if (explanation.replicas.some(({ isBehind }) => isBehind)) warn('the replicas differ: see mtaio explain')
    if (isShown && encoding === 'custom' && !raw)
      warn("this value is still encoded with the application's custom codec")
    const hint = await hintFor(store, connection, key, state)
    if (hint !== undefined) warn(hint)
    if (!isShown) process.exitCode = EXIT.negative
    await reportGaps(store)
  })
}

function writeRaw(value: unknown): void {
  if (typeof value === 'number') process.stdout.write(String(value))
  else if (typeof value === 'string' || value instanceof Uint8Array) process.stdout.write(value)
  else throw new CacheConfigError('--raw is for text and bytes, and this value is neither: use --json')
}
