/** Runs the examples in docs/web-apps.md as they're printed. */
import { once } from 'node:events'
import { TTLCache } from '@mtaio/core'
import express from 'express'
import { expect, it, onTestFinished } from 'vitest'
import { freePort } from '#kit/servers/redis-server.js'
import { blockWith, evaluate } from '../printed.js'
import { runRecipe } from '../run-recipe.js'

async function startApp(redis?: { port: number }) {
  const code = blockWith('web-apps.md', 'express()').replace('app.listen(3000)', '')
  const { app, cache, posts } = await runRecipe(code, { express }, redis)
  const server = app.listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')
  const url = `http://127.0.0.1:${server.address().port}/posts/`
  const headers = { 'content-type': 'application/json' }
  return {
    cache,
    posts,
    get: (slug: string) => fetch(url + slug).then((response) => (response.ok ? response.json() : response.status)),
    put: (slug: string, title: string) =>
      fetch(url + slug, { method: 'PUT', headers, body: JSON.stringify({ title }) }),
  }
}

it.each([
  ['a post', 'hello', { title: 'Hello' }],
  ['a 404', 'missing', 404],
])('the Express example caches %s until a PUT invalidates it', async (_name, slug, cached) => {
  const { posts, get, put } = await startApp()
  expect(await get(slug)).toEqual(cached)
  posts.set(slug, { title: 'Not invalidated' })
  expect(await get(slug)).toEqual(cached)
  await put(slug, 'Saved')
  expect(await get(slug)).toEqual({ title: 'Saved' })
})

it('the Express example acknowledges a write during a cache outage', async () => {
  const { cache, put } = await startApp({ port: await freePort() })
  const errors: unknown[] = []
  cache.on('error', (error: unknown) => errors.push(error))
  expect((await put('hello', 'Saved')).status).toBe(204)
  expect(errors).not.toEqual([])
})

it("only the key that's marked wrong gives a visitor someone else's cart", async () => {
  const [wrong, right] = blockWith('web-apps.md', 'findCart').split('\n')
  const names = { cache: new TTLCache(), findCart: async (id: string) => id }
  const cartsWith = (line?: string) =>
    Promise.all(['ada', 'bob'].map((userId) => evaluate(`return ${line}\n`, { ...names, userId })))
  expect(await cartsWith(wrong)).toEqual(['ada', 'ada'])
  expect(await cartsWith(right)).toEqual(['ada', 'bob'])
})

it("only the res.render call that's marked wrong adds a visitor's locals to the result", async () => {
  const [wrong, right] = blockWith('web-apps.md', 'res.render').match(/^res\.render.*/gm)!
  async function propertiesAfter(line?: string) {
    const post = { title: 'Hello' }
    const res = Object.create(express.response)
    Object.assign(res, { req: { app: { render() {} } }, locals: { user: 'ada' } })
    await evaluate(`${line}\n`, { res, post })
    return Object.keys(post)
  }
  expect(await propertiesAfter(wrong)).toEqual(['title', '_locals'])
  expect(await propertiesAfter(right)).toEqual(['title'])
})
