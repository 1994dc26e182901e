/** `mtaio explain`: shows an entry's state and the reason for it. */
import type { Explanation } from '../../shared-cache/explain/explanation.js'
import type { ReplicaReport } from '../../store/key-report.js'
import { CONNECTION_NOTE, CONNECTION_OPTIONS, connectionOf } from '../connection.js'
import { reportGaps, withStore } from '../store/with-store.js'
import { type Command, EXIT, parseOptions, print, printable, printJson, warn } from '../terminal.js'
import { formatByteSize, formatDuration } from '../units.js'
import { hintFor, lookUp, onlyKeyOf } from './look-up.js'

export const explain: Command = {
  help: `mtaio explain KEY             Show whether an entry is live, stale, expired, deleted, invalidated, unreadable, or
                              absent, and why. Also shows its TTL, tags, size, and state on each server. Exits with
                              code 2 if the entry isn't live
  --json                      Print the explanation as JSON`,
  note: CONNECTION_NOTE,
  run: runExplain,
}

const LABEL_WIDTH = 11

async function runExplain(args: string[]): Promise<void> {
  const parsed = parseOptions(args, CONNECTION_OPTIONS, ['json'], true)
  const key = onlyKeyOf(parsed.positionals, 'explain')
  const connection = connectionOf(parsed)
  await withStore(connection, 'read', async (store) => {
    const { explanation } = await lookUp(store, connection.names, key)
    if (parsed.values.json) printJson(explanation)
    else print(formatExplanation(explanation, store.client.store.now()))
    const hint = await hintFor(store, connection, key, explanation.state)
    if (hint !== undefined) warn(hint)
    if (explanation.state !== 'live') process.exitCode = EXIT.negative
    await reportGaps(store)
  })
}

function formatExplanation(explanation: Explanation, now: number): string {
  const { key, namespace, state, reason, endedAt, ttl, tags, replicas } = explanation
  const since = endedAt && `, since ${endedAt.toISOString()} (${formatDuration((now - endedAt.getTime()) / 1000)} ago)`
  const rows: [label: string, text: string][] = [
    ['key', key],
    ['namespace', namespace],
    ['state', state + (since ?? '')],
    ['reason', reason],
  ]
  if (ttl !== undefined) {
    rows.push(['ttl', lifetimeOf(explanation)], ['tags', tags.join(', ') || 'none'], ['size', sizeOf(explanation)])
  }
  const width = Math.max(0, ...replicas.map(({ node }) => node.length))
  for (const [i, replica] of replicas.entries()) {
    rows.push([i === 0 ? 'replicas' : '', `${replica.node.padEnd(width)}  ${holdingOf(replica)}`])
  }
  return rows.map(([label, text]) => label.padEnd(LABEL_WIDTH) + printable(text)).join('\n')
}

function lifetimeOf({ state, ttl = 0, staleFor, sliding }: Explanation): string {
  if (ttl === Number.POSITIVE_INFINITY) return 'none: it never expires'
  const left = state === 'live' ? `${formatDuration(ttl)} left` : `would expire in ${formatDuration(ttl)}`
  const parts = [ttl > 0 ? left : `expired ${formatDuration(-ttl)} ago`]
  if (sliding) parts.push(`reads renew it to ${formatDuration(sliding)}`)
  if (staleFor) parts.push(`kept as a stale value for ${formatDuration(staleFor)} after it expires`)
  return parts.join('; ')
}

function sizeOf({ size = 0, encoding, isCompressed, isEncrypted }: Explanation): string {
  const traits = [encoding, isCompressed && 'compressed', isEncrypted && 'encrypted']
  return `${formatByteSize(size)} (${traits.filter(Boolean).join(', ')})`
}

function holdingOf({ state, isBehind, error }: ReplicaReport): string {
  return `${state}${isBehind ? ', an older write' : ''}${error === undefined ? '' : `: ${error}`}`
}
