import { randomBytes } from 'node:crypto'
import { chmodSync, copyFileSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ManualClock } from '@mtaio/core/testing'
import { CacheConnectionError, CacheSerializationError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { numbered, openFile, openRaw, passSeconds, tempFolder, tempPath } from '#kit/clients/cache-files.js'
import { collect, deferred } from '../../../packages/core/src/testing/contract/assert.js'
import type { SqliteCache } from '../../../packages/distributed/src/sqlite/index.js'

const textOf = (key: string) => `the value of ${key}`.padEnd(200, '.')

async function fill(path: string, count = 300): Promise<void> {
  const cache = openFile(path)
  await cache.setMany(numbered('k', count).map((key) => [key, textOf(key)]))
  await cache.close()
}

function edit(path: string, change: (bytes: Buffer) => unknown): void {
  const bytes = readFileSync(path)
  change(bytes)
  writeFileSync(path, bytes)
}

function run(path: string, sql: string): void {
  const raw = openRaw(path)
  raw.exec(sql)
  raw.close()
}

async function expectRefusal(cache: SqliteCache & { errors: Error[] }, code: string, isOurs = false): Promise<void> {
  const calls = [
    () => cache.start(),
    () => cache.get('k1'),
    () => cache.set('k1', 1),
    () => cache.delete('k1'),
    () => cache.increment('n'),
    () => (isOurs ? cache.deleteByPrefix('k') : cache.clear()),
    () => collect(cache.keys()),
    () => cache.transaction((txn) => txn.set('k1', 1)),
  ]
  const facts = { code, node: cache.path, message: expect.stringContaining(cache.path) }
  for (const call of calls) {
    await expect(call(), `${call}`).rejects.toBeInstanceOf(CacheConnectionError)
    await expect(call(), `${call}`).rejects.toMatchObject(facts)
  }
  expect(await cache.getOrSet('k1', () => 'loaded', { singleFlight: 'cluster' })).toBe('loaded')
  expect(cache.errors.at(-1)).toMatchObject(facts)
}

const FILES: [name: string, code: string, make: (path: string) => unknown, isOurs?: boolean][] = [
  ['text', 'FILE_DAMAGED', (path) => writeFileSync(path, 'my notes\n')],
  ['one byte', 'FILE_DAMAGED', (path) => writeFileSync(path, '\n')],
  ['random bytes', 'FILE_DAMAGED', (path) => writeFileSync(path, randomBytes(50_000))],
  ['half a cache', 'FILE_DAMAGED', (path) => fill(path).then(() => truncateSync(path, statSync(path).size / 2)), true],
  ['zeroed pages', 'FILE_DAMAGED', (path) => fill(path).then(() => edit(path, (b) => b.fill(0, 80_000, 90_000))), true],
  ['a newer schema', 'NEWER_SCHEMA', (path) => fill(path).then(() => run(path, 'PRAGMA user_version = 2'))],
  ['other tables', 'FOREIGN_FILE', (path) => run(path, 'CREATE TABLE entries (id); PRAGMA user_version = 1')],
  ['another id and no table', 'FOREIGN_FILE', (path) => run(path, 'PRAGMA application_id = 7')],
  ['other tables in WAL mode', 'FOREIGN_FILE', (path) => run(path, 'PRAGMA journal_mode = WAL; CREATE TABLE t (id)')],
  [
    'other tables in a log that a crash has left',
    'FOREIGN_FILE',
    (path) => {
      const original = tempPath()
      openRaw(original).exec('PRAGMA journal_mode = WAL; CREATE TABLE t (id)')
      for (const suffix of ['', '-wal']) copyFileSync(original + suffix, path + suffix)
    },
  ],
]

it.each(FILES)(
  'rejects a file containing %s with %s, without modifying it',
  async (_name, code, make, isOurs = false) => {
    const path = tempPath()
    await make(path)
    const before = readFileSync(path)
    const cache = openFile(path, { nearCache: true })
    await expectRefusal(cache, code, isOurs)
    await cache.close()
    expect(readFileSync(path).equals(before)).toBe(true)
  },
)

it('rejects with FILE_IO if the path is a directory or its parent is a file', async () => {
  const folder = tempFolder()
  writeFileSync(join(folder, 'file'), '')
  await expectRefusal(openFile(folder), 'FILE_IO')
  await expectRefusal(openFile(join(folder, 'file', 'cache.db')), 'FILE_IO')
})

it('recovers without a restart once the user deletes a corrupted SQLite file', async () => {
  const path = tempPath()
  writeFileSync(path, 'garbage')
  const cache = openFile(path)
  await expectRefusal(cache, 'FILE_DAMAGED')
  rmSync(path)
  await cache.set('k', 1)
  expect(await cache.get('k')).toBe(1)
})

it('a corrupted value fails reads of only its own key, and getOrSet replaces it', async () => {
  const path = tempPath()
  await fill(path)
  edit(path, (bytes) => bytes.write('8', bytes.indexOf('of k277.') + 4))
  const cache = openFile(path)
  await expect(cache.get('k277')).rejects.toBeInstanceOf(CacheSerializationError)
  await expect(cache.get('k277')).rejects.toThrow(path)
  expect([await cache.getOrSet('k277', () => 'loaded'), await cache.get('k277')]).toEqual(['loaded', 'loaded'])
  expect(await cache.get('k278')).toBe(textOf('k278'))
})

it('corruption in a file too large to check on open never yields a wrong value, and stops writes', async () => {
  const path = tempPath()
  await fill(path, 20_000)
  edit(path, (bytes) => bytes.fill(0xa5, 3_000_000, 3_020_000))
  const cache = openFile(path)
  const keys = numbered('k', 20_000)
  const results = await Promise.allSettled(keys.map((key) => cache.get(key)))
  const outcomes = results.map((each, i) =>
    each.status === 'rejected' ? each.reason.code : each.value === textOf(keys[i]!),
  )
  expect(new Set(outcomes)).toEqual(new Set([true, 'FILE_DAMAGED']))
  await expectRefusal(cache, 'FILE_DAMAGED', true)
})

describe('clear() replaces a corrupted cache file with an empty one', () => {
  const damages: [name: string, entries: number, damage: (path: string) => void][] = [
    ['eight pages', 300, (path) => edit(path, (bytes) => bytes.fill(0xa5, 8192, 40_960))],
    ['the list of tables', 300, (path) => edit(path, (bytes) => bytes.fill(0xa5, 100, 4096))],
    ['its second half', 300, (path) => truncateSync(path, statSync(path).size / 2)],
    ['pages that only clear comes across', 20_000, (path) => edit(path, (b) => b.fill(0xa5, 3_000_000, 3_032_768))],
  ]

  it.each(damages)('when the damage affects %s', async (_name, entries, damage) => {
    const path = tempPath()
    await fill(path, entries)
    damage(path)
    chmodSync(path, 0o660)
    const [cache, other] = [openFile(path, { mustExist: true }), openFile(path)]
    await other.start().catch(() => undefined)
    await cache.clear()
    await other.set('new', 1)
    expect([await collect(cache.keys()), statSync(path).mode & 0o777]).toEqual([['new'], 0o660])
    expect(openRaw(path).prepare('PRAGMA integrity_check').all()).toEqual([['ok']])
  })
})

describe('an open SQLite cache', () => {
  it('rejects all reads and writes after a newer release migrates the file', async () => {
    const path = tempPath()
    const cache = openFile(path)
    await cache.set('k1', 1)
    run(path, 'PRAGMA user_version = 2')
    await expect(cache.set('k2', 1)).rejects.toMatchObject({ code: 'NEWER_SCHEMA' })
    await expectRefusal(cache, 'NEWER_SCHEMA')
  })

  it("switches to the new file after its directory is deleted, and doesn't store in-flight loads", async () => {
    const [folder, clock] = [join(tempFolder(), 'cache'), new ManualClock()]
    const path = join(folder, 'cache.db')
    const old = openFile(path, { clock, nearCache: true })
    await old.set('k', 'old')
    await old.start()
    await old.get('k')
    const source = deferred()
    const loading = old.getOrSet('loaded', source.load)
    await source.started
    rmSync(folder, { recursive: true })
    const fresh = openFile(path, { clock })
    await fresh.set('k', 'new')
    await passSeconds(clock, 2)
    source.resolve('value')
    await loading
    expect([await old.get('k'), await fresh.get('k'), await fresh.has('loaded')]).toEqual(['new', 'new', false])
  })
})
