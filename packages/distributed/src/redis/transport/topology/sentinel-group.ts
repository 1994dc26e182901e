/**
 * The Sentinels of one master: what they say about it, and their events. All of them are asked and listened to, because only the
 * one that leads a failover knows of it until the replica is promoted.
 *
 * @see Redis Sentinel client specification
 */
import { CacheConfigError, CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import type { CommandTracker } from '../command-tracker.js'
import { Endpoint } from '../endpoint.js'
import { changedError, isTransient, wrongReply } from '../errors.js'
import type { NodeAddress, SentinelAddresses } from '../node-address.js'
import { type Command, fieldsOf, type Reply, textOf } from '../reply.js'
import { SideConnection } from '../side-connection.js'
import type { SendOptions } from '../transport.js'
import { announcedAddress, isPort } from './announced-address.js'

/** What the Sentinels know of the master. */
export interface MasterLocation {
  /** `host:port`. */
  readonly address: string
  /** The server's own id, whatever its address is called. `undefined` until a Sentinel has talked to it. */
  readonly runId: string | undefined
  /** Grows with each failover. */
  readonly epoch: number
  /** Whether a replica is about to take its place. What is written to the master from then on is lost. */
  readonly isBeingReplaced: boolean
  /**
   * Whether all Sentinels that know of each other have answered, and have named this server. They must be at least half of the
   * former group, because one that has restarted from an old file knows no other, and agrees with itself.
   */
  readonly isUnanimous: boolean
}

interface Sentinel {
  readonly endpoint: Endpoint
  /** Whether the user has named it. The others were discovered. */
  readonly isGiven: boolean
  subscription?: SideConnection | undefined
}

interface SentinelReport extends Omit<MasterLocation, 'isUnanimous'> {
  readonly from: Sentinel
  /** The addresses of the other Sentinels that are up. */
  readonly others: readonly string[]
  /** The ids of the other Sentinels, up or down. */
  readonly otherIds: readonly string[]
  /** How many Sentinels there are, by its account. */
  readonly groupSize: number
}

/** The first comes two ticks of the leader's timer, about 150 ms, before it promotes the replica. */
const EVENTS = [
  '+failover-state-select-slave',
  '+promoted-slave',
  '+switch-master',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
]
/** The states of a failover from the leader's election until it names the new master. */
const REPLACING = new Set(['select_slave', 'send_slaveof_noone', 'wait_promotion'])
const TIMEOUT = 1000
/** How long the other Sentinels are waited for after the first answer, ms. */
const GRACE = 100
/** Sentinels never forget those that have left. */
const MAX_DISCOVERED = 16

export class SentinelGroup {
  /** By their addresses. */
  private readonly sentinels = new Map<string, Sentinel>()
  /** The one that was last heard of in a failover. */
  private leader: Sentinel | undefined
  /** What was last agreed on, by which a discovered Sentinel is recognized. */
  private known: { readonly master: string; readonly ids: ReadonlySet<string> } | undefined
  /** How many Sentinels there were, by the last report that was not outdated. */
  private groupSize = 0
  private isClosed = false

  /** @param onEvent - called when a failover of the master begins or ends */
  constructor(
    private readonly given: SentinelAddresses,
    private readonly tracker: CommandTracker,
    private readonly onEvent: () => void,
  ) {
    for (const address of given.sentinels) this.add(`${address.host}:${address.port}`, address, true)
  }

  get endpoints(): Endpoint[] {
    return [...this.sentinels.values()].map(({ endpoint }) => endpoint)
  }

  /**
   * Returns the newest that any Sentinel knows, and renews the subscriptions.
   *
   * @param knownEpoch - an answer that is older does not shorten the wait for the others
   * @throws CacheError if none answers, or none knows the name
   */
  async locate(knownEpoch: number): Promise<MasterLocation> {
    const newest = await this.askAll(knownEpoch)
    // One that was not known yet may be in the middle of a failover.
    return this.discover(newest) ? this.askAll(knownEpoch) : newest
  }

  close(): void {
    this.isClosed = true
    for (const address of this.sentinels.keys()) this.remove(address)
  }

  private async askAll(knownEpoch: number): Promise<SentinelReport & MasterLocation> {
    const reports: SentinelReport[] = []
    const errors: CacheError[] = []
    const { leader } = this
    const answers = new Map<Sentinel, Promise<void>>()
    await new Promise<unknown>((resolve) => {
      const onReport = (report: SentinelReport): void => {
        reports.push(report)
        if (report.epoch >= knownEpoch) void this.tracker.pause(GRACE).then(resolve)
      }
      for (const sentinel of this.sentinels.values()) {
        answers.set(
          sentinel,
          this.ask(sentinel).then(onReport, (error: CacheError) => void errors.push(error)),
        )
      }
      void Promise.all(answers.values()).then(resolve)
    })
    if (leader !== undefined) await answers.get(leader)
    const [newest] = reports.sort((a, b) => b.epoch - a.epoch || Number(b.isBeingReplaced) - Number(a.isBeingReplaced))
    if (newest === undefined) throw this.unreachableError(errors)
    if (this.leader === leader) this.leader = newest.isBeingReplaced ? newest.from : undefined
    this.remember(newest.address, reports)
    const isUnanimous =
      2 * reports.length >= this.groupSize &&
      reports.every((report) => reports.length >= report.groupSize && isSameServer(report, newest))
    if (newest.epoch >= knownEpoch) this.groupSize = newest.groupSize
    return { ...newest, isUnanimous }
  }

  private async ask(from: Sentinel): Promise<SentinelReport> {
    const { name } = this.given
    const options = this.tracker.within(TIMEOUT)
    const ask = (question: string): Promise<Reply> =>
      this.tracker.request(from.endpoint, ['SENTINEL', question, name], options)
    // In this order the address is at least as new as the epoch.
    const [state, master, others] = await Promise.all([
      ask('MASTER').catch(() => null),
      ask('GET-MASTER-ADDR-BY-NAME'),
      ask('SENTINELS').catch(() => null),
    ])
    if (master === null) throw unknownMasterError(from.endpoint.name, name)
    const [host, port] = Array.isArray(master) ? master.map(textOf) : []
    if (!isPort(Number(port))) throw wrongReply(from.endpoint.name)
    const fields = fieldsOf(state)
    const address = `${host}:${port}`
    const report: SentinelReport = {
      address,
      // In a failover, the state still describes the old master when the address is already that of the new one.
      runId: (address === `${fields.get('ip')}:${fields.get('port')}` && fields.get('runid')) || undefined,
      epoch: Number(fields.get('config-epoch')) || 0,
      isBeingReplaced: REPLACING.has(fields.get('failover-state') ?? ''),
      from,
      others: instancesIn(others),
      otherIds: (Array.isArray(others) ? others : []).map((other) => fieldsOf(other).get('runid') ?? ''),
      groupSize: Array.isArray(others) ? others.length + 1 : this.sentinels.size,
    }
    if (this.isStranger(report)) throw changedError(from.endpoint.name, `watches over another master called ${name}`)
    this.subscribe(from)
    return report
  }

  /**
   * The address of a former Sentinel may pass to one that watches over another master of the same name. So a Sentinel that the user
   * has not given counts only if it names the known master, or knows one of the known Sentinels.
   */
  private isStranger({ from, address, otherIds }: SentinelReport): boolean {
    const { known } = this
    if (from.isGiven || known === undefined) return false
    return address !== known.master && !otherIds.some((id) => known.ids.has(id))
  }

  /** Keeps earlier ids, too, because a Sentinel does not list itself, and the others may be down. */
  private remember(master: string, reports: readonly SentinelReport[]): void {
    const ids = new Set([...reports.flatMap(({ otherIds }) => otherIds), ...(this.known?.ids ?? [])])
    this.known = { master, ids: new Set([...ids].slice(0, 2 * MAX_DISCOVERED)) }
  }

  /** Subscribing again changes nothing, and shows whether the connection still works. */
  private subscribe(sentinel: Sentinel): void {
    if (this.isClosed) return
    const onPush = ([, , message]: readonly Reply[]): void => {
      if (masterNamedIn(textOf(message)) !== this.given.name) return
      this.leader = sentinel
      this.onEvent()
    }
    const onClosed = (): void => {
      if (sentinel.subscription === subscription) sentinel.subscription = undefined
    }
    sentinel.subscription ??= new SideConnection(sentinel.endpoint.address, this.tracker, { onPush, onClosed })
    const { subscription } = sentinel
    this.tracker.request(subscription, ['SUBSCRIBE', ...EVENTS], this.tracker.within(TIMEOUT)).catch((error) => {
      if (!isTransient(error)) return
      subscription.close()
      onClosed()
    })
  }

  /** Keeps the given Sentinels and those of a report. Returns whether a new one is among them. */
  private discover({ from, others }: SentinelReport): boolean {
    if (this.isClosed) return false
    const named = others.slice(0, MAX_DISCOVERED)
    const fresh = named.filter((address) => !this.sentinels.has(address))
    if (this.sentinels.size + fresh.length > this.given.sentinels.length + MAX_DISCOVERED) {
      for (const [address, sentinel] of this.sentinels) {
        if (sentinel !== from && !sentinel.isGiven && !named.includes(address)) this.remove(address)
      }
    }
    for (const address of fresh) this.add(address, announcedAddress(address, this.given.sentinels[0]!), false)
    return fresh.length > 0
  }

  private add(name: string, address: NodeAddress, isGiven: boolean): void {
    this.sentinels.set(name, { endpoint: new Endpoint(address, this.tracker), isGiven })
  }

  private remove(address: string): void {
    const sentinel = this.sentinels.get(address)!
    this.sentinels.delete(address)
    sentinel.endpoint.close()
    sentinel.subscription?.close()
  }

  private unreachableError(errors: readonly CacheError[]): CacheError {
    const cause = errors.find((error) => !isTransient(error)) ?? errors[0]
    if (cause instanceof CacheConfigError) return cause
    const isRefused = cause?.code === 'NOAUTH' || cause?.code === 'WRONGPASS'
    const way = isRefused ? '; those of Sentinels are `sentinelUsername` and `sentinelPassword`' : ''
    const text = `no Sentinel of ${this.given.name} can be asked for its master: ${cause?.message}${way}`
    return new CacheConnectionError(text, { node: cause?.node, cause, code: cause?.code })
  }
}

/** Asks a Sentinel for the addresses of a master's replicas that are not down. */
export async function readReplicas(
  request: (command: Command, options: SendOptions) => Promise<Reply>,
  name: string,
  options: SendOptions,
): Promise<string[]> {
  return instancesIn(await request(['SENTINEL', 'REPLICAS', name], options))
}

function isSameServer(a: SentinelReport, b: SentinelReport): boolean {
  return a.address === b.address || (a.runId !== undefined && a.runId === b.runId)
}

/** The addresses in a list of replicas or Sentinels, without those that are down. */
function instancesIn(reply: Reply): string[] {
  return (Array.isArray(reply) ? reply : [])
    .map(fieldsOf)
    .filter((fields) => !fields.get('flags')?.includes('s_down') && isPort(Number(fields.get('port'))))
    .map((fields) => `${fields.get('ip')}:${fields.get('port')}`)
}

/** Events read `master <name> …`, `slave … @ <name> …`, or `<name> <old ip> <old port> <new ip> <new port>`. */
function masterNamedIn(message: string): string | undefined {
  const words = message.split(' ')
  if (words.includes('@')) return words[words.indexOf('@') + 1]
  return words.length === 5 ? words[0] : words[1]
}

function unknownMasterError(node: string, name: string): CacheConfigError {
  const text = `the Sentinel ${node} knows no master '${name}': write the name from its \`sentinel monitor\` line`
  return new CacheConfigError(text, { node, code: 'UNKNOWN_MASTER' })
}
