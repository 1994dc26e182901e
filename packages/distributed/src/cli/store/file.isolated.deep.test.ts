import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { ManualClock } from '@mtaio/core/testing'
import { expect, it } from 'vitest'
import { openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { useCommand } from '#kit/clients/run-command.js'
import { until } from '#kit/servers/redis-topologies.js'

const mtaio = useCommand()

it('the CLI shows and deletes entries in a SQLite file that the application has open', async () => {
  const path = tempPath()
  const key = Buffer.alloc(32, 1).toString('base64')
  const cache = openFile(path, { namespace: 'shop', encryption: key, nearCache: true })
  const users = cache.namespace('users')
  await cache.setMany(Array.from({ length: 1500 }, (_, i) => [`page:${i}`, i] as const))
  await cache.set('a', { name: 'Ada' }, { tags: ['x'] })
  await users.set('😀', 1, { tags: ['x'] })
  await cache.get('a')
  const env = { MTAIO_URL: `file:${path}`, MTAIO_NAMESPACE: 'shop' }

  const [got, listed, explained, lost] = await Promise.all([
    mtaio.run(['get', 'a', '--file', path], { ...env, MTAIO_ENCRYPTION_KEY: key }),
    mtaio.json(['keys', '-r'], env),
    mtaio.json(['explain', '😀', '-n', 'shop/users', '--url', path]),
    mtaio.run(['get', '😀', '--url', `sqlite://${path}`]),
  ])
  expect(got).toEqual({ code: 0, output: "{ name: 'Ada' }\n", errors: '' })
  expect(new Set(listed.map((each: any) => `${each.namespace} ${each.key}`)).size).toBe(1502)
  expect(explained).toMatchObject({ state: 'live', tags: ['x'], isEncrypted: true })
  expect(lost).toMatchObject({ code: 2, errors: expect.stringContaining('the key exists in shop/users') })

  expect(await mtaio.json(['del', '--tag', 'x', '-ry'], env)).toMatchObject({ deleted: 2 })
  await until(async () => (await cache.get('a')) === undefined)
  expect(await mtaio.json(['del', 'page:0', 'none'], env)).toMatchObject({ deleted: 1, missing: ['none'] })
  expect(await mtaio.json(['del', '--prefix', 'page:1', '-y'], env)).toMatchObject({ deleted: 611 })
  expect(await cache.has('page:2')).toBe(true)
  expect((await mtaio.run(['del', '--all', '-y'], env)).code).toBe(0)
  expect([await users.has('😀'), await cache.has('page:2')]).toEqual([false, false])
})

it("read-only commands don't modify the SQLite file, even if it has expired entries", async () => {
  const path = tempPath()
  // The cache's clock is frozen, so it doesn't remove the entry itself.
  const cache = openFile(path, { clock: new ManualClock() })
  await cache.set('a', 1, '1ms')
  await cache.close()
  const before = readFileSync(path)
  expect((await mtaio.json(['explain', 'a', '--file', path])).state).toBe('expired')
  const [, , { isHealthy, findings }] = await Promise.all(
    [['get', 'a'], ['keys', '--all'], ['doctor']].map((words) => mtaio.json([...words, '--file', path])),
  )
  expect([isHealthy, findings.map(({ check }: any) => check)]).toEqual([
    true,
    ['topology', 'latency', 'rights', 'memory', 'clocks', 'formats'],
  ])
  expect(readFileSync(path).equals(before)).toBe(true)
})

it('doctor reports a held SQLite lock, a clock that was set back, and a world-readable file', async () => {
  const path = tempPath()
  await openFile(path).set('a', 1)
  chmodSync(path, 0o644)
  const raw = openRaw(path)
  raw.exec('UPDATE entries SET written_at = written_at + 7200000; BEGIN IMMEDIATE')
  const { isHealthy, findings } = await mtaio.json(['doctor', '--file', path, '--timeout', '50ms'])
  raw.close()
  const levels = Object.fromEntries(findings.map(({ check, level }: any) => [check, level]))
  expect([isHealthy, levels]).toMatchObject([false, { latency: 'problem', rights: 'note', clocks: 'warning' }])
})

it("del and doctor reject a file that's missing or isn't a cache, and don't create or change it", async () => {
  const [missing, text, foreign] = [tempPath(), tempPath(), tempPath()]
  writeFileSync(text, 'some text, which is no database'.repeat(10))
  openRaw(foreign).exec('CREATE TABLE orders (id)')
  const contents = () => [text, foreign].map((path) => readFileSync(path, 'hex'))
  const before = contents()
  const cases = [
    [missing, 'does not exist'],
    [text, 'not a SQLite database'],
    [foreign, 'another application'],
  ]
  for (const [path, message] of cases) {
    const [deleted, doctor] = await Promise.all(
      [['del', 'a'], ['doctor']].map((words) => mtaio.run([...words, '--file', path])),
    )
    expect(deleted).toEqual({ code: 1, output: '', errors: expect.stringContaining(message) })
    expect(doctor).toEqual({ code: 2, output: expect.stringMatching(`^problem .*${message}.*\n +fix: `), errors: '' })
  }
  expect(existsSync(missing)).toBe(false)
  expect(contents()).toEqual(before)
})

it('del refuses a namespace that an unset variable left empty, and deletes nothing', async () => {
  const path = tempPath()
  const caches = [openFile(path), openFile(path, { namespace: 'shop' }).namespace('tenant')]
  for (const cache of caches) await cache.set('k', 1)
  const clear = ['del', '--all', '--yes', '--file', path]
  const results = await Promise.all([
    ...['shop/', 'shop/tenant/', 'shop//users', '/tenant', ''].map((name) => mtaio.run([...clear, '-n', name])),
    mtaio.run(clear, { MTAIO_NAMESPACE: '' }),
    mtaio.run(['del', 'k', '--file', path], { MTAIO_NAMESPACE: '' }),
  ])
  for (const result of results) expect(result).toMatchObject({ code: 2, errors: expect.stringContaining('empty') })
  for (const cache of caches) expect(await cache.get('k')).toBe(1)
})
