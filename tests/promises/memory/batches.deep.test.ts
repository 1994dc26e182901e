/** With a 256 MB heap, a large batch doesn't affect other requests or their sessions. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { numbered } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const USERS = numbered('user ', 20)
const folder = mkdtempSync(join(tmpdir(), 'mtaio-batches-'))
const library = join(folder, 'distributed.mjs')
beforeAll(() => buildDistributed(library))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Starts a server on which twenty users are logged in. `run` returns what a program in another process prints. */
async function deploy(operationTimeout: number) {
  const server = await startRedisServer()
  const cache = openCache([server], { operationTimeout: 30 })
  const sessions = cache.namespace('sessions', { originals: true })
  await sessions.setMany(
    USERS.map((user) => [user, 1] as const),
    '1h',
  )
  const run = async (program: string): Promise<string> => {
    const source = `
      import { DistributedCache } from '${pathToFileURL(library)}'
      const cache = new DistributedCache({ nodes: ['127.0.0.1:${server.port}'], operationTimeout: ${operationTimeout} })
      const sessions = cache.namespace('sessions', { originals: true })
      const entries = (count, bytes) => Array.from({ length: count }, (_, i) => ['n' + i, 'x'.repeat(bytes)])
      await cache.start()
      ${program}
      await cache.close()`
    const args = ['--max-old-space-size=256', '--input-type=module', '--eval', source]
    return (await promisify(execFile)(process.execPath, args, { timeout: 200_000 })).stdout.trim()
  }
  const loggedIn = async (): Promise<number> => [...(await sessions.getMany(USERS)).values()].filter(Boolean).length
  return { server, cache, run, loggedIn }
}

describe.runIf(requireRedis())('in a heap of 256 MB', { timeout: 240_000 }, () => {
  it('a setMany of 60,000 entries on a full server fails with OOM, and removes only their old values', async () => {
    const { server, cache, run, loggedIn } = await deploy(4)
    await cache.setMany({ n59999: 'old', bystander: 1 })
    await fillMemory(server)
    const printed = await run(`
      const { failed } = await cache.setMany(entries(60_000, 20)).catch((error) => error)
      console.log(failed.size, ...new Set([...failed.values()].map(({ code }) => code)))`)
    expect(printed).toBe('60000 OOM')
    expect([await loggedIn(), await cache.get('bystander'), await cache.get('n59999')]).toEqual([20, 1, undefined])
  })

  it('55,000 concurrent sets with five tags of their own all succeed', async () => {
    const { run, loggedIn } = await deploy(120)
    const printed = await run(`
      const codes = new Set()
      const onError = ({ code }) => codes.add(code)
      const tagsOf = (key) => ['a', 'b', 'c', 'd', 'e'].map((letter) => letter + key)
      await Promise.all(entries(55_000, 20).map(([key, value]) => cache.set(key, value, { tags: tagsOf(key) }).catch(onError)))
      console.log(cache.getStats().sets, ...codes)`)
    expect([printed, await loggedIn()]).toEqual(['55000', 20])
  })

  it.each([
    ['a setMany of 3,000 values of 20 kB', 'cache.setMany(entries(3000, 20_000))', 3_000_000],
    ['one value of 55 MB', 'cache.set(...entries(1, 55_000_000)[0])', 100_000],
    [
      '3,000 sets of 20 kB at once',
      'Promise.allSettled(entries(3000, 20_000).map((each) => cache.set(...each)))',
      5000,
    ],
  ])('session writes, increments, and other sets succeed during %s', async (_, bulk, pageBytes) => {
    const { run, loggedIn } = await deploy(60)
    const printed = await run(`
      const bulk = ${bulk}
      const results = await Promise.all([
        sessions.add('new', 1),
        sessions.delete('user 0'),
        sessions.deleteMany(['user 1', 'user 2']),
        cache.increment('requests'),
        cache.set('page', 'x'.repeat(${pageBytes})),
      ])
      await bulk
      console.log(JSON.stringify(results))`)
    expect([printed, await loggedIn()]).toEqual(['[true,true,2,1,null]', 17])
  })
})
