/**
 * Runs a process on an 8 MiB disk: a tmpfs in its own mount namespace, which Linux lets any user create. If that isn't
 * allowed, only a quota is tested, in the form of a file size limit that the cache can't look up. SQLite can't
 * distinguish that from a failing disk, so calls then sometimes fail with `FILE_IO`.
 */
import { spawnSync } from 'node:child_process'
import { tmpdir } from 'node:os'
import { dirname } from 'node:path'
import { describe, expect, it } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { fileProcesses } from '../../../test-support/file-processes.js'

const start = fileProcesses()
const canMount = spawnSync('unshare', ['-Urm', 'mount', '-t', 'tmpfs', 'tmpfs', tmpdir()]).status === 0

const PRELUDE = `
  import fs from 'node:fs'
  const open = () => {
    const cache = new SqliteCache({ path, operationTimeout: 60 })
    cache.on('error', ({ code, message }) => void (/empty one/.test(message) && discards.push(code)))
    return cache
  }
  const codes = []
  const discards = []
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
  const attempt = (call) => call.catch(({ code }) => void codes.push(code))
  const write = async (cache, from, to) => {
    for (let i = from; i < to; i++) await attempt(cache.set('k' + i, 'v'.repeat(10_000)))
  }
  const count = async (cache) => (await Array.fromAsync(cache.keys())).length
  const fillDisk = () => {
    try {
      for (;;) fs.appendFileSync(path + '.other', Buffer.alloc(4096))
    } catch {}
  }
  const freeDisk = () => fs.rmSync(path + '.other')
  const print = (facts) => console.log(JSON.stringify({ codes, ...facts }))
`

const HIDE_LIMIT = `
  const { readFileSync } = fs
  fs.readFileSync = (file, ...rest) => (file === '/proc/self/limits' ? '' : readFileSync(file, ...rest))
`

async function run(disk: 'tmpfs' | 'limit' | 'quota', code: string, kibibytes = 8192): Promise<Record<string, any>> {
  const path = tempPath()
  const command =
    disk === 'tmpfs'
      ? ['unshare', '-Urm', 'sh', '-c', `mount -t tmpfs -o size=${kibibytes}k tmpfs "$0" && exec "$@"`, dirname(path)]
      : ['bash', '-c', `ulimit -f ${kibibytes}; exec "$@"`, 'bash']
  const program = PRELUDE + (disk === 'quota' ? HIDE_LIMIT : '') + code
  return JSON.parse(await start(path, program, { command: [...command, process.execPath] }).ended)
}

describe.each(canMount ? (['tmpfs', 'quota'] as const) : (['quota'] as const))('on a small disk (%s)', (disk) => {
  it('the cache evicts before reaching maxBytes, so writes, deletes, and clear keep working', async () => {
    const { codes, ...facts } = await run(
      disk,
      `const cache = open()
      await write(cache, 0, 4000)
      const facts = { last: await cache.has('k3999'), deleted: await cache.delete('k3999'), kept: (await count(cache)) > 300 }
      await cache.clear()
      print({ ...facts, left: await count(cache), evicts: cache.getStats().evictions > 1000 })`,
    )
    expect(facts).toEqual({ last: true, deleted: true, kept: true, left: 0, evicts: true })
    expect(codes).toEqual(disk === 'tmpfs' ? [] : codes.slice(0, 5).fill('FILE_IO'))
  })

  it('a value larger than the disk is rejected without evicting other entries', async () => {
    const facts = await run(
      disk,
      `const cache = open()
      await write(cache, 0, 100)
      await attempt(cache.set('k0', Buffer.alloc(10_000_000, 1)))
      await write(cache, 100, 110)
      print({ left: await count(cache) })`,
    )
    expect(facts).toEqual({ codes: [disk === 'tmpfs' ? 'DISK_FULL' : 'FILE_IO'], left: 109 })
  })

  it("start() rejects if there's no free space, but getOrSet still returns loaded values", async () => {
    const facts = await run(
      disk,
      `fillDisk()
      const cache = open()
      await attempt(cache.start())
      print({ loaded: await cache.getOrSet('k', () => 'loaded') })`,
      16,
    )
    expect(facts).toEqual({ codes: [disk === 'tmpfs' ? 'DISK_FULL' : 'FILE_IO'], loaded: 'loaded' })
  })

  it.each([
    ['is in use', '', 400],
    ['was just opened', 'await cache.close(); cache = open(); await cache.start()', 400],
    ['is closed', 'await cache.close(); cache = open()', 400],
  ])('the cache recovers if another program fills the disk while the cache %s', async (_state, prepare, kept) => {
    const { codes, ...facts } = await run(
      disk,
      `let cache = open()
      await write(cache, 0, 500)
      ${prepare}
      fillDisk()
      await attempt(cache.delete('k1'))
      const left = (await count(cache)) + 1
      await write(cache, 500, 1500)
      print({ kept: left >= ${kept}, deleted: !(await cache.has('k1')), last: await cache.has('k1499') })`,
    )
    expect(facts).toEqual({ kept: true, deleted: true, last: true })
    expect(codes).toEqual(disk === 'tmpfs' ? [] : codes.slice(0, 5).fill('FILE_IO'))
  })

  it('the cache evicts entries to make room for a large value', async () => {
    const facts = await run(
      disk,
      `const cache = open()
      await write(cache, 0, 2000)
      await cache.set('large', Buffer.alloc(2_000_000, 1))
      await write(cache, 2000, 2005)
      print({ bytes: (await cache.get('large')).length })`,
    )
    expect(facts.bytes).toBe(2_000_000)
  })
})

it.runIf(process.platform === 'linux').each([1000, 3000])(
  'under a file size limit of %i KiB, writes, deletes, and renewals keep working, and sessions survive',
  async (kibibytes) => {
    const facts = await run(
      'limit',
      `const cache = open()
      const sessions = cache.namespace('sessions', { originals: true })
      await write(sessions, 0, 10)
      await write(cache, 0, 800)
      await attempt(sessions.delete('k0'))
      await attempt(sessions.touch('k1', '1d'))
      print({ sessions: await count(sessions), last: await cache.has('k799') })`,
      kibibytes,
    )
    expect(facts).toEqual({ codes: [], sessions: 9, last: true })
  },
)

describe.runIf(canMount)('when the disk is full or nearly full', () => {
  it.each([50, 500])('reads and background maintenance keep all %i entries', async (entries) => {
    const facts = await run(
      'tmpfs',
      `let cache = open()
      await write(cache, 0, ${entries})
      await cache.close()
      cache = open()
      const before = await count(cache)
      fillDisk()
      for (let i = 0; i < ${entries}; i++) await attempt(cache.get('k' + i))
      await pause(1500)
      freeDisk()
      print({ lost: before - (await count(cache)), discards })`,
    )
    expect(facts).toEqual({ codes: [], lost: 0, discards: [] })
  })

  /** A file with no reserved space and no room in its WAL, so that not even an eviction can be written. */
  const STUCK = `let cache = open()
    await write(cache, 0, 50)
    await cache.close()
    cache = open()
    await cache.start()
    fillDisk()`

  it('writes wait and then succeed if space is freed shortly afterward', async () => {
    const facts = await run(
      'tmpfs',
      `${STUCK}
      setTimeout(freeDisk, 200)
      await Promise.all([attempt(cache.delete('k1')), write(cache, 50, 52)])
      print({ left: await count(cache), discards })`,
    )
    expect(facts).toEqual({ codes: [], left: 51, discards: [] })
  })

  it('writes of new keys fail with DISK_FULL, and existing entries are kept', async () => {
    const facts = await run(
      'tmpfs',
      `${STUCK}
      await attempt(cache.set('new', 1))
      await attempt(cache.increment('n'))
      const loaded = await cache.getOrSet('absent', () => 'loaded')
      print({ left: await count(cache), loaded, discards })`,
    )
    expect(facts).toEqual({ codes: ['DISK_FULL', 'DISK_FULL'], left: 50, loaded: 'loaded', discards: [] })
  })

  it('a rejected transaction changes nothing, and a rejected set removes the old value', async () => {
    const facts = await run(
      'tmpfs',
      `${STUCK}
      await attempt(cache.transaction((txn) => txn.setMany({ k1: 'new', k2: 'new' })))
      await attempt(cache.set('k3', 'new'))
      freeDisk()
      await cache.close()
      cache = open()
      print({ left: await Promise.all(['k1', 'k2', 'k3'].map(async (key) => (await cache.get(key, '')).length)) })`,
    )
    expect(facts).toEqual({ codes: ['DISK_FULL', 'DISK_FULL'], left: [10_000, 10_000, 0] })
  })

  it("rejected writes of new keys don't overflow the retry queue, which would clear the cache", async () => {
    const facts = await run(
      'tmpfs',
      `${STUCK}
      await attempt(cache.setMany(Array.from({ length: 10_100 }, (_, i) => ['new' + i, i])))
      freeDisk()
      await cache.set('new10099', 1)
      await cache.close()
      print({ left: await count(open()) })`,
    )
    expect(facts.left).toBe(51)
  })

  it.each(['before', 'after'])(
    "a rejected set outdates another client's load that ends %s the cleanup",
    async (when) => {
      const facts = await run(
        'tmpfs',
        `${STUCK}
      const other = open()
      const [started, source] = [Promise.withResolvers(), Promise.withResolvers()]
      const loading = other.getOrSet('new', () => (started.resolve(), source.promise))
      await started.promise
      await attempt(cache.set('new', 'newer'))
      freeDisk()
      if (${when === 'after'}) await cache.close()
      source.resolve('older')
      await loading
      await other.close()
      await cache.close()
      print({ isCached: await open().has('new') })`,
      )
      expect(facts).toEqual({ codes: ['DISK_FULL'], isCached: false })
    },
  )

  it.each([
    ['delete', "await attempt(cache.delete('k1'))", 49],
    ['deleteByPrefix', "await attempt(cache.deleteByPrefix('k1'))", 39],
    ['clear', 'await attempt(cache.clear())', 0],
    [
      'delete after a minute without any write',
      "await attempt(cache.increment('n')); const { now } = Date; Date.now = () => now() + 61_000; await attempt(cache.delete('k1'))",
      49,
    ],
  ])('a %s is queued, and the file keeps its sessions', async (_call, code, left) => {
    const facts = await run(
      'tmpfs',
      `const auth = new SqliteCache({ path, namespace: 'auth' })
      await auth.namespace('sessions', { originals: true }).set('ada', 1, '1d')
      await auth.close()
      ${STUCK}
      ${code}
      const isHidden = !(await cache.has('k1'))
      freeDisk()
      await cache.close()
      const session = await new SqliteCache({ path, namespace: 'auth' }).namespace('sessions').get('ada')
      print({ isHidden, session, left: await count(open()), discards })`,
    )
    expect(facts).toMatchObject({ isHidden: true, session: 1, left, discards: [] })
    expect(facts.codes.at(-1)).toBe('DISK_FULL')
  })

  it('writes evict cached entries to make room, but no sessions', async () => {
    const facts = await run(
      'tmpfs',
      `const cache = open()
      const sessions = cache.namespace('sessions', { originals: true })
      await write(sessions, 0, 100)
      await write(cache, 0, 350)
      fillDisk()
      await write(cache, 350, 1000)
      await attempt(sessions.delete('k0'))
      print({ sessions: await count(sessions), last: await cache.has('k999') })`,
    )
    expect(facts).toEqual({ codes: [], sessions: 99, last: true })
  })

  it('writes evict only about as much as they need', async () => {
    const facts = await run(
      'tmpfs',
      `const cache = open()
      await write(cache, 0, 450)
      fillDisk()
      await write(cache, 450, 480)
      await pause(500)
      print({ left: await count(cache) })`,
    )
    expect(facts.codes).toEqual([])
    expect(facts.left).toBeGreaterThan(410)
  })

  it.each([
    ['large', 10_000],
    ['small', 10],
  ])('writes of %s values are rejected during a backup, before the WAL fills the disk', async (_size, bytes) => {
    const facts = await run(
      'tmpfs',
      `const cache = open()
      await write(cache, 0, 100)
      const backup = new (process.getBuiltinModule('node:sqlite').DatabaseSync)(path)
      backup.exec('BEGIN; SELECT count(*) FROM entries')
      const messages = []
      for (let i = 0; messages.length < 300; i++) {
        await cache.set('new' + i, 'v'.repeat(${bytes})).catch(({ code, message }) => messages.push(code + message))
      }
      const during = await cache.has('k0')
      backup.close()
      await attempt(cache.delete('k1'))
      await write(cache, 100, 110)
      const after = await Promise.all(['k0', 'k1', 'new0', 'k109'].map((key) => cache.has(key)))
      print({ during, after, discards, message: messages[0] })`,
    )
    expect(facts).toEqual({
      codes: [],
      during: true,
      after: [true, false, true, true],
      discards: [],
      message: expect.stringMatching(/^DISK_FULL.*such as a backup/),
    })
  })
})
