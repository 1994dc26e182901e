/** Sends writes of format 2 to one node by the script `APPLY`, and reads its answers. */
import { OWNER_AT } from '../format/envelope.js'
import { waitingKeyOf } from '../format/keys.js'
import { decodeMarker, type Markers } from '../format/marker.js'
import { Action, Answer, keysOf, type Plan, type PlanSettings, planOf, WATCHED_KEY_EXISTS } from '../format/plan.js'
import { APPLY } from '../format/scripts.js'
import { copyVersion, VERSION_BYTES, versionAt } from '../format/version.js'
import { isTransient, wrongReply } from '../transport/errors.js'
import type { Reply } from '../transport/reply.js'
import { applyInCluster } from './apply-in-cluster.js'
import { type Applied, type ApplyOptions, DONE, type Outcome, type Write } from './format.js'
import type { RemoteNode } from './remote-node.js'

/** From so many bytes on, a record is sent by a plain SET, and the script only moves it: Lua hashes each byte that it gets. */
export const LARGE_RECORD = 32 * 1024
/** How long it waits for the script at most, ms. */
const WAITING_TTL = 5000
/** How often a write is sent again because its fence has let it pass other invalidations. */
const MAX_REVIEWS = 5

/** @param watchedKey - if it exists, nothing is done and each outcome is `'format-changed'` */
export function applyWrites(
  node: RemoteNode,
  writes: readonly Write[],
  options: ApplyOptions,
  watchedKey?: string,
): Promise<Applied> {
  if (!node.parts.layout.isSlotted) return applyTogether(node, writes, options, watchedKey)
  return applyInCluster(writes, options, (some, own) => applyTogether(node, some, own))
}

export function planSettingsFor(node: RemoteNode, isAtomic: boolean, watchedKey: string | undefined): PlanSettings {
  const { layout, time, random } = node.parts
  const { isSlotted } = layout
  const stamp = 1 + Math.floor(random() * 0xffff_ffff)
  return { isAtomic, watchedKey: isSlotted ? undefined : watchedKey, isSlotted, now: time.now(), stamp, run: node.run }
}

async function applyTogether(
  node: RemoteNode,
  writes: readonly Write[],
  options: ApplyOptions,
  watchedKey?: string,
  reviews = 0,
): Promise<Applied> {
  const isMoved = node.canMove && !options.isAtomic && !node.parts.layout.isSlotted && writes.every(isLarge)
  const fences = writes.some(({ fence }) => fence)
    ? writes.map(({ fence, markers }) => fence?.on(node, markers))
    : undefined
  const waitingKeys = isMoved ? writes.map((write) => sendAhead(node, write, options)) : undefined
  const steps = isMoved ? writes.map((write) => ({ ...write, envelope: write.envelope.subarray(0, OWNER_AT) })) : writes
  const plan = planOf(steps, planSettingsFor(node, options.isAtomic ?? false, watchedKey), { fences, waitingKeys })
  const answer = await node.runScript(APPLY, plan.keys, plan.args, options, options.onSlow)
  if (answer.error !== undefined) {
    if (!isMoved || isTransient(answer.error)) return answer
    // A `CacheNode` refuses it, and so does a server that evicts the waiting records, or forbids RENAME.
    node.canMove = false
    return applyTogether(node, writes, options, watchedKey)
  }
  const { reply } = answer
  if (!Array.isArray(reply)) {
    if (Number(reply) === Answer.done) return { outcomes: writes.map(() => DONE) }
    if (reply !== null && Number(reply) === WATCHED_KEY_EXISTS)
      return { outcomes: writes.map(() => ({ kind: 'format-changed' })) }
  }
  const markers = markersIn(reply, writes.length, plan)
  if (markers === undefined) return { error: wrongReply(node.id), mayHaveRun: true }
  const reviewed = writes.map((write, i) => outcomeOf(node, write, (reply as Reply[])[i]!, markers, reviews))
  const outcomes = await Promise.all(reviewed)
  const again = writes.filter((_, i) => outcomes[i] === undefined)
  if (again.length === 0) return { outcomes: outcomes as Outcome[] }
  if (options.isAtomic) return applyTogether(node, writes, options, watchedKey, reviews + 1)
  const second = await applyTogether(node, again, options, watchedKey, reviews + 1)
  if (second.error !== undefined) return second
  let next = 0
  return { outcomes: outcomes.map((outcome) => outcome ?? second.outcomes[next++]!) }
}

/** The markers that follow so many answers; `undefined` if the reply is none to the plan. */
export function markersIn(reply: Reply, answers: number, plan: Plan): Markers | undefined {
  if (!Array.isArray(reply) || reply.length !== answers + plan.markers.length) return undefined
  const markerAt = (item: Reply) => decodeMarker(item instanceof Uint8Array ? item : null)
  return new Map(plan.markers.map((key, i) => [key, markerAt(reply[answers + i]!)]))
}

/** @returns `undefined` if the write has to be sent again */
async function outcomeOf(
  node: RemoteNode,
  write: Write,
  answer: Reply,
  markers: Markers,
  reviews: number,
): Promise<Outcome | undefined> {
  if (answer instanceof Uint8Array) {
    if (answer.length >= VERSION_BYTES) return { kind: 'newer', version: copyVersion(answer, 0) }
    return { kind: 'done', number: answer.length === 8 ? Buffer.from(answer).readDoubleBE() : Number.NaN }
  }
  switch (Number(answer)) {
    case Answer.done:
      return { kind: 'done', markers }
    case Answer.immortal:
      return { kind: 'done', isImmortal: true }
    case Answer.older:
      return lastInvalidationIn(markers, keysOf(write.markers))
    case Answer.missing:
      return { kind: 'missing' }
    case Answer.full:
      return undefined
    default: {
      const own = new Map(keysOf(write.markers).map((key) => [key, markers.get(key) ?? null]))
      return reviews < MAX_REVIEWS && (await write.fence?.allows(node, own)) ? undefined : { kind: 'invalidated' }
    }
  }
}

export function lastInvalidationIn(markers: Markers, keys: readonly string[]): Outcome & { kind: 'older' } {
  let last = { invalidated: 0, writer: 0 }
  for (const key of keys) {
    const marker = markers.get(key)
    if (marker && marker.invalidated > last.invalidated) last = marker
  }
  return { kind: 'older', version: versionAt(last.invalidated), writer: last.writer }
}

function isLarge({ action, envelope }: Write): boolean {
  return action === Action.store && envelope.length >= LARGE_RECORD
}

/** Sends a large record to a key of its own, which is returned. */
function sendAhead(node: RemoteNode, { key, envelope }: Write, options: ApplyOptions): string {
  const waitingKey = waitingKeyOf(node.parts.root, key, envelope.subarray(2, 2 + VERSION_BYTES))
  void node.request(['SET', waitingKey, envelope, 'PX', String(WAITING_TTL)], options)
  return waitingKey
}
