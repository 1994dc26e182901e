/** The NestJS recipe in docs/nestjs.md, as a request-scoped service with two tenants. Needs `npm run build`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { blockWith } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { compile } from './compile.js'
import { startServer } from './server.js'

const IMPORTS = `
import 'reflect-metadata'
import { Delete } from '@nestjs/common'
import { NestFactory, REQUEST } from '@nestjs/core'
let loads = 0
`

/** Injecting the request makes the service request-scoped. */
const TENANT = `
  @Inject(REQUEST) private readonly request!: { headers: { tenant: string } }
  get tenant() {
    return this.request.headers.tenant
  }
`

const APPLICATION = `
@Controller(':id')
class UserController {
  constructor(@Inject(UserService) private readonly users: UserService) {}
  @Get() find(@Param('id') id: string) {
    return this.users.find(id)
  }
  @Delete() remove(@Param('id') id: string) {
    return this.users.remove(Number(id))
  }
}

@Module({ imports: [UserModule], controllers: [UserController] })
class AppModule {}

void NestFactory.create(AppModule, { logger: ['error'] }).then(async (app) => {
  await app.listen(0, '127.0.0.1')
  console.log(await app.getUrl())
})
`

/** Starts the recipe, with `options` instead of `keyThis: null`. A response names the tenant and numbers the load. */
async function startApplication(options: string) {
  const service = blockWith('nestjs.md', 'class UserService')
    .replace('class UserService {', `$&${TENANT}`)
    .replace('keyThis: null,', '')
    .replaceAll('namespace:', `${options} namespace:`)
    .replace("{ id, name: 'Ada' }", "this.tenant + ' ' + ++loads")
  mkdirSync(new URL('dist/recipes', import.meta.url), { recursive: true })
  writeFileSync(new URL('dist/recipes/nest-tenants.ts', import.meta.url), IMPORTS + service + APPLICATION)
  const { url, stop, output } = startServer(process.execPath, [compile('dist/recipes/nest-tenants.ts', 'esbuild')], {})
  onTestFinished(stop)
  const send = async (tenant: string, method = 'GET'): Promise<string> =>
    (await fetch(`${await url}/7`, { method, headers: { tenant } })).text()
  return { send, output }
}

it('with the printed keyThis, each tenant reads and invalidates its own results', async () => {
  const { send, output } = await startApplication(`${spanWith('nestjs.md', 'self.tenant')},`)
  expect([await send('acme'), await send('globex'), await send('acme')]).toEqual(['acme 1', 'globex 2', 'acme 1'])
  await send('acme', 'DELETE')
  expect([await send('acme'), await send('globex')]).toEqual(['acme 3', 'globex 2'])
  expect(output()).not.toContain('MTAIOWarning')
})

it('without keyThis, tenants never share results', async () => {
  const { send } = await startApplication('')
  expect([await send('acme'), await send('globex')]).toEqual(['acme 1', 'globex 2'])
})
