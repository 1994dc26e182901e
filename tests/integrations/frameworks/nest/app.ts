/** A NestJS application whose services and routes are cached, on Express or `fastify`. Prints its address for `nest.deep.test.ts`. */
import 'reflect-metadata'
import { TTLCache } from '@mtaio/core'
import { cachedMethod, cacheEvict, cachePut, entryOf, withCache } from '@mtaio/decorators'
import {
  type CallHandler,
  type CanActivate,
  Controller,
  type ExecutionContext,
  Get,
  Header,
  HttpCode,
  Inject,
  Injectable,
  Module,
  type NestInterceptor,
  Param,
  ParseIntPipe,
  Query,
  Scope,
  SetMetadata,
  UseGuards,
  UseInterceptors,
} from '@nestjs/common'
import { NestFactory, REQUEST, Reflector } from '@nestjs/core'
import { FastifyAdapter } from '@nestjs/platform-fastify'
import { map } from 'rxjs'

const cache = new TTLCache()
/** How often each handler or method ran. */
const runs: Record<string, number> = {}
const ran = (name: string) => {
  runs[name] = (runs[name] ?? 0) + 1
  return runs[name]
}

/** Lets a request pass if its role is one of those in the handler's metadata. */
@Injectable()
class RolesGuard implements CanActivate {
  constructor(@Inject(Reflector) private readonly reflector: Reflector) {}

  canActivate(context: ExecutionContext): boolean {
    const roles = this.reflector.get<string[]>('roles', context.getHandler()) ?? []
    return roles.includes(context.switchToHttp().getRequest().headers.role)
  }
}

@Injectable()
class Wrap implements NestInterceptor {
  intercept(_context: ExecutionContext, next: CallHandler) {
    return next.handle().pipe(map((value) => ({ wrapped: value })))
  }
}

/** What `ValidationPipe` makes of a query with `transform: true`. */
class Filter {
  constructor(readonly query: object) {}
}
const toFilter = { transform: (query: object) => new Filter(query) }

@Controller('routes')
class Routes {
  @Get('guard-below')
  @withCache(cache)
  @UseGuards(RolesGuard)
  @SetMetadata('roles', ['admin'])
  async guardBelow() {
    return ran('guardBelow')
  }

  @UseGuards(RolesGuard)
  @SetMetadata('roles', ['admin'])
  @withCache(cache)
  @Get('guard-above')
  async guardAbove() {
    return ran('guardAbove')
  }

  @withCache(cache)
  @Get('everything/:id')
  @HttpCode(202)
  @Header('x-kept', 'yes')
  @UseInterceptors(Wrap)
  async everything(@Param('id', ParseIntPipe) id: number, @Query('page') page?: string) {
    return { id, type: typeof id, page, run: ran('everything') }
  }

  @Get('filtered')
  @withCache(cache)
  async filtered(@Query() query: object, @Query(toFilter) filter: Filter) {
    return { query, isFilter: filter instanceof Filter, run: ran('filtered') }
  }
}

/** Its cache is injected. */
@Injectable()
class Users {
  constructor(@Inject(TTLCache) private readonly cache: TTLCache) {}

  @withCache((self: Users) => self.cache, { namespace: 'user', keyThis: null, ttl: '5m' })
  async find(id: string) {
    return { id, run: ran('find') }
  }

  @cacheEvict((self, id) => entryOf(self, 'find', id))
  async remove(id: string) {
    return `removed ${id}`
  }

  @cachePut((self, id) => entryOf(self, 'find', id))
  async save(id: string) {
    return { id, run: 0 }
  }

  @cacheEvict({ result: (self, created) => entryOf(self, 'find', created.id) })
  async create() {
    return { id: 'generated' }
  }

  @cacheEvict((self: Users) => self.cache, { namespace: 'user', all: true })
  async removeAll() {}
}

/** Its decorator was pasted from `Users`, with the namespace unchanged. */
@Injectable()
class Products {
  constructor(@Inject(TTLCache) private readonly cache: TTLCache) {}

  @withCache((self: Products) => self.cache, { namespace: 'user', keyThis: null, ttl: '5m' })
  async find(id: string) {
    return { product: id }
  }
}

/** Created for each request: what it returns depends on the request's tenant. */
@Injectable({ scope: Scope.REQUEST })
class Orders {
  private readonly tenant: string

  constructor(
    @Inject(REQUEST) request: { headers: Record<string, string> },
    @Inject(Users) private readonly users: Users,
  ) {
    this.tenant = request.headers.tenant!
  }

  @withCache(cache, { keyThis: (self: Orders) => self.tenant })
  async list(page: string) {
    return { tenant: this.tenant, page, run: ran('list') }
  }

  @cacheEvict((self, page, user) => [entryOf(self, 'list', page), entryOf(self.users, 'find', user)])
  async place(page: string, user: string) {
    return `${user} ordered on page ${page}`
  }

  forget(page: string) {
    return cachedMethod(this, this.list).invalidate(page)
  }
}

@Controller('services')
class Services {
  constructor(
    @Inject(Users) private readonly users: Users,
    @Inject(Orders) private readonly orders: Orders,
    @Inject(Products) private readonly products: Products,
  ) {}

  @Get('users/:id')
  find(@Param('id') id: string) {
    return this.users.find(id)
  }

  @Get('users/:id/remove')
  remove(@Param('id') id: string) {
    return this.users.remove(id)
  }

  @Get('users/:id/save')
  save(@Param('id') id: string) {
    return this.users.save(id)
  }

  @Get('create-user')
  create() {
    return this.users.create()
  }

  @Get('remove-users')
  removeAll() {
    return this.users.removeAll()
  }

  @Get('user-stats')
  stats() {
    return cachedMethod(this.users, 'find').getStats()
  }

  @Get('products/:id')
  product(@Param('id') id: string) {
    return this.products.find(id).catch((error: Error) => ({ refusal: error.name }))
  }

  @Get('orders/:page/place/:user')
  place(@Param('page') page: string, @Param('user') user: string) {
    return this.orders.place(page, user)
  }

  @Get('orders/:page')
  list(@Param('page') page: string) {
    return this.orders.list(page)
  }

  @Get('orders/:page/forget')
  forget(@Param('page') page: string) {
    return this.orders.forget(page)
  }
}

@Module({
  controllers: [Routes, Services],
  providers: [Users, Orders, Products, { provide: TTLCache, useValue: cache }],
})
class App {}

async function main() {
  const adapter = process.argv[2] === 'fastify' ? [new FastifyAdapter()] : []
  const app = await NestFactory.create(App, ...(adapter as []), { logger: ['error'] })
  await app.listen(0, '127.0.0.1')
  console.log(await app.getUrl())
}

void main()
