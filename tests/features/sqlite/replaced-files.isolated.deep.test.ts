/** Tests operators replacing, truncating, or deleting a file that processes have open. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { numbered, openFile, openRaw, tempFolder, tempPath } from '#kit/clients/cache-files.js'
import { fs } from '../../../packages/distributed/src/builtins.js'
import { fileProcesses } from '../../../packages/distributed/test-support/file-processes.js'

const start = fileProcesses()

/**
 * Starts a process that has written `old0` to `old499`, all still in the WAL. `ask` makes it evaluate an expression.
 */
async function holder(path: string) {
  const { child } = start(
    path,
    `let cache = new SqliteCache({ path, operationTimeout: 60 })
    const errors = []
    cache.on('error', ({ code }) => errors.push(code))
    await cache.setMany(${JSON.stringify(numbered('old', 500))}.map((key) => [key, key.repeat(50)]))
    console.log(null)
    for await (const line of (await import('node:readline')).createInterface(process.stdin)) {
      console.log(JSON.stringify((await eval(JSON.parse(line))) ?? null))
    }`,
  )
  const lines = createInterface(child.stdout!)[Symbol.asyncIterator]()
  await lines.next()
  const ask = async (code: string): Promise<unknown> => {
    child.stdin!.write(`${JSON.stringify(code)}\n`)
    return JSON.parse((await lines.next()).value!)
  }
  const kill = async (): Promise<void> => {
    child.kill('SIGKILL')
    await once(child, 'close')
  }
  return { child, ask, kill }
}

async function moveWarmFileTo(path: string, entries = 2000): Promise<void> {
  const warmPath = join(dirname(path), 'warm.db')
  const warm = openFile(warmPath)
  await warm.setMany(numbered('warm', entries).map((key) => [key, key]))
  await warm.close()
  renameSync(warmPath, path)
}

function expectIntact(path: string, entries: number): void {
  const raw = openRaw(path)
  expect([raw.prepare('PRAGMA integrity_check').all(), raw.rows('entries')]).toEqual([[['ok']], entries])
}

function removeLogs(path: string, suffixes = ['-wal', '-shm', '-guard']): void {
  for (const suffix of suffixes) rmSync(path + suffix, { force: true })
}

describe("a SQLite file that's truncated while it's open", () => {
  it('becomes an empty, working cache for all processes', async () => {
    const path = tempPath()
    const first = openFile(path)
    await first.setMany(numbered('first', 2000).map((key) => [key, key]))
    await first.close()
    const holders = await Promise.all([holder(path), holder(path)])
    truncateSync(path)
    for (const { ask } of holders) await ask("cache.increment('n')")
    for (const { ask } of holders) {
      expect(await ask("Promise.all(['first1', 'old1', 'n'].map((key) => cache.get(key, 0)))")).toEqual([0, 0, 2])
    }
    expectIntact(path, 1)
  })
})

describe("a SQLite file that's renamed over the open one", () => {
  it('is used by every process from its next call on', async () => {
    const path = tempPath()
    const holders = await Promise.all([holder(path), holder(path), holder(path)])
    await moveWarmFileTo(path)
    await Promise.all(holders.map(({ ask }) => ask("cache.increment('n')")))
    for (const { ask } of holders) {
      expect(await ask("Promise.all(['old1', 'warm1', 'n'].map((key) => cache.get(key, 0)))")).toEqual([0, 'warm1', 3])
    }
    expectIntact(path, 2001)
  })

  it.each(['a moment', 'a write'])(
    "doesn't inherit the old WAL when it's moved %s after the -guard file is deleted",
    async (delay) => {
      const path = tempPath()
      const cache = openFile(path)
      await cache.set('old', 1)
      const warm = openFile(`${path}.warm`)
      await warm.set('warm', 2)
      await warm.close()
      removeLogs(path, ['-guard'])
      if (delay === 'a write') await cache.set('old', 3)
      renameSync(`${path}.warm`, path)
      const next = delay === 'a write' ? openFile(path) : cache
      await next.set('new', 4)
      expect([await next.get('old'), await next.get('warm')]).toEqual([undefined, 2])
      expectIntact(path, 2)
    },
  )

  it.each(['frozen', 'killed'])("doesn't inherit the WAL of a process that's %s", async (state) => {
    const path = tempPath()
    const { child, ask, kill } = await holder(path)
    await (state === 'killed' ? kill() : child.kill('SIGSTOP'))
    await moveWarmFileTo(path)
    const cache = openFile(path)
    expect([await cache.get('old1'), await cache.delete('warm1')]).toEqual([undefined, true])
    if (child.kill('SIGCONT')) expect(await ask("cache.get('warm2')")).toBe('warm2')
    expectIntact(path, 1999)
  })

  it('is not damaged by processes that are opening or closing it at that moment', async () => {
    const path = tempPath()
    const holders = await Promise.all([holder(path), holder(path)])
    const reopening = `(async () => {
      const codes = []
      for (let i = 0; !(await cache.has('stop').catch(({ code }) => void codes.push(code))) && codes.length === 0; i++) {
        await cache.set('k' + i, 'v'.repeat(5000)).catch(({ code }) => codes.push(code))
        await cache.close()
        cache = new SqliteCache({ path, operationTimeout: 60 })
      }
      return codes
    })()`
    const failures = Promise.all(holders.map(({ ask }) => ask(reopening)))
    for (let round = 0; round < 40; round++) {
      await moveWarmFileTo(path, round < 10 ? 2000 : 1)
      const [writer, reader] = [openFile(path, { operationTimeout: 60 }), openFile(path, { operationTimeout: 60 })]
      await writer.set('round', round)
      expect(await reader.get('round')).toBe(round)
      await Promise.all([writer.close(), reader.close()])
    }
    await openFile(path, { operationTimeout: 60 }).set('stop', 1)
    expect(await failures).toEqual([[], []])
  })

  it('stays intact, and the old WAL is removed, when a process closes the old file', async () => {
    const path = tempPath()
    const { ask } = await holder(path)
    await moveWarmFileTo(path)
    await ask('cache.close()')
    expect(readdirSync(dirname(path))).toEqual(['cache.db'])
    expectIntact(path, 2000)
  })
})

it("a replacement file doesn't inherit a killed process's WAL, even if it reuses the inode", async () => {
  const [path, warmPath] = [tempPath(), tempPath()]
  await moveWarmFileTo(warmPath)
  await (await holder(path)).kill()
  // This is what `tar x` does. Most file systems reuse the inode. Editing the guard file simulates that on the others,
  // and on a busy machine.
  const former = statSync(path).ino
  rmSync(path)
  copyFileSync(warmPath, path)
  const guard = openRaw(`${path}-guard`)
  const { ino } = statSync(path)
  guard.exec(
    `UPDATE owner SET file = '${ino}'; UPDATE birth SET owner = '${ino}' || substr(owner, ${`${former}`.length + 1})`,
  )
  guard.close()
  const cache = openFile(path)
  expect([await cache.get('old1'), await cache.get('warm1')]).toEqual([undefined, 'warm1'])
  expectIntact(path, 2000)
})

it("a killed process's WAL is kept even if the file's mode and timestamps have changed", async () => {
  const path = tempPath()
  await (await holder(path)).kill()
  chmodSync(path, 0o660)
  utimesSync(path, new Date(), new Date())
  expect(await openFile(path).has('old499')).toBe(true)
})

describe("when an open cache's WAL files are deleted", () => {
  it('a new client waits for the running process to checkpoint them, so no writes are lost', async () => {
    const path = tempPath()
    const { ask } = await holder(path)
    await ask("cache.delete('old1')")
    removeLogs(path)
    const cache = openFile(path, { clock: { now: () => 0 } })
    await cache.set('k', 'new')
    expect([await ask("cache.get('k')"), await cache.has('old1')]).toEqual(['new', false])
    expectIntact(path, 500)
  })

  it('all processes switch to an empty file if the one that has them open is frozen', async () => {
    const path = tempPath()
    const { child, ask } = await holder(path)
    child.kill('SIGSTOP')
    removeLogs(path)
    const cache = openFile(path)
    await cache.set('k', 'new')
    expect(cache.errors).toMatchObject([{ code: 'FILE_DAMAGED', message: expect.stringContaining('an empty one') }])
    child.kill('SIGCONT')
    expect(await ask("cache.get('k')")).toBe('new')
    expectIntact(path, 1)
  })

  it('the cache switches to an empty file if another program starts a second WAL', async () => {
    const path = tempPath()
    const { child, ask } = await holder(path)
    child.kill('SIGSTOP')
    removeLogs(path)
    openRaw(path).exec('PRAGMA user_version = 1')
    child.kill('SIGCONT')
    await ask("cache.set('k', 'new')")
    expect([await openFile(path).get('k'), await ask('errors')]).toEqual(['new', ['FILE_DAMAGED']])
  })

  it.each(['-wal', '-shm'])("processes still see each other's writes if only the %s file is gone", async (suffix) => {
    const path = tempPath()
    const { ask } = await holder(path)
    removeLogs(path, [suffix])
    const cache = openFile(path)
    await cache.start()
    await ask("cache.set('a', 1)")
    await cache.set('b', 2)
    expect([await cache.get('a'), await ask("cache.get('b')")]).toEqual([1, 2])
  })
})

it("never starts a second WAL for a file that it can't replace, such as one that two containers mount", async () => {
  const [path, mounted] = [tempPath(), tempPath()]
  const { ask } = await holder(path)
  // Like a mount point, this path has its own WAL files, and nothing can be renamed over it.
  linkSync(path, mounted)
  mkdirSync(`${mounted}-new`)
  const cache = openFile(mounted)
  await expect(cache.get('old1')).rejects.toMatchObject({ code: 'FILE_IO' })
  await expect(cache.delete('old1')).rejects.toMatchObject({ code: 'FILE_IO' })

  await ask('cache.close()')
  expect([await cache.has('old1'), await cache.has('old2')]).toEqual([false, true])
})

it('never starts a second WAL for a file that looks damaged without its own, as during a checkpoint', async () => {
  const [path, mounted] = [tempPath(), tempPath()]
  await holder(path)
  linkSync(path, mounted)
  writeFileSync(path, readFileSync(path).fill(0xff, 100), { flag: 'r+' })
  await expect(openFile(mounted).get('old1')).rejects.toMatchObject({ code: 'FILE_DAMAGED' })
  expect(existsSync(`${mounted}-wal`)).toBe(false)
})

describe('a WAL that appears just after the cache has found none', () => {
  /** Asserts that opening the file fails with `code`, and leaves its WAL in place. */
  async function expectLogKept(path: string, code: string): Promise<void> {
    const log = `${path}-wal`
    const { ino, size } = statSync(log)
    const exists = fs().existsSync
    const lookup = vi.spyOn(fs(), 'existsSync').mockImplementation((file) => file !== log && exists(file))
    onTestFinished(() => lookup.mockRestore())
    await expect(openFile(path).get('k')).rejects.toMatchObject({ code })
    expect(statSync(log)).toMatchObject({ ino, size })
  }

  it.each([
    ["holds another program's data", 'SELECT 1'],
    ['is empty, but another program is using it', 'PRAGMA wal_checkpoint(TRUNCATE)'],
  ])('is never removed if it %s', async (_, statement) => {
    const path = tempPath()
    const program = openRaw(path)
    program.exec(`PRAGMA journal_mode = WAL; CREATE TABLE orders (id); INSERT INTO orders VALUES (1); ${statement}`)
    await expectLogKept(path, 'FOREIGN_FILE')
    program.exec('INSERT INTO orders VALUES (2)')
    expect(openRaw(path).rows('orders')).toBe(2)
  })

  it("is never removed if it holds another process's entries, and the file can't be replaced", async () => {
    const path = tempPath()
    await holder(path)
    mkdirSync(`${path}-new`)
    await expectLogKept(path, 'FILE_IO')
    expectIntact(path, 500)
  })
})

it("a delete applies to the new file right after the cache's directory is removed and recreated", async () => {
  const path = join(tempFolder(), 'cache', 'cache.db')
  const { ask } = await holder(path)
  rmSync(dirname(path), { recursive: true })
  const cache = openFile(path)
  await cache.set('k', 'outdated')
  expect([await ask("cache.delete('k')"), await cache.has('k')]).toEqual([true, false])
})

it("after git clean, a new cache doesn't share the -shm file of a process that still has the old one open", async () => {
  const project = tempFolder()
  const path = join(project, '.cache', 'cache.db')
  // Git's own variables, which are set in hooks, would point these commands at the developer's repository.
  const env = { PATH: process.env.PATH }
  execFileSync('git', ['init', '--quiet'], { cwd: project, env })
  const { child, ask } = await holder(path)
  child.kill('SIGSTOP')
  execFileSync('git', ['clean', '-fd'], { cwd: project, env })
  await openFile(path).set('k', 'new')
  child.kill('SIGCONT')
  expect(await ask("cache.get('k')")).toBe('new')
  expectIntact(path, 1)
})

it("a copy of the cache's directory keeps the commits in its WAL, even with a corrupted -guard file", async () => {
  const path = tempPath()
  await (await holder(path)).kill()
  for (const isDamaged of [false, true]) {
    const copy = tempPath()
    cpSync(dirname(path), dirname(copy), { recursive: true })
    if (isDamaged) writeFileSync(`${copy}-guard`, 'torn by a power failure')
    expect(await openFile(copy).has('old499')).toBe(true)
  }
})

it('creates the target file and its directory if the path is a dangling symlink', async () => {
  const folder = tempFolder()
  symlinkSync('second.db', join(folder, 'first.db'))
  symlinkSync('data/cache.db', join(folder, 'second.db'))
  await openFile(join(folder, 'first.db')).set('k', 1)
  expect([
    existsSync(join(folder, 'data/cache.db-wal')),
    await openFile(join(folder, 'data/cache.db')).get('k'),
  ]).toEqual([true, 1])
})
