/**
 * Starts multi-server topologies, in memory and on loopback: a Redis Cluster, or a master and replica monitored by
 * Sentinels. A topology that's started within a test is stopped after that test. If a hook starts one, a hook must call
 * `stop`.
 */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { SLOT_COUNT } from '../../../packages/distributed/src/redis/format/slot.js'
import {
  fieldsOf,
  type Reply,
  ReplyError,
  textOf,
} from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type { Certificate } from '../../../packages/distributed/test-support/secure-server.js'
import { RespClient } from '../clients/resp-client.js'
import { freePort, IN_MEMORY, type RedisServer, startRedisServer, temporaryFolder } from './redis-server.js'

const PATIENCE_MS = 30_000
const HOST = '127.0.0.1'
/** Makes a replica's sync start immediately, instead of after five seconds. */
const SYNC_AT_ONCE = ['--repl-diskless-sync-delay', '0']

export interface Topology {
  readonly servers: readonly RedisServer[]
  /** What a user passes as `nodes`. */
  readonly url: string
  stop(): Promise<void>
}

export interface ClusterOptions {
  /** @defaultValue 3 */
  readonly masters?: number
  /** Whether each master has a replica. @defaultValue true */
  readonly replicas?: boolean
  /** Further settings of all servers. */
  readonly args?: readonly string[]
  /** Enables TLS between the servers and on the ports that they announce. `url` then uses `localhost`. */
  readonly certificate?: Certificate
}

/** A slot on its way from one master to another. */
export interface Migration {
  /** Moves the given keys, or all of the slot's keys by default. */
  moveKeys(keys?: readonly string[]): Promise<void>
  /** Moves the remaining keys, and hands the slot over. */
  finish(): Promise<void>
}

export interface ClusterTopology extends Topology {
  /** The initial roles: `replicas[i]` replicates `masters[i]`, and the masters own equal slot ranges, in order. */
  readonly masters: readonly RedisServer[]
  readonly replicas: readonly RedisServer[]
  /** Returns a slot's current master, according to a running server. */
  ownerOf(slot: number): Promise<RedisServer>
  beginMigration(slot: number, to: RedisServer): Promise<Migration>
  moveSlot(slot: number, to: RedisServer): Promise<void>
  /** Starts a master without slots. */
  addMaster(): Promise<RedisServer>
  /** A planned failover. Resolves when the replica is a master. */
  promote(replica: RedisServer): Promise<void>
}

/** Sends one command over a connection of its own. @throws Error for an error reply */
export async function command({ port }: { readonly port: number }, ...words: (string | number)[]): Promise<Reply> {
  const client = await RespClient.open(port)
  const reply = await client.send(...words.map(String)).finally(() => client.close())
  if (reply instanceof ReplyError) throw new Error(`${words.slice(0, 2).join(' ')}: ${reply.message}`)
  return reply
}

/** Starts three masters with one replica each by default. If one shard is down, the others keep serving. */
export async function startRedisCluster(options: ClusterOptions = {}): Promise<ClusterTopology> {
  const { masters: count = 3, replicas: hasReplicas = true } = options
  const folder = temporaryFolder()
  const members = await Promise.all(
    Array.from({ length: hasReplicas ? 2 * count : count }, () => startMember(folder, options)),
  )
  const [masters, replicas] = [members.slice(0, count), members.slice(count)]
  for (const [i, master] of masters.entries()) {
    const [from, to] = [Math.floor((i * SLOT_COUNT) / count), Math.floor(((i + 1) * SLOT_COUNT) / count)]
    await command(master, 'CLUSTER', 'ADDSLOTSRANGE', from, to - 1)
    // Give each master a distinct epoch, so that they don't have to resolve epoch collisions first.
    await command(master, 'CLUSTER', 'SET-CONFIG-EPOCH', i + 1)
  }
  await introduce(members)
  for (const [i, replica] of replicas.entries()) await command(replica, 'CLUSTER', 'REPLICATE', masters[i]!.id)
  await Promise.all(replicas.map(untilSynced))
  await untilAll(members, ['CLUSTER', 'NODES'], (text) => text.split(/[ ,]slave /).length === replicas.length + 1)
  await untilAll(members, ['CLUSTER', 'INFO'], (text) => text.includes('cluster_state:ok'))
  // Without full coverage, the state is also ok while a server does not know all slots yet.
  await untilAll(members, ['CLUSTER', 'INFO'], (text) => text.includes(`cluster_slots_ok:${SLOT_COUNT}`))

  const living = (): Member[] =>
    members.filter(({ process }) => process.signalCode === null && process.exitCode === null)
  const ownerBy = async (asked: Member, slot: number): Promise<Member> => {
    const ranges = (await command(asked, 'CLUSTER', 'SLOTS')) as [number, number, Reply[]][]
    const [, , master] = ranges.find(([first, last]) => first <= slot && slot <= last)!
    return members.find(({ id }) => id === textOf(master[2]))!
  }
  const ownerOf = async (slot: number): Promise<Member> => {
    let owner = living()[0]!
    // Gossip from before a migration can mislead the others for a moment.
    await until(async () => {
      const asked = living().includes(owner) ? owner : living()[0]!
      const named = await ownerBy(asked, slot)
      owner = living().includes(named) && named !== asked ? await ownerBy(named, slot) : named
      return owner === named
    })
    return owner
  }
  const beginMigration = async (slot: number, to: RedisServer): Promise<Migration> =>
    migrate(slot, await ownerOf(slot), to as Member, living)
  return {
    servers: members,
    masters,
    replicas,
    url: options.certificate
      ? `rediss://localhost:${masters[0]!.announcedPort}`
      : `redis://${HOST}:${masters[0]!.port}`,
    ownerOf,
    beginMigration,
    moveSlot: async (slot, to) => (await beginMigration(slot, to)).finish(),
    addMaster: async () => {
      const added = await startMember(folder, options)
      members.push(added)
      await introduce(living())
      await untilAll([added], ['CLUSTER', 'INFO'], (text) => text.includes('cluster_state:ok'))
      await untilAll([added], ['CLUSTER', 'INFO'], (text) => text.includes(`cluster_slots_assigned:${SLOT_COUNT}`))
      return added
    },
    promote: async (replica) => {
      await untilSynced(replica)
      await command(replica, 'CLUSTER', 'FAILOVER')
      await untilAll([replica], ['INFO', 'replication'], (text) => text.includes('role:master'))
    },
    stop: () => stopAll(members, folder),
  }
}

/** One master with all slots: like a managed endpoint that enforces slots. */
export function startOneShardCluster(options: ClusterOptions = {}): Promise<ClusterTopology> {
  return startRedisCluster({ masters: 1, replicas: false, ...options })
}

interface Member extends RedisServer {
  readonly id: string
  readonly bus: number
  readonly announcedPort: number
}

async function startMember(folder: string, { args = [], certificate }: ClusterOptions): Promise<Member> {
  const [bus, tlsPort, port] = await Promise.all([freePort(), freePort(), freePort()])
  const server = await startRedisServer({
    port,
    args: [
      ...IN_MEMORY,
      ...SYNC_AT_ONCE,
      // A replica receives its initial sync as a file, even with persistence turned off.
      ...['--dir', folder, '--dbfilename', `${bus}.rdb`],
      ...['--cluster-enabled', 'yes', '--cluster-config-file', `${bus}.conf`, '--cluster-port', String(bus)],
      ...['--cluster-node-timeout', '2000', '--cluster-require-full-coverage', 'no'],
      // Keeps a master from becoming a replica when it gives away its last slot.
      ...['--cluster-allow-replica-migration', 'no'],
      ...(certificate ? [...tlsArguments(folder, certificate, tlsPort), '--tls-cluster', 'yes'] : []),
      ...args,
    ],
  })
  const id = textOf(await command(server, 'CLUSTER', 'MYID'))
  return { ...server, id, bus, announcedPort: certificate ? tlsPort : port }
}

function tlsArguments(folder: string, { cert, private: key }: Certificate, port: number): string[] {
  const file = join(folder, `${port}.pem`)
  writeFileSync(file, `${cert}\n${key}`)
  return [
    ...['--tls-port', String(port), '--tls-auth-clients', 'no', '--tls-replication', 'yes'],
    ...['--tls-cert-file', file, '--tls-key-file', file, '--tls-ca-cert-file', file],
  ]
}

/** Introduces the members to each other, and resolves once every member knows all the others. */
async function introduce(members: readonly Member[]): Promise<void> {
  let metAt = 0
  await until(async () => {
    const views = await Promise.all(members.map(async (member) => textOf(await command(member, 'CLUSTER', 'NODES'))))
    const strangers = members.flatMap((one, i) =>
      members.filter(({ id }) => !views[i]!.includes(id)).map((other) => [one, other]),
    )
    // Repeat MEET periodically, because a handshake can time out on a busy machine.
    if (Date.now() - metAt > 3000) {
      for (const [one, other] of strangers)
        await command(one!, 'CLUSTER', 'MEET', HOST, other!.announcedPort, other!.bus)
      metAt = Date.now()
    }
    return strangers.length === 0
  })
}

/** The steps of `redis-cli --cluster reshard`. */
async function migrate(slot: number, from: Member, to: Member, living: () => readonly Member[]): Promise<Migration> {
  await command(to, 'CLUSTER', 'SETSLOT', slot, 'IMPORTING', from.id)
  await command(from, 'CLUSTER', 'SETSLOT', slot, 'MIGRATING', to.id)
  const moveKeys = async (given?: readonly string[]): Promise<void> => {
    const keys = given ?? ((await command(from, 'CLUSTER', 'GETKEYSINSLOT', slot, 1e6)) as Reply[]).map(textOf)
    if (keys.length > 0) await command(from, 'MIGRATE', HOST, to.announcedPort, '', 0, 10_000, 'KEYS', ...keys)
  }
  const finish = async (): Promise<void> => {
    await moveKeys()
    // The target takes the next epoch that it knows of. If that is not above the source's, both end up disowning the slot.
    await until(async () => (await epochOf(to, 'current')) >= (await epochOf(from, 'my')))
    for (const member of new Set([to, from, ...living()])) {
      // Replicas reject this command, and learn the new owner from their masters.
      await command(member, 'CLUSTER', 'SETSLOT', slot, 'NODE', to.id).catch((error) => {
        if (member === to || member === from) throw error
      })
    }
  }
  return { moveKeys, finish }
}

async function epochOf(member: Member, kind: 'my' | 'current'): Promise<number> {
  return Number(new RegExp(`cluster_${kind}_epoch:(\\d+)`).exec(textOf(await command(member, 'CLUSTER', 'INFO')))![1])
}

export interface SentinelTopology extends Topology {
  readonly name: string
  readonly sentinels: readonly { host: string; port: number }[]
  /** The initial master. `master` and `replica` aren't updated after a failover. */
  readonly master: RedisServer
  readonly replica: RedisServer
  /** Runs a planned failover, led by the last Sentinel. Resolves once all Sentinels report the new master. */
  failover(): Promise<void>
}

export interface SentinelGroupOptions {
  /** The password for the master and the replica. */
  readonly password?: string
  readonly sentinelPassword?: string
}

/** A master, a replica, and three Sentinels that watch over them. */
export async function startSentinels({
  password,
  sentinelPassword,
}: SentinelGroupOptions = {}): Promise<SentinelTopology> {
  const folder = temporaryFolder()
  const name = 'cache'
  const args = [...IN_MEMORY, ...SYNC_AT_ONCE, '--dir', folder]
  const master = await startRedisServer({ args })
  const replica = await startRedisServer({ args: [...args, '--replicaof', HOST, String(master.port)] })
  // Sentinels look for replicas only every ten seconds.
  await untilSynced(replica)
  if (password !== undefined) {
    for (const server of [master, replica])
      await command(server, 'CONFIG', 'SET', 'masterauth', password, 'requirepass', password)
  }
  const sentinels = await Promise.all(
    [0, 1, 2].map((i) => {
      const file = join(folder, `${i}.conf`)
      const lines = [
        `dir ${folder}`,
        `sentinel monitor ${name} ${HOST} ${master.port} 2`,
        `sentinel down-after-milliseconds ${name} 1000`,
        `sentinel failover-timeout ${name} 3000`,
        ...(password === undefined ? [] : [`sentinel auth-pass ${name} "${password}"`]),
        ...(sentinelPassword === undefined ? [] : [`requirepass "${sentinelPassword}"`]),
      ]
      writeFileSync(file, `${lines.join('\n')}\n`)
      return startRedisServer({ args: [file, '--sentinel'] })
    }),
  )
  const ask = async ({ port }: RedisServer, question: string): Promise<Reply> => {
    const client = await RespClient.open(port)
    if (sentinelPassword !== undefined) await client.send('AUTH', sentinelPassword)
    return client.send('SENTINEL', question, name).finally(() => client.close())
  }
  const facts = async (sentinel: RedisServer): Promise<Map<string, string>> => fieldsOf(await ask(sentinel, 'MASTER'))
  const untilEach = (isSo: (facts: Map<string, string>) => boolean): Promise<void> =>
    until(async () => (await Promise.all(sentinels.map(facts))).every(isSo))
  await untilEach((each) => each.get('num-slaves') === '1' && each.get('num-other-sentinels') === '2')

  const servers = [master, replica, ...sentinels]
  const addresses = sentinels.map(({ port }) => ({ host: HOST, port }))
  const login = password === undefined ? '' : `:${encodeURIComponent(password)}@`
  const query = sentinelPassword === undefined ? '' : `?sentinelPassword=${encodeURIComponent(sentinelPassword)}`
  return {
    servers,
    master,
    replica,
    name,
    sentinels: addresses,
    url: `redis+sentinel://${login}${addresses.map(({ host, port }) => `${host}:${port}`)}/${name}${query}`,
    failover: async () => {
      const leader = sentinels.at(-1)!
      const old = (await facts(leader)).get('port')
      // The Sentinel rejects a failover until a replica is able to take over.
      await until(async () => (await ask(leader, 'FAILOVER')) === 'OK')
      await untilEach((each) => each.get('port') !== old)
    },
    stop: () => stopAll(servers, folder),
  }
}

/** Polls until the condition is true, because servers don't report when they're ready. */
export async function until(isSo: () => Promise<boolean>): Promise<void> {
  const deadline = Date.now() + PATIENCE_MS
  while (!(await isSo())) {
    if (Date.now() > deadline) throw new Error('the servers have not found each other')
    await pause(50)
  }
}

function untilAll(
  servers: readonly RedisServer[],
  words: readonly string[],
  isSo: (reply: string) => boolean,
): Promise<void> {
  return until(async () =>
    (await Promise.all(servers.map((server) => command(server, ...words)))).map(textOf).every(isSo),
  )
}

function untilSynced(replica: RedisServer): Promise<void> {
  return untilAll([replica], ['INFO', 'replication'], (text) => text.includes('master_link_status:up'))
}

async function stopAll(servers: readonly RedisServer[], folder: string): Promise<void> {
  await Promise.all(servers.map((server) => server.kill()))
  rmSync(folder, { recursive: true, force: true })
}
