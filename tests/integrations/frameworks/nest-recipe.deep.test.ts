/** The recipe for NestJS in docs/frameworks.md, as one application. Needs `npm run build`. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { compile } from './compile.js'
import { startServer } from './server.js'

const START = `
import { NestFactory } from '@nestjs/core'
async function start() {
  const app = await NestFactory.create(AppModule, { logger: ['error'] })
  await app.listen(0, '127.0.0.1')
  console.log(await app.getUrl())
}
void start()
`

it('the recipe caches and limits', async () => {
  const page = readFileSync(new URL('../../../docs/frameworks.md', import.meta.url), 'utf8')
  const [section] = page.slice(page.indexOf('\n## NestJS\n') + 1).split('\n## ')
  const code = [...section!.matchAll(/```typescript\n(.*?)```/gs)].map(([, snippet]) => snippet)
  expect(code).toHaveLength(2)
  mkdirSync(new URL('dist/recipes', import.meta.url), { recursive: true })
  writeFileSync(new URL('dist/recipes/nest.ts', import.meta.url), `import 'reflect-metadata'\n${code.join('')}${START}`)

  const { url, stop } = startServer(process.execPath, [compile('dist/recipes/nest.ts', 'tsc')], {})
  onTestFinished(stop)
  const response = await fetch(`${await url}/users/7`)
  expect(await response.json()).toEqual({ id: '7', name: 'Ada' })
  expect(response.headers.get('x-ratelimit-remaining')).toBe('99')
})
