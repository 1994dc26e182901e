/**
 * A NestJS application with Nest's own cache module over `KeyvStore`, and its throttler over `NestThrottlerStorage`. Prints
 * its address for `nest-cache.deep.test.ts`. With the address of a node as its argument it caches in a cluster.
 */
import 'reflect-metadata'
import { type Cache, TTLCache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import { NestThrottlerStorage } from '@mtaio/core/rate-limit'
import { DistributedCache } from '@mtaio/distributed'
import { CACHE_MANAGER, CacheInterceptor, CacheModule, CacheTTL } from '@nestjs/cache-manager'
import { Controller, Get, Inject, Module, Param, UseGuards, UseInterceptors } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { ThrottlerGuard, ThrottlerModule } from '@nestjs/throttler'
import type { Cache as CacheManager } from 'cache-manager'
import { Keyv } from 'keyv'

const [node] = process.argv.slice(2)
const cache: Cache = node ? new DistributedCache({ nodes: [node] }) : new TTLCache()
let runs = 0

@Controller()
class Routes {
  constructor(@Inject(CACHE_MANAGER) private readonly manager: CacheManager) {}

  @Get('cached/:id')
  @UseInterceptors(CacheInterceptor)
  async cached(@Param('id') id: string) {
    return { id, run: ++runs }
  }

  @Get('short')
  @UseInterceptors(CacheInterceptor)
  @CacheTTL(50)
  async short() {
    return { run: ++runs }
  }

  @Get('limited')
  @UseGuards(ThrottlerGuard)
  async limited() {
    return {}
  }

  @Get('limited-too')
  @UseGuards(ThrottlerGuard)
  async limitedToo() {
    return {}
  }

  @Get('manager')
  async calls() {
    await this.manager.mset<unknown>([
      { key: 'a', value: 1 },
      { key: 'b', value: { c: 2 }, ttl: 60_000 },
    ])
    const wrapped = [await this.manager.wrap('w', () => ++runs), await this.manager.wrap('w', () => ++runs)]
    const found = await this.manager.mget(['a', 'none', 'b'])
    await this.manager.del('a')
    const deleted = await this.manager.get('a')
    await this.manager.clear()
    const cleared = await this.manager.get('b')
    return { isShared: wrapped[0] === wrapped[1], found, deleted, cleared }
  }

  /** Disconnects the stores as Nest does on shutdown, and then reports whether the cache still works. */
  @Get('disconnect')
  async disconnect() {
    await this.manager.disconnect()
    await cache.set('alive', true)
    return { alive: await cache.get('alive') }
  }

  @Get('close')
  async close() {
    await cache.close()
    return {}
  }
}

@Module({
  imports: [
    CacheModule.register({ stores: [new Keyv({ store: new KeyvStore(cache) })] }),
    ThrottlerModule.forRoot({
      throttlers: [{ ttl: 600_000, limit: 3 }],
      storage: new NestThrottlerStorage(cache),
    }),
  ],
  controllers: [Routes],
})
class AppModule {}

async function start() {
  const app = await NestFactory.create(AppModule, { logger: ['error'] })
  await app.listen(0, '127.0.0.1')
  console.log(await app.getUrl())
}
void start()
