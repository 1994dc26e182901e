/**
 * A cache on Redis, opened by a command. The command does not know the application's `replicationFactor`, and may spell the hosts
 * in another way, which places keys elsewhere. So here every node counts as a replica of every key.
 */

import { randomInt } from 'node:crypto'
import { systemClock } from '@mtaio/core/engine'
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import type { Client } from '../../front/client.js'
import { assemble } from '../../redis/cache/assemble.js'
import { checkDistributedOptions } from '../../redis/cache/options.js'
import { KeySpace, nodeListKeyOf, parseKey } from '../../redis/format/keys.js'
import type { KeySpaceFormat } from '../../redis/legacy/key-space-format.js'
import type { ReplicaSet } from '../../redis/replicas/replica-set.js'
import { scanServer } from '../../redis/replicas/walk.js'
import type { Call } from '../../redis/server/call.js'
import { ClusterClock } from '../../redis/server/cluster-clock.js'
import { MAX_MISSED_WRITES } from '../../redis/server/missed-writes.js'
import type { Replica } from '../../redis/server/replica.js'
import { connect } from '../../redis/transport/connect.js'
import { type Command, textOf } from '../../redis/transport/reply.js'
import type { NetworkTransport } from '../../redis/transport/transport.js'
import type { Connection } from '../connection.js'
import { findNamespaces } from '../survey/namespaces.js'
import type { Servers } from '../survey/sample.js'
import { describeError } from '../terminal.js'
import type { Access, Namespaces, OpenStore, StoredKey } from './open-store.js'

const READS: readonly unknown[] = ['GET', 'MGET', 'GETRANGE', 'SCAN', 'PING', 'TIME', 'INFO']
const SCAN_PAGE = 1000
const OVERFLOW = `it has missed more than ${MAX_MISSED_WRITES} deletions; if it came back meanwhile, all its entries of this cache were discarded`

export class OpenRedis implements OpenStore {
  readonly client: Client
  readonly replicas: ReplicaSet<KeySpaceFormat>
  readonly transport: NetworkTransport
  /** The nodes whose keys a scan has missed. */
  readonly #unscanned = new Map<Replica, CacheError>()
  /** The ids of the nodes that have missed more deletions than are queued. */
  readonly #overflowed = new Set<string | undefined>()

  /** Opens no connection yet. @throws CacheConfigError for an invalid address or option */
  constructor({ options }: Connection, access: Access) {
    const checked = checkDistributedOptions(options)
    const { nodes, namespace } = checked
    const { transport, clock } = connect(nodes, undefined, namespace)
    // Clients would report this one's list of nodes as a misconfiguration.
    const isNodeList = ([name, key]: Command): boolean => name === 'SET' && key === nodeListKeyOf(namespace)
    restrict(transport, (command) => (access === 'read' ? READS.includes(command[0]) : !isNodeList(command)))
    const quorums = { copies: nodes.length, read: nodes.length, write: nodes.length, isStrict: false }
    const time = new ClusterClock(systemClock, Date.now, randomInt(2 ** 32))
    const { root, store } = assemble({ ...checked, quorums }, { transport, clock, time, random: Math.random })
    // What matters of the other errors is found by `findGaps`.
    root.state.reporter.events.on('error', (error) => {
      if (error instanceof CacheConnectionError && error.code === 'QUEUE_FULL') this.#overflowed.add(error.node)
    })
    this.client = root.state.entries.client
    this.replicas = store.replicas
    this.transport = transport
  }

  /** The nodes that answer. */
  get servers(): Servers {
    const { clock, operationTimeout } = this.replicas.deps
    const nodes = this.replicas.all.filter(({ isUp }) => isUp).map(({ id }) => id)
    return { transport: this.transport, clock, nodes, timeout: operationTimeout }
  }

  /** @throws CacheConnectionError if no node can be walked */
  async *scan(names: readonly string[]): AsyncGenerator<readonly StoredKey[]> {
    const { replicas } = this
    const { root } = replicas.deps
    const pattern = new KeySpace(root, names).patternBelow
    for (const replica of replicas.all) {
      const callOf = (): Call => ({ ...replicas.call(), ...(replicas.all.length > 1 && { maxWaitWhileDown: 0 }) })
      try {
        for await (const keys of scanServer(replicas, replica, pattern, callOf, SCAN_PAGE)) {
          const entries = keys.flatMap((key) => parseKey(root, key) ?? []).filter(({ kind }) => kind === 'entry')
          yield entries.map(({ path, name }) => ({ names: path === '' ? [] : path.split('/'), key: name }))
        }
      } catch (error) {
        this.#unscanned.set(replica, error as CacheError)
        if (this.#unscanned.size === replicas.all.length) throw error
      }
    }
  }

  async findNamespaces(): Promise<Namespaces> {
    const { namespaces, keys, isComplete } = await findNamespaces(this.servers)
    return { paths: namespaces, isComplete, has: (path, key) => keys.has(`${path}:${key}`) }
  }

  async findGaps(): Promise<string[]> {
    const replicas = this.replicas.all
    const [used, ...failures] = await Promise.all([
      this.nodesOfApplication(),
      ...replicas.map((replica) => this.#failureOf(replica)),
    ])
    const gaps = failures.flatMap((error, i) =>
      error ? `${replicas[i]!.id} was left out: ${describeError(error)}` : [],
    )
    if (used === undefined || used.length <= replicas.length) return gaps
    return [...gaps, `the application uses more nodes than were given: add --nodes ${used.join(',')}`]
  }

  close(): Promise<void> {
    return this.client.close()
  }

  /** The nodes as clients that were active in the last two minutes name them. */
  async nodesOfApplication(): Promise<string[] | undefined> {
    const { replicas } = this
    const command = ['GET', nodeListKeyOf(replicas.deps.root)]
    const up = replicas.all.filter(({ isUp }) => isUp)
    const answers = await Promise.all(up.map((replica) => replica.request(command, replicas.call())))
    const lists = answers.flatMap(({ reply }) => (reply instanceof Uint8Array ? [textOf(reply).split(' ')] : []))
    return lists.sort((a, b) => b.length - a.length)[0]
  }

  async #failureOf(replica: Replica): Promise<Error | undefined> {
    const { replicas } = this
    const { missedWrites } = replica
    if (replicas.all.length === 1) return undefined
    // Such a queue is not sent from here, because it discards all entries of the node.
    if (this.#overflowed.has(replica.id)) return new Error(OVERFLOW)
    if (!replica.isUp && missedWrites.size === 0) return replica.failure
    // A node that is merely slow counts as down, too, so one that has missed a change gets the whole timeout to answer.
    const { error } = await replica.request(['PING'], replicas.call())
    if (error !== undefined) return error
    // The queue ends with this process.
    missedWrites.deliver()
    await replicas.timers.keptAlive(async () => missedWrites.delivery)
    if (missedWrites.size > 0) return missedWrites.failure ?? new Error('it has not received the change')
    return missedWrites.refusal ?? this.#unscanned.get(replica)
  }
}

/** Makes the transport refuse commands as a server refuses them to a user without the right, which every client copes with. */
function restrict(transport: NetworkTransport, isAllowed: (command: Command) => boolean): void {
  const send = transport.send.bind(transport)
  transport.send = (node, command, options, handler) => {
    if (isAllowed(command)) return send(node, command, options, handler)
    const error = new CacheConnectionError(`this command sends no ${textOf(command[0])}`, { node, code: 'NOPERM' })
    queueMicrotask(() => handler.onError(error, false))
  }
}
