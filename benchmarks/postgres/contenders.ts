/** Applications that cache one row, each in the way that its library documents. */
import { execFileSync } from 'node:child_process'
import { type Cache, TTLCache } from '@mtaio/core'
import { DistributedCache } from '@mtaio/distributed'
import type { PostgresServer } from '../test-support.js'
import { countOf, follow, openPool, PEERS, requirePeer } from './database.js'

export interface Servers {
  readonly postgres: PostgresServer
  readonly redisPort: number
}

export interface Application {
  /** Reads the row through the cache. */
  read(): Promise<number>
  /**
   * Writes the row in a transaction, awaits `beforeCommit`, and then runs any invalidation that the library requires.
   */
  write(count: number, beforeCommit: () => Promise<void>): Promise<void>
  /** Waits until all earlier commits have invalidated their entries. Omitted if the library doesn't support this. */
  sync?(): Promise<void>
  close(): Promise<void>
}

export const HOT_ROW = 1
const TTL_SECONDS = 3600

export const CONTENDERS: Readonly<Record<string, (servers: Servers) => Promise<Application>>> = {
  'mtaio in memory': ({ postgres }) => mtaio(postgres, new TTLCache()),
  'mtaio on Redis': ({ postgres, redisPort }) => mtaio(postgres, onRedis(redisPort, false)),
  'mtaio with a near cache': ({ postgres, redisPort }) => mtaio(postgres, onRedis(redisPort, true)),
  'TypeORM, invalidated manually after commit': typeOrm,
  'prisma-extension-redis, `invalidateOnWrite`': prismaExtension,
}

function onRedis(port: number, nearCache: boolean): Cache {
  return new DistributedCache({ nodes: [`127.0.0.1:${port}`], nearCache })
}

async function mtaio(postgres: PostgresServer, cache: Cache): Promise<Application> {
  const [pool, writer] = [openPool(postgres), openPool(postgres, 1)]
  const db = await follow(cache, pool)
  const options = { ttl: TTL_SECONDS, tags: db.rows('counters', { id: HOT_ROW }) }
  return {
    read: () => cache.getOrSet('count', () => countOf(pool, HOT_ROW), options),
    async write(count, beforeCommit) {
      await writer.query('begin')
      await writer.query('update counters set count = $1 where id = $2', [count, HOT_ROW])
      await beforeCommit()
      await writer.query('commit')
    },
    sync: db.sync,
    async close() {
      await db.close()
      await Promise.all([cache.close(), pool.end(), writer.end()])
    },
  }
}

async function typeOrm({ postgres, redisPort }: Servers): Promise<Application> {
  type Manager = { update(entity: unknown, id: number, changes: object): Promise<unknown> }
  const { DataSource, EntitySchema } = requirePeer('typeorm')
  const columns = { id: { type: Number, primary: true }, count: { type: Number } }
  const Counter = new EntitySchema({ name: 'Counter', tableName: 'counters', columns })
  const cache = { type: 'ioredis', options: { host: '127.0.0.1', port: redisPort } }
  const source = await new DataSource({
    type: 'postgres',
    url: postgres.url(),
    entities: [Counter],
    cache,
  }).initialize()
  const query = { where: { id: HOT_ROW }, cache: { id: 'count', milliseconds: TTL_SECONDS * 1000 } }
  return {
    read: async () => (await source.manager.find(Counter, query))[0].count,
    async write(count, beforeCommit) {
      await source.transaction((manager: Manager) => manager.update(Counter, HOT_ROW, { count }).then(beforeCommit))
      await source.queryResultCache.remove(['count'])
    },
    close: () => source.destroy(),
  }
}

async function prismaExtension({ postgres, redisPort }: Servers): Promise<Application> {
  type Transaction = { counter: { update(query: object): Promise<unknown> } }
  // `prisma generate` doesn't use the schema engine, so a placeholder path keeps Prisma from downloading it.
  const env = { ...process.env, CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: process.execPath }
  execFileSync(process.execPath, [requirePeer.resolve('prisma/build/index.js'), 'generate'], { cwd: PEERS, env })
  const { PrismaClient } = requirePeer('@prisma/client')
  const { PrismaPg } = requirePeer('@prisma/adapter-pg')
  const { PrismaExtensionRedis } = requirePeer('prisma-extension-redis')
  const client = new (requirePeer('ioredis').Redis)(redisPort, '127.0.0.1')
  const lifetime = { ttl: TTL_SECONDS, stale: 0 }
  const config = { ...lifetime, type: 'STRING', auto: { ...lifetime, invalidateOnWrite: true } }
  const adapter = new PrismaPg({ connectionString: postgres.url() })
  const prisma = new PrismaClient({ adapter }).$extends(PrismaExtensionRedis({ config, client }))
  const where = { id: HOT_ROW }
  return {
    read: async () => (await prisma.counter.findUnique({ where })).count,
    write: (count, beforeCommit) =>
      prisma.$transaction(({ counter }: Transaction) => counter.update({ where, data: { count } }).then(beforeCommit)),
    async close() {
      await prisma.$disconnect()
      await client.quit()
    },
  }
}
