/**
 * A NestJS app that keeps responses, rate limits, and service results in mtaio. Changes in PostgreSQL invalidate the
 * service results. Set NODES=host:port,… to share the cache between instances.
 */
import 'reflect-metadata'
import type { Server } from 'node:http'
import { type Cache, memoryLimit, TTLCache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import { NestThrottlerStorage } from '@mtaio/core/rate-limit'
import { withCache } from '@mtaio/decorators'
import { DistributedCache } from '@mtaio/distributed'
import { CacheInterceptor, CacheModule } from '@nestjs/cache-manager'
import {
  Controller,
  Delete,
  Get,
  Inject,
  Injectable,
  Module,
  NotFoundException,
  Param,
  ParseIntPipe,
  UseInterceptors,
} from '@nestjs/common'
import { APP_GUARD, NestFactory } from '@nestjs/core'
import { ThrottlerGuard, ThrottlerModule } from '@nestjs/throttler'
import { Keyv } from 'keyv'
import { closeDatabase, type Database, type Follower, follow, openDatabase } from './database.js'

const { NODES, PORT = '3000' } = process.env
const cache: Cache = NODES
  ? new DistributedCache({ nodes: NODES.split(','), namespace: 'mtaio-nest' })
  : new TTLCache(memoryLimit('100mb'))
cache.on('error', console.error)
// In memory, the rate limit counters get their own cache so that responses can't evict them.
const counts = NODES ? cache : new TTLCache({ maxSize: 100_000 })

// Keyv's JSON would turn entities into plain objects, whose @Exclude() fields Nest then sends.
const responses = new Keyv({ store: new KeyvStore(cache), serialization: false })
responses.on('error', console.error)

interface User {
  id: number
  name: string
  readAt: Date
}

@Injectable()
class UserService {
  constructor(
    @Inject('CACHE') private readonly cache: Cache,
    @Inject('DATABASE') private readonly database: Database,
    @Inject('FOLLOWER') private readonly follower: Follower,
  ) {}

  @withCache((self: UserService) => self.cache, {
    namespace: 'UserService.find',
    keyThis: null,
    ttl: '1h',
    timeout: '10s',
    tags(id) {
      return this.follower.rows('mtaio_nest.users', { id })
    },
  })
  async find(id: number): Promise<User | null> {
    const text = 'select id, name, now() as "readAt" from mtaio_nest.users where id = $1::bigint'
    return (await this.database.query<User>(text, [id])).rows[0] ?? null
  }

  async remove(id: number): Promise<void> {
    await this.database.query('delete from mtaio_nest.users where id = $1::bigint', [id])
    // The row is gone even if the cache is down, so the request must not fail. A later poll then invalidates the entry.
    await this.follower.sync().catch(console.error)
  }
}

@Controller()
class UserController {
  constructor(private readonly users: UserService) {}

  @Get('users/:id')
  async find(@Param('id', ParseIntPipe) id: number): Promise<User> {
    const user = Number.isSafeInteger(id) ? await this.users.find(id) : null
    if (user === null) throw new NotFoundException()
    return user
  }

  @Delete('users/:id')
  async remove(@Param('id', ParseIntPipe) id: number): Promise<string> {
    if (Number.isSafeInteger(id)) await this.users.remove(id)
    return `removed ${id}\n`
  }

  /** Every visitor gets the same response for a minute, so use `CacheInterceptor` only on public routes. */
  @Get('time')
  @UseInterceptors(CacheInterceptor)
  time() {
    return `${new Date().toISOString()}\n`
  }
}

@Module({
  imports: [
    CacheModule.register({ stores: [responses], ttl: 60_000 }),
    ThrottlerModule.forRoot({
      throttlers: [{ ttl: 60_000, limit: 100 }],
      storage: new NestThrottlerStorage(counts),
    }),
  ],
  controllers: [UserController],
  providers: [
    UserService,
    { provide: 'CACHE', useValue: cache },
    { provide: 'DATABASE', useFactory: openDatabase },
    { provide: 'FOLLOWER', useFactory: follow, inject: ['CACHE', 'DATABASE'] },
    { provide: APP_GUARD, useClass: ThrottlerGuard },
  ],
})
class AppModule {}

const app = await NestFactory.create(AppModule, { logger: ['error', 'warn'] })
await app.listen(PORT, '127.0.0.1')
console.log(await app.getUrl())

const server: Server = app.getHttpServer()
process.once('SIGTERM', async () => {
  // Close keep-alive connections after their responses, or they would keep the server running.
  server.prependListener('request', (_request, response) => response.setHeader('Connection', 'close'))
  server.keepAliveTimeout = 1
  // Abort stalled requests before the platform kills the process.
  setTimeout(() => server.closeAllConnections(), 6000).unref()
  // An unreachable cache server can delay `beforeExit` for minutes. Handlers that outlast this timer
  // can't invalidate (`CLOSED`), so set it three seconds before the kill, to let `close()` finish.
  setTimeout(() => cache.close(), 7000).unref()
  // Close the cache last, so that a write whose client has left can still invalidate it. This event fires once the
  // remaining handlers have finished.
  process.once('beforeExit', () => cache.close())
  await app.close()
  await closeDatabase(app.get<Database>('DATABASE'), app.get<Follower>('FOLLOWER'))
})
