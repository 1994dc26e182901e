/** The login route in docs/frameworks.md, in two processes. The one that follows each redirect is closer to Redis. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { describe, expect, it, onTestFinished } from 'vitest'
import { bundleScript } from '#kit/clients/run-script.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { blockWith } from '../../repository/docs/printed.js'
import { startDistantRedis } from '../adapters/shared-cache.js'

const NAMES = Array.from({ length: 10 }, (_, i) => `user${i}`)
const SHARED_CACHE = "createCache('redis://' + process.argv[2], { operationTimeout: '20s' })"

const application = () => `
  import { createCache } from '@mtaio/distributed'
  ${blockWith('frameworks.md', 'express-rate-limit').replace('new TTLCache()', SHARED_CACHE)}
  const authenticate = async ({ name, password }) => (password === 'correct' ? { id: name } : undefined)
  ${blockWith('frameworks.md', "'/login'")}
  app.post('/cart', express.urlencoded(), (req, res, next) => {
    req.session.cart = req.body.item
    req.session.save((error) => (error ? next(error) : res.redirect('/account')))
  })
  app.post('/logout', (req, res, next) => {
    req.session.destroy((error) => (error ? next(error) : res.redirect('/account')))
  })
  app.get('/account', ({ session }, res) => res.json({ userId: session.userId, cart: session.cart }))
  const server = app.listen(0, '127.0.0.1', () => process.send(server.address().port))`

async function startProcess(file: string, redis: string): Promise<string> {
  const child = fork(file, [redis], { execArgv: [], env: { ...process.env, NODE_ENV: 'test' } })
  onTestFinished(() => void child.kill())
  const [port] = await once(child, 'message')
  return `http://127.0.0.1:${port}`
}

async function startSite() {
  const [redis, file] = await Promise.all([startDistantRedis(), bundleScript(application())])
  redis.proxy.delay = 25
  const [far, near] = await Promise.all([
    startProcess(file, redis.address),
    startProcess(file, `127.0.0.1:${redis.port}`),
  ])
  const read = async (path: string, cookie: string) => (await fetch(near + path, { headers: { cookie } })).json()

  /** Submits a form. Like a browser, it follows a redirect as soon as the headers arrive. */
  async function submit(path: string, form: Record<string, string>, previousCookie = '') {
    const { status, headers } = await fetch(far + path, {
      method: 'POST',
      body: new URLSearchParams(form),
      headers: { cookie: previousCookie },
      redirect: 'manual',
    })
    const cookie = headers.get('set-cookie')?.split(';')[0] ?? previousCookie
    const location = headers.get('location')
    return { status, cookie, page: location === null ? undefined : await read(location, cookie) }
  }
  return { redis, read, submit }
}

describe.runIf(requireRedis())('the Express login route', () => {
  it('shows each login, change, and logout on the page that it redirects to', async () => {
    const { read, submit } = await startSite()
    const visit = async (name: string) => {
      const anonymous = await submit('/cart', { item: 'coffee' })
      const { cookie, page } = await submit('/login', { name, password: 'correct' }, anonymous.cookie)
      expect(page).toEqual({ userId: name })
      expect(await read('/account', anonymous.cookie)).toEqual({})
      expect((await submit('/cart', { item: 'tea' }, cookie)).page).toEqual({ userId: name, cart: 'tea' })
      expect((await submit('/logout', {}, cookie)).page).toEqual({})
    }
    await Promise.all(NAMES.map(visit))
  })

  it("doesn't redirect after a wrong password, or if Redis rejects the save", async () => {
    const { redis, submit } = await startSite()
    expect(await submit('/login', { name: 'user', password: 'wrong' })).toEqual({ status: 401, cookie: '' })
    await command(redis.server, 'CONFIG', 'SET', 'maxmemory', '1')
    expect(await submit('/login', { name: 'user', password: 'correct' })).toMatchObject({ status: 500 })
    await command(redis.server, 'CONFIG', 'SET', 'maxmemory', '0')
    expect((await submit('/login', { name: 'user', password: 'correct' })).page).toEqual({ userId: 'user' })
  })
})
