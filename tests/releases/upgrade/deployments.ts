/** Real servers, on which an old release stores data for the current one to migrate. */
import { DistributedCache } from '@mtaio/distributed'
import { Cluster, Redis } from 'ioredis'
import { afterAll, beforeAll, type TestContext } from 'vitest'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startRedisCluster } from '#kit/servers/redis-topologies.js'
import { oldBuild } from '../old-build.js'

export type Kind = 'one server' | 'replicas' | 'a Redis Cluster'

type Release = '0.1' | '0.2' | '1.19.4'

export interface Deployment {
  kind: Kind
  /** The `nodes` option for current clients. */
  nodes: string[]
  /** A plain client for each node. */
  raw: (Redis | Cluster)[]
  /** One for each server that holds keys. */
  servers: Redis[]
  isCluster: boolean
}

const HOST = '127.0.0.1'
const plain = (port: number) => new Redis({ host: HOST, port, enableReadyCheck: false })
let names = 0

/** Starts servers for the tests of a file, which share them under different names. Call it outside of concurrent groups. */
export function deploy(kind: Kind): Deployment {
  const deployment: Deployment = { kind, nodes: [], raw: [], servers: [], isCluster: kind === 'a Redis Cluster' }
  let running: { stop(): Promise<void> }[] = []
  beforeAll(async () => {
    if (!requireRedis()) return
    await Promise.all((['0.1', '0.2', '1.19.4'] as const).map(oldBuild))
    if (deployment.isCluster) {
      const cluster = await startRedisCluster({ replicas: false })
      const ports = cluster.masters.map(({ port }) => port)
      running = [cluster]
      deployment.nodes = [`${HOST}:${ports[0]}`]
      deployment.raw = [new Cluster([{ host: HOST, port: ports[0] }])]
      deployment.servers = ports.map(plain)
      return
    }
    const started = await Promise.all(Array.from({ length: kind === 'one server' ? 1 : 3 }, () => startRedisServer()))
    running = started
    deployment.nodes = started.map(({ port }) => `${HOST}:${port}`)
    deployment.raw = deployment.servers = started.map(({ port }) => plain(port))
  })
  afterAll(async () => {
    for (const client of [...deployment.raw, ...deployment.servers]) client.disconnect()
    await Promise.all(running.map((each) => each.stop()))
  })
  return deployment
}

/** A cache of one test. Its clients are closed with the test. */
export class Site {
  readonly root = `app${names++}x`

  constructor(
    readonly deployment: Deployment,
    private readonly context: Pick<TestContext, 'onTestFinished'>,
    private readonly options: object = {},
  ) {}

  today(options: object = {}): DistributedCache {
    const cache = new DistributedCache({ nodes: this.deployment.nodes, ...this.#common(options) })
    this.context.onTestFinished(() => cache.close())
    return cache
  }

  /** A client of an earlier release. */
  async old(options: object = {}, release: Release = '0.2'): Promise<any> {
    const { distributed } = await oldBuild(release)
    const { nodes, raw, isCluster } = this.deployment
    const cache = new distributed.DistributedCache({
      nodes: isCluster && release !== '1.19.4' ? raw : nodes,
      ...this.#common(options),
    })
    this.context.onTestFinished(() => cache[Symbol.asyncDispose]())
    return cache
  }

  /** Runs `use` with an old client, then leaves the servers as they would be minutes after that client closed. */
  async longAgo(use: (old: any) => Promise<unknown>, options: object = {}, release: Release = '0.2'): Promise<void> {
    const old = await this.old(options, release)
    await use(old)
    // The old client's check-in with the servers takes two round trips.
    for (let i = 0; i < 2; i++) await old.get('absent')
    await old[Symbol.asyncDispose]()
    await this.drop('//nodes', '//latest')
  }

  /**
   * Deletes keys on all servers, as eviction and expiry do.
   * @param suffixes - the part of each key after the cache's name
   */
  async drop(...suffixes: string[]): Promise<void> {
    for (const client of this.deployment.raw) for (const suffix of suffixes) await client.del(this.root + suffix)
  }

  /** Makes 1.x clients write format 1, as they did after meeting old data, and sometimes by mistake. */
  async setMixed(): Promise<void> {
    for (const client of this.deployment.raw) await client.set(`${this.root}#//format`, `mixed ${Date.now() + 1000}`)
  }

  async state(): Promise<string | undefined> {
    return (await this.deployment.raw[0].get(`${this.root}#//format`))?.split(' ')[0]
  }

  async keys(): Promise<string[]> {
    // KEYS would stall a server with a million keys for so long that clients would consider it down.
    const keys = new Set<string>()
    for (const server of this.deployment.servers) {
      for await (const page of server.scanStream({ match: `*${this.root}*`, count: 5000 })) {
        for (const key of page) keys.add(key)
      }
    }
    return [...keys].sort()
  }

  /** Returns the keys in format 1 or 0, except for the old clients' short-lived keys. */
  async oldKeys(): Promise<string[]> {
    const found = new Set<string>()
    for (const key of await this.keys()) {
      if (/lease:|\+\w{28}:|!txn:|#\/\/|\/\/commit/.test(key)) continue
      for (const client of this.deployment.raw) {
        const value = await client.getBuffer(key).catch(() => null)
        if (value !== null && (value[0] === 1 || !key.startsWith(this.root))) found.add(key)
      }
    }
    return [...found]
  }

  #common(options: object): object {
    return { namespace: this.root, operationTimeout: 30, defaultTtl: '1h', ...this.options, ...options }
  }
}
