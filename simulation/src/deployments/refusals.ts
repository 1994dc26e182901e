/**
 * Makes a simulated server reject writes as Redis does when it's full under `noeviction` (`OOM`) or can't save to disk
 * (`MISCONF`).
 *
 * Simulated servers don't run Lua, and their native scripts never get these errors, so this file reimplements how the
 * scripts in `redis/format/scripts.ts` handle them. A full Redis rejects a script's first write if it may need memory,
 * but allows all later writes. `refusals.deep.test.ts` compares the result with a real server.
 */
import type { NodeEngine } from '../../../packages/distributed/src/embedded/engine.js'
import type { RequestReader } from '../../../packages/distributed/src/embedded/protocol.js'
import { type ParsedOperation, ScriptRun } from '../../../packages/distributed/src/embedded/script-run.js'
import { isTombstone } from '../../../packages/distributed/src/redis/format/envelope.js'
import {
  Atomicity,
  Flag,
  Opcode,
  ScriptStatus,
} from '../../../packages/distributed/src/redis/format/script-arguments.js'
import { APPLY, INCREMENT } from '../../../packages/distributed/src/redis/format/scripts.js'
import {
  type Command,
  type Reply,
  ReplyError,
} from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type { DirectNode } from './direct-node.js'

export type Refusal = 'OOM' | 'MISCONF'

const MESSAGES: Readonly<Record<Refusal, string>> = {
  OOM: "OOM command not allowed when used memory > 'maxmemory'.",
  MISCONF: "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk.",
}
/** The writes that need no memory. */
const FREEING = new Set(['DEL', 'UNLINK', 'PEXPIRE', 'PERSIST'])
/** The index of a script's first key in its command. */
const FIRST_KEY = 3

/** Aborts a command at its first rejected write. */
class Refused extends Error {}

/** Runs a command on a server that rejects writes. */
export function executeRefusing(node: DirectNode, command: Command, refusal: Refusal): Reply {
  const name = command[0] as string
  if (name === 'SET' || (refusal === 'MISCONF' && FREEING.has(name))) return new ReplyError(MESSAGES[refusal])
  const { engine } = node
  const { write, signal } = engine
  const { delete: remove, claim } = ScriptRun.prototype
  const run = new RefusingRun(engine, command, refusal)
  engine.write = (request, part, value, expiresAt) =>
    !run.admits(request, part, value) || write.call(engine, request, part, value, expiresAt)
  engine.signal = (request, part) => {
    run.force()
    signal.call(engine, request, part)
  }
  ScriptRun.prototype.delete = function (part) {
    run.free()
    remove.call(this, part)
  }
  ScriptRun.prototype.claim = function (...args) {
    if (!run.isPostponing) claim.apply(this, args)
  }
  try {
    return run.withPostponed(node.execute(command), node)
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    engine.tracking.flush()
    return new ReplyError(MESSAGES[refusal])
  } finally {
    Object.assign(engine, { write, signal })
    Object.assign(ScriptRun.prototype, { delete: remove, claim })
  }
}

/** Tracks one command's writes. Each method throws `Refused` where Redis would abort the command. */
class RefusingRun {
  /** Whether the last value was postponed instead of stored, in which case its markers must stay unchanged. */
  isPostponing = false
  #hasWritten = false
  /** Whether the script has noticed that the server is full. */
  #knowsIsFull = false
  #script: ScriptRun | undefined
  /** The indexes of the steps that the client must resend. */
  readonly #postponed = new Set<number>()

  constructor(
    private readonly engine: NodeEngine,
    private readonly command: Command,
    private readonly refusal: Refusal,
  ) {}

  /** A write that needs no memory. */
  free(): void {
    if (this.refusal === 'MISCONF') throw new Refused()
    this.#hasWritten = true
  }

  /** A write that the script repeats after a `DEL` if it is refused. */
  force(): void {
    this.#knowsIsFull ||= !this.#hasWritten
    this.free()
  }

  /** Returns whether the value may be stored. `part` is the index of its key in the request. */
  admits(request: RequestReader, part: number, value: Uint8Array): boolean {
    const { command } = this
    this.isPostponing = false
    if (this.refusal === 'MISCONF') throw new Refused()
    if (command[1] === APPLY.sha1) return this.#admitsInPlan(request, part, value)
    if (command[1] === INCREMENT.sha1) return this.#admitsCounter(request, part, value)
    if (!this.#hasWritten) throw new Refused()
    return true
  }

  /** Returns the reply, with the `full` status for each postponed operation. */
  withPostponed(reply: Reply, node: DirectNode): Reply {
    if (this.#postponed.size === 0) return reply
    const answers = Array.isArray(reply)
      ? reply
      : [...this.#script!.operations.map(() => ScriptStatus.done), ...this.#markersOn(node)]
    return answers.map((answer, place) => (this.#postponed.has(place) ? ScriptStatus.full : answer))
  }

  #admitsCounter(request: RequestReader, part: number, value: Uint8Array): boolean {
    const { engine, command } = this
    this.#script ??= new ScriptRun(request, Number(command[2]), engine)
    const { operations } = this.#script
    const operation = operations.find(({ key }) => key === part)
    const slot = engine.find(request, part)
    // Updating an existing counter replaces its value, which needs no memory. With `touch`, there are no other writes.
    if (slot >= 0 && (command.at(-1) === 'touch' || isSameCounter(engine.store.valueOf(slot), value))) this.free()
    else if (operation !== undefined && operations.length > 1) return this.#postpone(operation)
    if (!this.#hasWritten) throw new Refused()
    return true
  }

  #postpone(operation: ParsedOperation): false {
    this.#postponed.add(this.#script!.operations.indexOf(operation))
    this.isPostponing = true
    return false
  }

  #admitsInPlan(request: RequestReader, part: number, value: Uint8Array): boolean {
    this.#script ??= new ScriptRun(request, Number(this.command[2]), this.engine)
    const { operations, atomicity } = this.#script
    const isAtomic = atomicity === Atomicity.all
    const operation = operations.find(({ key }) => key === part)
    if (operation === undefined) {
      // This write is to a marker. Steps that maintain a marker delete their own key first.
      if (operations.some(({ action }) => action > Opcode.logPrefix)) this.free()
    } else if (atomicity === Atomicity.each) return this.#postpone(operation)
    else if (operation.action === Opcode.patch) this.free()
    else if (
      operation.action === Opcode.logPrefix ||
      (isTombstone(value) && (operation.flags & Flag.KEEPS_OLDER) === 0)
    )
      this.force()
    else if (this.#knowsIsFull && !isAtomic) return this.#postpone(operation)
    else if (!this.#hasWritten && (isAtomic ? operation === operations.at(-1) : operations.length === 1))
      this.#makeRoom(request, operation, value)
    if (!this.#hasWritten) throw new Refused()
    return true
  }

  /**
   * A single value replaces the old one if it isn't larger. Otherwise, the old one is deleted, unless the write has
   * `KEEPS_OLDER` or its plan is atomic.
   */
  #makeRoom(request: RequestReader, { key, flags }: ParsedOperation, value: Uint8Array): void {
    const { store } = this.engine
    const slot = this.engine.find(request, key)
    if (slot < 0) return
    this.#hasWritten = store.valueLength(slot) >= value.length
    if (this.#hasWritten || (this.#script!.atomicity === Atomicity.none && (flags & Flag.KEEPS_OLDER) === 0))
      store.delete(slot)
  }

  #markersOn(node: DirectNode): Reply[] {
    const { command } = this
    const head = Buffer.from(command[FIRST_KEY + Number(command[2])] as Uint8Array)
    return command.slice(FIRST_KEY, FIRST_KEY + head.readUInt32BE(10)).map((key) => node.peek(key as string) ?? null)
  }
}

/** Whether `sum` updates the stored counter. An update keeps the counter's expiration. */
function isSameCounter(stored: Uint8Array, sum: Uint8Array): boolean {
  return !isTombstone(stored) && Buffer.compare(stored.subarray(16, 24), sum.subarray(16, 24)) === 0
}
