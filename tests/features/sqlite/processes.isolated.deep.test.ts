import { once } from 'node:events'
import { chmodSync, copyFileSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { numbered, openFile, openRaw, tempFolder, tempPath } from '#kit/clients/cache-files.js'
import { cases } from '#kit/random-cases.js'
import { type FileProcess, fileProcesses } from '../../../packages/distributed/test-support/file-processes.js'

const start = fileProcesses()
const PATIENCE = { timeout: 120_000, interval: 5 }
/** Code that waits until all processes have started. */
const TOGETHER = "console.log('ready'); for await (const _ of process.stdin);"

async function together(count: number, path: string, code: string): Promise<string[]> {
  const processes = Array.from({ length: count }, (_, id) => start(path, `const id = ${id}; ${TOGETHER}\n${code}`))
  await Promise.all(processes.map(({ child }) => once(child.stdout!, 'data')))
  for (const { child } of processes) child.stdin!.end()
  const outputs = await Promise.all(processes.map(({ ended }) => ended))
  return outputs.map((output) => output.replace('ready\n', '').trim())
}

describe('four processes that create the same SQLite file concurrently', () => {
  it('lose none of 40,000 increments, and keep the WAL small', async () => {
    const path = tempPath()
    const outputs = await together(
      4,
      path,
      `const { statSync } = await import('node:fs')
      const cache = new SqliteCache({ path, operationTimeout: 60 })
      const sums = []
      let wal = 0
      for (let i = 0; i < 10_000; i++) {
        sums.push(await cache.increment('count'))
        if (i % 50 === 0) wal = Math.max(wal, statSync(path + '-wal').size)
      }
      console.log(JSON.stringify({ sums, wal }))`,
    )
    const results = outputs.map((output) => JSON.parse(output))
    expect([await openFile(path).get('count'), new Set(results.flatMap(({ sums }) => sums)).size]).toEqual([
      40_000, 40_000,
    ])
    // If the WAL were never restarted, it would reach 330 MB.
    expect(Math.max(...results.map(({ wal }) => wal))).toBeLessThan(40_000_000)
  })

  it("call the loader only once with singleFlight: 'cluster'", async () => {
    const outputs = await together(
      4,
      tempPath(),
      `const cache = new SqliteCache({ path, operationTimeout: 60, loading: { singleFlight: 'cluster', lease: 120 } })
      let misses = 0
      cache.on('miss', () => void (++misses === 10 && cache.increment('arrived')))
      const load = async () => {
        await cache.increment('loads')
        while ((await cache.peek('arrived')) !== 4) await new Promise((resolve) => setTimeout(resolve, 10))
        return 'of ' + id
      }
      const values = await Promise.all(Array.from({ length: 10 }, () => cache.getOrSet('k', load)))
      console.log([...new Set(values)].join(), await cache.get('loads'))`,
    )
    expect(outputs[0]).toMatch(/^of \d 1$/)
    expect(new Set(outputs).size).toBe(1)
  })
})

it("another process takes over a load once a killed process's lease expires", async () => {
  const path = tempPath()
  const loading = { singleFlight: 'cluster', lease: 0.3 } as const
  const holder = start(
    path,
    `const cache = new SqliteCache({ path, operationTimeout: 60, loading: ${JSON.stringify(loading)} })
    await cache.getOrSet('k', () => process.kill(process.pid, 'SIGKILL'))`,
  )
  await holder.ended
  expect(openRaw(path).rows('leases')).toBe(1)
  expect(await openFile(path, { loading }).getOrSet('k', () => 'loaded')).toBe('loaded')
})

it('a process that commits once and exits truncates a WAL that is due for a checkpoint', async () => {
  const path = tempPath()
  const walAfter = async (bytes: number): Promise<number> => {
    const code = `await new SqliteCache({ path, compression: false }).set('${bytes}', 'x'.repeat(${bytes}))`
    await start(path, `${code}; process.exit()`).ended
    return statSync(`${path}-wal`).size
  }
  expect(await walAfter(4_500_000)).toBeGreaterThan(4_500_000)
  expect(await walAfter(1)).toBe(0)
  expect(await openFile(path).get('4500000')).toHaveLength(4_500_000)
})

it("kill -9 during writes doesn't lose acknowledged writes or leave partial transactions", async () => {
  const path = tempPath()
  const accounts = numbered('account ', 20)
  const writer = (name: string): FileProcess =>
    start(
      path,
      `const { writeSync } = await import('node:fs')
      const cache = new SqliteCache({ path, operationTimeout: 60, defaultTtl: '1h' })
      const acknowledge = (line) => writeSync(1, line + '\\n')
      const forever = async (step) => { for (let i = 0; ; i++) await step(i) }
      for (const lane of [0, 1, 2]) forever(async (i) => {
        const key = '${name} ' + lane + ' ' + i
        await cache.set(key, key.repeat(i % 7 ? 10 : 2000), { tags: ['${name}'] })
        if (i % 5) return acknowledge('set ' + key)
        await cache.delete(key)
        acknowledge('deleted ' + key)
      })
      forever(async (i) => {
        const value = ('${name} ' + i).padEnd(5000)
        await cache.transaction((txn) => txn.setMany(${JSON.stringify(accounts)}.map((key) => [key, value])))
        await cache.increment('transactions')
        acknowledge('committed')
      })`,
    )
  let commits = 0
  for (let round = 0; round < Math.max(2, cases(8)); round++) {
    const writers = [writer(`a${round}`), writer(`b${round}`)]
    for (const { child, output } of writers) {
      await vi.waitFor(() => expect(output().split('committed').length).toBeGreaterThan(2 + 3 * round), PATIENCE)
      child.kill('SIGKILL')
    }
    const lines = (await Promise.all(writers.map(({ ended }) => ended))).flatMap((output) => output.split('\n'))
    const cache = openFile(path)
    for (const line of lines) {
      const [, what, key = '', number] = /^(set|deleted) (.+ (\d+))$/.exec(line) ?? []
      if (what === 'set') expect(await cache.get(key), key).toBe(key.repeat(Number(number) % 7 ? 10 : 2000))
      if (what === 'deleted') expect(await cache.has(key), key).toBe(false)
    }
    commits += lines.filter((line) => line === 'committed').length
    expect(await cache.get('transactions')).toBeGreaterThanOrEqual(commits)
    expect([...new Set((await cache.getMany(accounts)).values())]).toEqual([expect.stringMatching(`^[ab]${round} `)])
    await cache.close()
  }
  expect(openRaw(path).prepare('PRAGMA integrity_check').all()).toEqual([['ok']])
})

it("if the file can't grow, writes fail with its path, loads still work, and earlier writes survive", async () => {
  const path = tempPath()
  const { ended } = start(
    path,
    `const fs = process.getBuiltinModule('node:fs')
    const { readFileSync } = fs
    // Like a quota, the limit can't be looked up.
    fs.readFileSync = (file, ...rest) => (file === '/proc/self/limits' ? '' : readFileSync(file, ...rest))
    const cache = new SqliteCache({ path })
    cache.on('error', () => {})
    const value = 'v'.repeat(10_000)
    let stored = 0
    let error
    while (error === undefined) await cache.set('k' + stored, value).then(() => stored++, (cause) => (error = cause))
    const loaded = await cache.getOrSet('loaded', () => value)
    console.log(JSON.stringify({ ...error, message: error.message, stored, works: [loaded, await cache.get('k0')].map((each) => each === value) }))`,
    { command: ['sh', '-c', 'ulimit -f 1000; exec "$0" "$@"', process.execPath] },
  )
  const result = JSON.parse(await ended)
  expect(result).toMatchObject({
    code: 'FILE_IO',
    node: path,
    message: expect.stringContaining(path),
    works: [true, true],
  })
  const values = await openFile(path).getMany(numbered('k', result.stored))
  expect(new Set(values.values())).toEqual(new Set(['v'.repeat(10_000)]))
})

describe('without write permission for the SQLite file or its directory', () => {
  /** Switches to an unprivileged user if necessary, because permissions don't apply to root. */
  function asUser() {
    if (process.getuid!() !== 0) return {}
    const folder = tempFolder()
    chmodSync(folder, 0o755)
    copyFileSync(process.execPath, join(folder, 'node'))
    return { uid: 65_534, gid: 65_534, cwd: folder, command: [join(folder, 'node')] }
  }

  it('set fails with FILE_NOT_WRITABLE and the path, getOrSet still loads, and no file changes', async () => {
    const options = asUser()
    for (const [folderMode, fileMode] of [[0o555], [0o555, 0o666], [0o777, 0o444]]) {
      const path = tempPath()
      const folder = dirname(path)
      if (fileMode !== undefined) {
        await using cache = openFile(path)
        await cache.set('k', 'old')
        chmodSync(path, fileMode)
      }
      const contents = () => readdirSync(folder).map((name) => readFileSync(join(folder, name), 'base64'))
      const before = contents()
      chmodSync(folder, folderMode!)
      onTestFinished(() => chmodSync(folder, 0o700))
      const code = `const cache = new SqliteCache({ path })
        cache.on('error', () => {})
        const { name, code, message } = await cache.set('k', 1).catch((error) => error)
        console.log(name, code, message.includes(path), await cache.getOrSet('k', () => 'loaded'))`
      expect(await start(path, code, options).ended).toBe('CacheConnectionError FILE_NOT_WRITABLE true loaded\n')
      expect(contents()).toEqual(before)
    }
  })
})
