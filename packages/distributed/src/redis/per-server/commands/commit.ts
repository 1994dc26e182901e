/** Sends several small commits in one call of the `APPLY` script. Each stays atomic, and fails alone. */
import { Atomicity, encodeScriptArguments, Opcode } from '../../format/script-arguments.js'
import { APPLY } from '../../format/scripts.js'
import { isRefusedUnstarted, unexpectedReplyError } from '../../transport/errors.js'
import type { Reply } from '../../transport/protocol/reply.js'
import type { RemoteServer } from '../remote-server.js'
import { withoutProtocol } from '../script-runner.js'
import { type Applied, type ApplyOptions, DONE, type Write } from '../write.js'
import { applyTogether, fencesOf, isAllDone, isLarge, markersIn, review, scriptSettingsFor } from './apply.js'

/** The most operations that a commit can bring to a shared call. A longer commit gains little from sharing. */
const MAX_OPERATIONS = 4
const SHARED_APPLY = withoutProtocol(APPLY)

/** A commit that waits for the end of its tick. */
export interface PendingCommit {
  readonly writes: readonly Write[]
  readonly options: ApplyOptions
  readonly deadline: number
  resolve(applied: Applied | Promise<Applied>): void
}

/** Whether a commit fits `Atomicity.each`: it stores one small record, after a few checks at most. */
export function canShareCall(writes: readonly Write[]): boolean {
  const last = writes.at(-1)!
  if (last.action !== Opcode.store || isLarge(last) || writes.length > MAX_OPERATIONS) return false
  return writes.every((write) => write === last || write.action === Opcode.check)
}

/** Sends commits that pass `canShareCall` to a server without hash slots. Never rejects. */
export async function sendCommits(server: RemoteServer, batch: readonly PendingCommit[]): Promise<void> {
  const rules = server.slotStrategy.scriptRules()
  const all = batch.flatMap(({ writes }) => writes)
  const settings = scriptSettingsFor(server, Atomicity.each, rules)
  const scriptArguments = encodeScriptArguments(all, settings, { fences: fencesOf(server, all) })
  const deadline = Math.min(...batch.map((commit) => commit.deadline))
  const onSlow = (): void => {
    for (const { options } of batch) options.onSlow?.()
  }
  const { keys, args } = scriptArguments
  const result = await server.runScript(SHARED_APPLY, keys, args, { deadline, once: true }, onSlow)
  if (result.error !== undefined) {
    const triesEach = isRefusedUnstarted(result)
    for (const { writes, options, resolve } of batch) {
      resolve(triesEach ? applyTogether(server, writes, options, rules) : result)
    }
    return
  }
  const { reply } = result
  if (isAllDone(reply)) {
    for (const { writes, resolve } of batch) resolve({ outcomes: writes.map(() => DONE) })
    return
  }
  const markers = markersIn(reply, all.length, scriptArguments)
  let from = 0
  for (const { writes, options, resolve } of batch) {
    if (markers === undefined) resolve({ error: unexpectedReplyError(server.id), mayHaveRun: true })
    else resolve(review(server, writes, (reply as Reply[]).slice(from, from + writes.length), markers, options, rules))
    from += writes.length
  }
}
