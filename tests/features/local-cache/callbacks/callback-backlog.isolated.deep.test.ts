/** Tests programs that trigger more callbacks than the cache runs in one event loop turn. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { TTLCache } from '../../../../packages/core/src/index.js'
import { runWithCore, runWithCoreFor } from '../../../../packages/core/test-support/core-process.js'

/** Expects a program to exit without warnings, and with this value in its `calls` variable. */
async function expectCalls(calls: number, program: string): Promise<void> {
  const counting = `let calls = 0; process.on('exit', () => console.log(calls)); ${program}`
  expect(await runWithCore(counting, '--max-old-space-size=256')).toEqual({ code: 0, stdout: `${calls}\n`, stderr: '' })
}

describe('when a very large cache is cleared, onEvicted receives every entry', () => {
  it.each([
    ['close() resolves', 'await cache.close(); process.exit()'],
    ['the process exits', 'cache.sync.clear()'],
    ['two bursts end', 'cache.sync.clear(); await new Promise((r) => setTimeout(r)); calls = 0; fill(); cache.clear()'],
  ])('before %s', (_, end) =>
    expectCalls(
      250_000,
      `const cache = new TTLCache({ evictionReasons: ['cleared'], onEvicted: () => { calls++ } })
      const fill = () => { for (let i = 0; i < 250_000; i++) cache.sync.set('k' + i, i) }
      fill()
      cache.on('hit', () => {})
      await cache.get('k0')
      ${end}`,
    ),
  )

  it('even if each callback triggers another event', () =>
    expectCalls(
      350_000,
      `const cache = new TTLCache({ evictionReasons: ['cleared'], onEvicted: (key) => cache.sync.get(key) })
      cache.on('miss', () => calls++)
      for (let i = 0; i < 350_000; i++) cache.sync.set('k' + i, i)
      cache.sync.clear()
      await cache.flush()
      process.exit()`,
    ))
})

describe('the queue of pending callbacks stays bounded', () => {
  it.each([
    ['set', 'cache.sync.set(key, i)'],
    ['set', 'await cache.set(key, i)'],
    ['set', 'await cache.add(key, i)'],
    ['set', 'await cache.increment(key)'],
    ['set', 'await cache.setMany([[key, i]])'],
    ['set', 'await cache.transaction((txn) => txn.set(key, i))'],
    ['load', 'await cache.getOrSet(key, async () => i)'],
    ['load', 'await cache.getOrSetMany([key], () => [[key, i]])'],
    ['delete', 'cache.sync.set(key, i); await cache.delete(key)'],
    ['delete', 'cache.sync.set(key, i); await cache.take(key)'],
    ['miss', 'await cache.get(key)'],
  ])('for %s events from %s', (event, step) =>
    expectCalls(
      105_000,
      `const cache = new TTLCache({ maxSize: 10 })
      cache.on('${event}', () => calls++)
      for (let i = 0; i < 105_000; i++) {
        const key = 'k' + i
        ${step}
        if (i - calls > 1000) throw new Error('the backlog is too long')
      }`,
    ),
  )

  it.each([
    ['is synchronous', '() => { calls++ }'],
    ['awaits a write', 'async (key) => { await cache.delete(key); calls++ }'],
    ['sometimes never settles', '() => ++calls % 100 || new Promise(() => {})'],
  ])('if onEvicted %s', (_, onEvicted) =>
    expectCalls(
      499_000,
      `const cache = new TTLCache({ maxSize: 1000, onEvicted: ${onEvicted} })
      for (let i = 0; i < 500_000; i++) await cache.set('k' + i, Array(128).fill(i))`,
    ),
  )
})

it.each([
  ["deleteByTag('all')", 195_000, 'immediately'],
  ['clear()', 150_000, 'after an await'],
])(
  '%s removes %i entries in a 224 MB heap if onEvicted deletes their children %s',
  { timeout: 130_000 },
  async (removal, count, when) => {
    const program = `
    let calls = 0
    const cache = new TTLCache({
      evictionReasons: ['deleted', 'cleared'],
      async onEvicted(key, value) {
        ${when === 'immediately' ? '' : 'await null'}
        if (value.child) await cache.delete(value.child)
        calls++
      },
    })
    const parents = cache.namespace('parents')
    for (let i = 0; i < ${count}; i++) {
      parents.sync.set('k' + i, { child: 'child' + i }, { tags: ['all'] })
      cache.sync.set('child' + i, i)
    }
    await parents.${removal}
    await cache.flush()
    console.log(calls)`
    const outcome = await runWithCoreFor(120_000, program, '--max-old-space-size=224')
    expect(outcome).toEqual({ code: 0, stdout: `${2 * count}\n`, stderr: '' })
  },
)

it('thousands of loaders can await flush() while thousands of write-backs are in flight', () =>
  expectCalls(
    5000,
    `const saved = new Map()
    const cache = new TTLCache({
      maxSize: 1,
      async onEvicted(key, value) {
        await new Promise(setImmediate)
        saved.set(key, value)
      },
    })
    cache.sync.set('k0', 0)
    for (let i = 0; i < 5000; i++) {
      cache.sync.set('k' + (i + 1), i + 1)
      const load = ({ key }) => cache.flush().then(() => saved.get(key))
      cache.getOrSet('k' + i, load).then((value) => value === i && calls++)
    }`,
  ))

it("writes don't wait for fake timers, and close() delivers the whole backlog", async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  let calls = 0
  const cache = new TTLCache({ maxSize: 1, onEvicted: () => void calls++ })
  for (let index = 0; index <= 210_000; index++) await cache.set(`k${index}`, index)
  await cache.close()
  expect(calls).toBe(210_000)
})

it('flush() resets the callback budget, so later callbacks still run immediately', async () => {
  let calls = 0
  const cache = new TTLCache({ maxSize: 1, onEvicted: () => void calls++ })
  for (let index = 0; index <= 100_500; index++) {
    await cache.set(`k${index}`, index)
    if (index === 99_000) await cache.flush()
  }
  expect(calls).toBe(100_500)
})

it('flush() resumes callback delivery after a CALLBACK_LOOP error', async () => {
  let writes = 0
  const write = () => cache.sync.set(`k${writes++}`, 1)
  let onEvicted = write
  const cache: TTLCache = new TTLCache({ maxSize: 1, onEvicted: () => onEvicted() })
  const reported = new Promise((resolve) => cache.on('error', resolve))
  write()
  write()
  expect(await reported).toMatchObject({ code: 'CALLBACK_LOOP' })
  onEvicted = vi.fn()
  await cache.flush()
  write()
  expect(onEvicted).toHaveBeenCalledOnce()
})

it.each([
  ['writes twice', '() => { write(); write() }'],
  ['awaits two writes', 'async () => { await null; await write(); await write() }'],
  ['causes another event first', 'async (key) => { await cache.get(key); await write() }'],
  ['writes through another cache', 'async (key) => { await null; await other.set(key, 1) }'],
  ['returns no promise', '() => { Promise.resolve().then(write) }'],
])('an infinite callback loop is reported once and lets the process exit if onEvicted %s', async (_, onEvicted) => {
  const outcome = await runWithCore(`
    let writes = 0
    const write = () => cache.set('k' + writes++, 1)
    const cache = new TTLCache({ maxSize: 1, onEvicted: ${onEvicted} })
    const other = new TTLCache({ maxSize: 1, onEvicted: async () => { await null; await write() } })
    cache.on('miss', () => {})
    for (const each of [cache, other]) each.on('error', (error) => console.log(error.code))
    await Promise.all(Array.from({ length: 10 }, write))
  `)
  expect(outcome).toEqual({ code: 0, stdout: 'CALLBACK_LOOP\n', stderr: '' })
})
