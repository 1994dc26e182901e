/** The Redis provider and the testing module in docs/nestjs.md, as they are printed. Needs `npm run build`. */
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { blockWith } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { compile } from './compile.js'
import { startServer } from './server.js'

const PAGE = 'nestjs.md'
const FOLDER = new URL('dist/recipes/', import.meta.url)
/** A file stands in for the database that the processes share. */
const DATABASE = fileURLToPath(new URL('nest-providers.txt', FOLDER))

/** Its cached method calls another service's, and its writer names that service. */
const TEAM_SERVICE = `
@Injectable()
class TeamService {
  constructor(@Inject('CACHE') readonly cache: Cache, @Inject(UserService) readonly users: UserService) {}

  @withCache((self: TeamService) => self.cache, { namespace: 'TeamService.lead', keyThis: null })
  async lead(id: string) {
    return { lead: await this.users.find(id) }
  }

  @cacheEvict((self, id) => entryOf(self.users, 'find', id))
  async promote(id: string) {
    return id
  }
}
`

const APPLICATION = `
import { readFileSync, writeFileSync } from 'node:fs'
import { Delete } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'

@Controller(':id')
class TeamController {
  constructor(private readonly teams: TeamService, private readonly users: UserService) {}
  @Get() lead(@Param('id') id: string) {
    return this.teams.lead(id)
  }
  @Delete() remove(@Param('id') id: string) {
    return this.users.remove(id)
  }
}

@Module({ providers: [UserService, TeamService, cacheProvider], controllers: [TeamController] })
class AppModule {}

void NestFactory.create(AppModule, { logger: ['error'] }).then(async (app) => {
  await app.listen(0, '127.0.0.1')
  const server: import('node:http').Server = app.getHttpServer()
  const cache = ${spanWith(PAGE, 'app.get(')}
  ${blockWith('production.md', 'SIGTERM').replace(/while \(pool.*pool\.end\(\)/s, 'await app.close()')}
  console.log(await app.getUrl())
})
`

function build(name: string, source: string, compiler: 'tsc' | 'esbuild'): string {
  mkdirSync(FOLDER, { recursive: true })
  writeFileSync(new URL(name, FOLDER), `import 'reflect-metadata'\n${source}`)
  return compile(`dist/recipes/${name}`, compiler)
}

it.runIf(requireRedis())(
  'with the Redis provider, processes share nested results and invalidations, survive an outage, and shut down',
  async () => {
    const service = blockWith(PAGE, 'class UserService')
      .replace("{ id, name: 'Ada' }", "{ name: readFileSync(process.argv[2], 'utf8'), pid: process.pid }")
      .replace(/(async remove.*) \{\}/, "$1 { writeFileSync(process.argv[2], 'removed ' + id) }")
    const source = service + TEAM_SERVICE + blockWith(PAGE, 'useFactory') + APPLICATION
    const application = build('nest-redis.ts', source, 'tsc')
    const redis = await startRedisServer()
    writeFileSync(DATABASE, 'Ada')
    const env = { ...process.env, CACHE_URL: `redis://127.0.0.1:${redis.port}` }
    const [first, second] = [1, 2].map(() => startServer(process.execPath, [application, DATABASE], { env }))
    for (const { stop } of [first, second]) onTestFinished(stop)
    const leadAt = async ({ url }: typeof first) => (await (await fetch(`${await url}/7`)).json()).lead
    const removeAt = async ({ url }: typeof first, id: number) =>
      (await fetch(`${await url}/${id}`, { method: 'DELETE' })).status

    // A process that's still connecting may skip the cache. Equal results have the same `pid`, so one was a hit.
    await expect.poll(async () => (await leadAt(first)).pid === (await leadAt(second)).pid).toBe(true)
    expect(await removeAt(second, 7)).toBe(200)
    expect((await leadAt(first)).name).toBe('removed 7')
    expect(await second.terminate()).toBe(0)
    expect(first.output() + second.output()).not.toContain('Warning')

    await redis.stop()
    expect(await removeAt(first, 8)).toBe(200)
    expect((await leadAt(first)).name).toBe('removed 8')
    expect(await first.terminate()).toBe(0)
  },
)

it('the testing module gives each test an empty cache, and accepts a mock but not a plain stub', async () => {
  const [imports, setUp] = blockWith(PAGE, 'createTestingModule').split('\n\n')
  const tests = `
    import { createCache } from '@mtaio/distributed'
    ${imports}
    async function run(vi, name) {
      ${setUp}
      module.get(UserService).find.mockResolvedValue?.(name)
      const teams = module.get(TeamService)
      const promoted = await teams.promote('7').catch((error) => error.name)
      return { promoted, ...(await teams.lead('7')) }
    }
    void import('vitest').then(async ({ vi }) => {
      const stubs = { fn: () => async () => 'stub' }
      console.log(JSON.stringify([await run(vi, 'Ada'), await run(vi, 'Grace'), await run(stubs)]))
    })
  `
  const program = build('nest-mocks.ts', blockWith(PAGE, 'class UserService') + TEAM_SERVICE + tests, 'esbuild')
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [program])
  expect(stderr).toBe('')
  expect(JSON.parse(stdout)).toEqual([
    { promoted: '7', lead: 'Ada' },
    { promoted: '7', lead: 'Grace' },
    { promoted: 'CacheConfigError', lead: 'stub' },
  ])
})
