/**
 * Records or disturbs the commands that a simulated server receives, except on push connections. Several of these
 * helpers can apply to one server. The newest sees a command first, so record last to include rejected commands.
 */
import {
  type Command,
  type Reply,
  ReplyError,
} from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type { Execute, Mishap, SimulatedNode } from '../../../simulation/src/deployments/node.js'

/** A regular expression is tested against the command's line, as `recordCommands` shows it. */
export type CommandPattern = RegExp | ((command: Command) => boolean)

export interface FaultOptions {
  /** How many matching commands are affected. @defaultValue all of them, until `stop` is called */
  readonly times?: number
}

export interface Fault {
  /** How many commands it has affected so far. */
  readonly count: number
  stop(): void
}

/**
 * Returns a list that grows by one line for each matching command, such as `MGET mtaio:a mtaio:b`. Lines omit binary
 * arguments, and show only the keys of a script: `EVALSHA mtaio# mtaio:a`.
 */
export function recordCommands(node: SimulatedNode, pattern: CommandPattern = () => true): string[] {
  const lines: string[] = []
  interceptCommands(node, pattern, (command, execute) => {
    lines.push(lineOf(command))
    return execute(command)
  })
  return lines
}

/** Responds to matching commands with an error, such as `NOPERM no permission`, without running them. */
export function rejectCommands(
  node: SimulatedNode,
  pattern: CommandPattern,
  message: string,
  options?: FaultOptions,
): Fault {
  return interceptCommands(node, pattern, () => new ReplyError(message), options)
}

/** Lets `respond` handle matching commands, for example to change the server just before or after one runs. */
export function interceptCommands(
  node: SimulatedNode,
  pattern: CommandPattern,
  respond: (command: Command, execute: Execute) => Reply,
  options?: FaultOptions,
): Fault {
  const fault = new CountedFault(pattern, options)
  const earlier = node.intercept
  node.intercept = (command, run) => {
    const execute: Execute = earlier === undefined ? run : (each) => earlier(each, run)
    return fault.affects(command) ? respond(command, execute) : execute(command)
  }
  return fault
}

/** Runs matching commands, but loses their replies. By default, the client only notices when it times out. */
export function loseReplies(
  node: SimulatedNode,
  pattern: CommandPattern,
  { by = 'timeout', ...options }: FaultOptions & { readonly by?: 'timeout' | 'hang-up' } = {},
): Fault {
  return addMishap(node, pattern, { lostReply: by }, options)
}

/** Delivers matching commands `delay` ms late, so that others overtake them. With `Infinity`, they're lost. */
export function delayCommands(
  node: SimulatedNode,
  pattern: CommandPattern,
  delay: number,
  options?: FaultOptions,
): Fault {
  return addMishap(node, pattern, { delay }, options)
}

function addMishap(node: SimulatedNode, pattern: CommandPattern, mishap: Mishap, options?: FaultOptions): Fault {
  const fault = new CountedFault(pattern, options)
  const earlier = node.mishapOf
  node.mishapOf = (command) => (fault.affects(command) ? mishap : earlier?.(command))
  return fault
}

function lineOf([name, ...args]: Command): string {
  const isScript = name === 'EVAL' || name === 'EVALSHA'
  const shown = isScript ? args.slice(2, 2 + Number(args[1])) : args
  return [name, ...shown].filter((word) => typeof word === 'string').join(' ')
}

class CountedFault implements Fault {
  count = 0
  #limit: number

  constructor(
    private readonly pattern: CommandPattern,
    { times = Number.POSITIVE_INFINITY }: FaultOptions = {},
  ) {
    this.#limit = times
  }

  affects(command: Command): boolean {
    if (this.count >= this.#limit) return false
    const { pattern } = this
    const isMatch = pattern instanceof RegExp ? pattern.test(lineOf(command)) : pattern(command)
    if (isMatch) this.count++
    return isMatch
  }

  stop(): void {
    this.#limit = 0
  }
}
