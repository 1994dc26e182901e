/**
 * Queries the Sentinels that monitor one master and subscribes to their events. We use all of them, because only the
 * Sentinel that leads a failover knows about it until the replica is promoted.
 *
 * @see Redis Sentinel client specification
 */
import { CacheConfigError, CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import type { NodeAddress, SentinelAddresses } from '../addresses/node-address.js'
import type { CommandTracker } from '../command-tracker.js'
import { Endpoint } from '../endpoint.js'
import { isTransient, topologyChangedError, unexpectedReplyError } from '../errors.js'
import { type Command, fieldsOf, type Reply, textOf } from '../protocol/reply.js'
import { SideConnection } from '../side-connection.js'
import type { SendOptions } from '../transport.js'
import { announcedAddress, isPort } from './announced-address.js'

/** The master's address and failover state, as reported by the Sentinels. */
export interface MasterLocation {
  /** The address of the master, as `host:port`. */
  readonly address: string
  /**
   * The server's own id, which does not depend on its address. The id is `undefined` until a Sentinel has talked to the
   * server.
   */
  readonly runId: string | undefined
  /** The configuration epoch, which grows with each failover. */
  readonly epoch: number
  /** Whether a replica is about to replace the master. Anything written to the master from then on is lost. */
  readonly isBeingReplaced: boolean
  /**
   * Whether every Sentinel in the group responded and reported this server as the master. At least half of the
   * previously known group must also have responded, because a Sentinel that restarts from an old configuration file
   * has no peers and would be unanimous on its own.
   */
  readonly isUnanimous: boolean
}

interface Sentinel {
  readonly endpoint: Endpoint
  /** Whether this Sentinel was configured by the user rather than discovered. */
  readonly isGiven: boolean
  subscription?: SideConnection | undefined
}

interface SentinelReport extends Omit<MasterLocation, 'isUnanimous'> {
  readonly from: Sentinel
  /** The addresses of the other Sentinels that are up. */
  readonly others: readonly string[]
  /** The ids of the other Sentinels, up or down. */
  readonly otherIds: readonly string[]
  /** How many Sentinels there are, according to the reporting Sentinel. */
  readonly groupSize: number
}

/**
 * The Sentinel failover events to subscribe to. `+failover-state-select-slave` arrives about 150 ms before the replica
 * is promoted, which gives us time to stop writing to the old master.
 */
const EVENTS = [
  '+failover-state-select-slave',
  '+promoted-slave',
  '+switch-master',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
]
/** The values of Sentinel's `failover-state` field while a replica is being selected and promoted. */
const REPLACING = new Set(['select_slave', 'send_slaveof_noone', 'wait_promotion'])
const TIMEOUT = 1000
/**
 * How long to wait for the remaining Sentinels, in ms, after one has responded with a configuration at least as recent
 * as ours.
 */
const GRACE = 100
/** Caps the number of discovered Sentinels, because Sentinels keep listing peers that have left the group. */
const MAX_DISCOVERED = 16

export class SentinelGroup {
  /** The configured and discovered Sentinels, by address. */
  private readonly sentinels = new Map<string, Sentinel>()
  /** The Sentinel that most recently reported a failover. Master lookups always wait for its response. */
  private leader: Sentinel | undefined
  /**
   * The last known master address and Sentinel IDs. `isStranger` uses them to reject Sentinels from an unrelated
   * deployment.
   */
  private known: { readonly master: string; readonly ids: ReadonlySet<string> } | undefined
  /** The number of Sentinels, according to the last report with an up-to-date epoch. */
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
   * Asks all Sentinels for the master's address and returns the most up-to-date answer. Also resubscribes to their
   * failover events.
   *
   * @param knownEpoch - The caller's configuration epoch, which increases with each failover. If a Sentinel reports an
   *   older one, we keep waiting for the others.
   * @throws CacheError if no Sentinel responds, or none knows the master's name
   */
  async locate(knownEpoch: number): Promise<MasterLocation> {
    const newest = await this.askAll(knownEpoch)
    // Ask again if we discovered a new Sentinel, because it may be leading a failover.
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
    // Send SENTINEL MASTER, which returns the configuration epoch, before asking for the address. In the opposite
    // order, a failover in between would pair the old master's address with the new epoch.
    const [state, master, others] = await Promise.all([
      ask('MASTER').catch(() => null),
      ask('GET-MASTER-ADDR-BY-NAME'),
      ask('SENTINELS').catch(() => null),
    ])
    if (master === null) throw unknownMasterError(from.endpoint.name, name)
    const [host, port] = Array.isArray(master) ? master.map(textOf) : []
    if (!isPort(Number(port))) throw unexpectedReplyError(from.endpoint.name)
    const fields = fieldsOf(state)
    const address = `${host}:${port}`
    const report: SentinelReport = {
      address,
      // During a failover, SENTINEL MASTER can still describe the old master after the address has changed. Only use
      // its run ID if the addresses match.
      runId: (address === `${fields.get('ip')}:${fields.get('port')}` && fields.get('runid')) || undefined,
      epoch: Number(fields.get('config-epoch')) || 0,
      isBeingReplaced: REPLACING.has(fields.get('failover-state') ?? ''),
      from,
      others: instancesIn(others),
      otherIds: (Array.isArray(others) ? others : []).map((other) => fieldsOf(other).get('runid') ?? ''),
      groupSize: Array.isArray(others) ? others.length + 1 : this.sentinels.size,
    }
    if (this.isStranger(report))
      throw topologyChangedError(from.endpoint.name, `monitors a different master called ${name}`)
    this.subscribe(from)
    return report
  }

  /**
   * Whether a report comes from an unrelated Sentinel. The address of a former Sentinel may pass to one that monitors
   * another master of the same name. So a discovered Sentinel is trusted only while it reports the known master or
   * lists a known Sentinel.
   */
  private isStranger({ from, address, otherIds }: SentinelReport): boolean {
    const { known } = this
    if (from.isGiven || known === undefined) return false
    return address !== known.master && !otherIds.some((id) => known.ids.has(id))
  }

  /**
   * Records the master and the ids of up to 32 Sentinels. Earlier ids are kept, because a Sentinel does not list itself
   * and the others may be down.
   */
  private remember(master: string, reports: readonly SentinelReport[]): void {
    const ids = new Set([...reports.flatMap(({ otherIds }) => otherIds), ...(this.known?.ids ?? [])])
    this.known = { master, ids: new Set([...ids].slice(0, 2 * MAX_DISCOVERED)) }
  }

  /**
   * Subscribes to a Sentinel's failover events. Subscribing again is harmless, and shows whether the connection still
   * works.
   */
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

  /**
   * Adds the Sentinels that a report lists, and drops unlisted discovered ones if there would be more than 16. Returns
   * whether a Sentinel was added.
   */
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
    const way = isRefused ? '; set the Sentinel credentials with `sentinelUsername` and `sentinelPassword`' : ''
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

/** Returns the addresses in a list of replicas or Sentinels, without the servers that are down. */
function instancesIn(reply: Reply): string[] {
  return (Array.isArray(reply) ? reply : [])
    .map(fieldsOf)
    .filter((fields) => !fields.get('flags')?.includes('s_down') && isPort(Number(fields.get('port'))))
    .map((fields) => `${fields.get('ip')}:${fields.get('port')}`)
}

/**
 * Extracts the master's name from a Sentinel event. The formats are `master <name> …`, `slave … @ <name> …`, and
 * `<name> <old ip> <old port> <new ip> <new port>`.
 */
function masterNamedIn(message: string): string | undefined {
  const words = message.split(' ')
  if (words.includes('@')) return words[words.indexOf('@') + 1]
  return words.length === 5 ? words[0] : words[1]
}

function unknownMasterError(node: string, name: string): CacheConfigError {
  const text = `the Sentinel ${node} does not monitor a master named '${name}': use the name from its \`sentinel monitor\` line`
  return new CacheConfigError(text, { node, code: 'UNKNOWN_MASTER' })
}
