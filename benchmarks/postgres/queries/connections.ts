/** Opens connections with or without query caching, and counts their round trips to the database. */
import type { Cache } from '@mtaio/core'
import { cachedDriver, type QueryStats } from '@mtaio/core/pg'
import { DistributedCache } from '@mtaio/distributed'
import type Pg from 'pg'
import { requirePeer } from '../database.js'

const pg: typeof Pg = requirePeer('pg')

export interface Connections {
  /** The client class for the pool that serves reads. */
  readonly Client: typeof Pg.Client
  readonly Pool: typeof Pg.Pool
  /** Runs reads that may be cached. */
  cached<T>(work: () => Promise<T>): Promise<T>
  /** The round trips so far. `readers` includes the queries that check a session's state. */
  readonly roundTrips: { readers: number; follower: number }
  getStats?(): QueryStats
  close(): Promise<void>
}

export function plainConnections(): Connections {
  const roundTrips = { readers: 0, follower: 0 }
  const Client = counting(pg.Client, () => roundTrips.readers++)
  return { Client, Pool: pg.Pool, cached: (work) => work(), roundTrips, close: async () => {} }
}

/** Uses `cachedDriver`, with the default options. `close` also closes the cache. */
export function scopedConnections(url: string, cache: Cache): Connections & { readonly ReadClient: typeof Pg.Client } {
  const roundTrips = { readers: 0, follower: 0 }
  // The follower's connection is an instance of this exact class, while pooled connections use subclasses.
  const Base: typeof Pg.Client = counting(pg.Client, (client) => {
    if (client.constructor === Base) roundTrips.follower++
    else roundTrips.readers++
  })
  const { driver, cached, ReadClient, getStats, close } = cachedDriver(
    { ...pg, Client: Base },
    { connectionString: url, cache },
  )
  return {
    Client: driver.Client,
    ReadClient,
    Pool: driver.Pool,
    cached,
    roundTrips,
    getStats,
    async close() {
      await close()
      await cache.close()
    },
  }
}

/** Like `scopedConnections`, but uses `ReadClient`, which needs no scope. */
export function readOnlyConnections(url: string, cache: Cache): Connections {
  const scoped = scopedConnections(url, cache)
  return { ...scoped, Client: scoped.ReadClient, cached: (work) => work() }
}

/** Opens a pool that never closes idle connections, because their server processes' CPU time is read at the end. */
export function openPool(url: string, { Client, Pool }: Pick<Connections, 'Client' | 'Pool'> = pg, max = 1): Pg.Pool {
  return new Pool({ connectionString: url, Client, max, idleTimeoutMillis: 0 })
}

export function onRedis(port: number, nearCache: boolean): Cache {
  return new DistributedCache({ nodes: [`127.0.0.1:${port}`], nearCache })
}

/** The server ends each round trip with ReadyForQuery, so no query escapes this count, whoever sends it. */
function counting(Client: typeof Pg.Client, onRoundTrip: (client: Pg.Client) => void): typeof Pg.Client {
  return class extends Client {
    constructor(config?: string | Pg.ClientConfig) {
      super(config)
      // Skip the first ReadyForQuery message, which only completes the login.
      this.connection.once('readyForQuery', () => this.connection.on('readyForQuery', () => onRoundTrip(this)))
    }
  }
}
