/** Tests the limits on large buffers. The deep test checks how much memory large arguments need. */
import { createHash } from 'node:crypto'
import { TTLCache } from '@mtaio/core'
import { expect, it, vi } from 'vitest'
import { memoize } from '../../../../packages/decorators/src/index.js'

const sizeOf = async (file: { readonly byteLength: number }) => file.byteLength

it('caches a 600 kB buffer under the hash of its contents, although an array that long is too large', async () => {
  const cache = new TTLCache()
  await memoize(cache, sizeOf)(Buffer.alloc(600_000, 7))
  const digest = createHash('sha256')
    .update(`(Buffer(${'07'.repeat(600_000)}))`)
    .digest('hex')
  expect([...cache.sync.keys()]).toEqual([`sizeOf:#${digest}`])
})

it('keeps the snapshot of a buffer off the heap, and restores it if the caller reuses the buffer', async () => {
  const readFirst = memoize(new TTLCache(), async (file: Buffer) => file.readUInt8(0), { when: async () => true })
  const file = Buffer.alloc(2000, 1)
  const iterate = vi.spyOn(Object.getPrototypeOf(Uint8Array.prototype), Symbol.iterator as never)
  const pending = readFirst(file)
  const iterations = iterate.mock.calls.length
  iterate.mockRestore()
  file.fill(2)
  expect([iterations, await pending]).toEqual([0, 1])
})

it.each([
  ['a buffer of over 32 MiB', () => new ArrayBuffer(2 ** 25 + 1)],
  ['a 600 kB buffer with a property', () => Object.assign(Buffer.alloc(600_000), { name: 'a' })],
])('%s bypasses the cache, and the error event suggests `key`', async (_name, create) => {
  const [cache, onError, file] = [new TTLCache(), vi.fn(), create()]
  cache.on('error', onError)
  expect(await memoize(cache, sizeOf)(file)).toBe(file.byteLength)
  expect(cache.size).toBe(0)
  expect(onError.mock.calls[0]![0].message).toMatch(/this large.*pass `key`.*hash/)
})

it('gives binary data the same key in a runtime without Buffer', () => {
  const { keyOf } = memoize(new TTLCache(), sizeOf)
  const bytes = Uint8Array.from([1, 0x0f, 0xa0, 0xff, 2]).subarray(1, 4)
  const withBuffer = keyOf(bytes)
  vi.stubGlobal('Buffer', undefined)
  try {
    expect([withBuffer, keyOf(bytes)]).toEqual(['sizeOf:(Uint8Array(0fa0ff))', 'sizeOf:(Uint8Array(0fa0ff))'])
  } finally {
    vi.unstubAllGlobals()
  }
})
