/** Checks that changes made in `psql` reach every cached page of the blog example. */
import { fileURLToPath } from 'node:url'
import { describe, expect, it, onTestFinished } from 'vitest'
import { requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startServer } from '../../integrations/frameworks/server.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const PAGES = ['/users/1', '/users/1/posts', '/users/1/profile', '/users/2/profile', '/posts']

describe.runIf(requirePostgres() && requireRedis())('the PostgreSQL blog example', () => {
  it.each(['in memory', 'on Redis'])('refreshes pages cached %s after an update in psql', async (where) => {
    const postgres = await startPostgres()
    const CACHE_URL = where === 'on Redis' ? `redis://127.0.0.1:${(await startRedisServer()).port}` : undefined
    const env = { ...process.env, PORT: '0', DATABASE_URL: postgres.url(), CACHE_URL }
    const server = startServer('npm', ['run', 'example', '--', 'postgres'], { cwd: root, env })
    onTestFinished(server.stop)
    const url = await server.url
    const get = async (path: string) => (await fetch(url + path)).text()
    const pages = () => Promise.all(PAGES.map(get))
    const loadsOfPages = async () => {
      const before = JSON.parse(await get('/stats')).loads
      await pages()
      return JSON.parse(await get('/stats')).loads - before
    }
    const queryHitsOfPosts = async () => {
      const before = JSON.parse(await get('/stats')).queries.hits
      await get('/posts')
      return JSON.parse(await get('/stats')).queries.hits - before
    }

    expect((await pages())[2]).toBe('Ada wrote:\n- Notes on the engine\n')
    await expect.poll(queryHitsOfPosts, { timeout: 30_000 }).toBe(1)
    await expect.poll(loadsOfPages, { timeout: 30_000 }).toBe(0)
    await postgres.psql(
      "update mtaio_blog.users set name = 'Augusta' where id = 1; update mtaio_blog.posts set author_id = 1",
    )
    await expect
      .poll(pages, { timeout: 30_000 })
      .toEqual([
        '{"id":1,"name":"Augusta"}',
        '[{"id":1,"authorId":1,"title":"Notes on the engine"},{"id":2,"authorId":1,"title":"Compilers"}]',
        'Augusta wrote:\n- Notes on the engine\n- Compilers\n',
        'Grace wrote:\n',
        '[{"title":"Compilers","author":"Augusta"},{"title":"Notes on the engine","author":"Augusta"}]',
      ])
    await expect.poll(queryHitsOfPosts, { timeout: 30_000 }).toBe(1)
    await expect.poll(loadsOfPages, { timeout: 30_000 }).toBe(0)
  })
})
