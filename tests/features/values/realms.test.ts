import vm from 'node:vm'
import { afterEach, expect, it, vi } from 'vitest'
import { Encryption } from '../../../packages/distributed/src/codec/encryption.js'
import { ValueCodec } from '../../../packages/distributed/src/codec/value-codec.js'

afterEach(() => void vi.useRealTimers())

it.each([
  ['useFakeTimers', () => vi.useFakeTimers({ now: 5 })],
  ['setSystemTime', () => vi.setSystemTime(5)],
])('encodes a Date created after %s like a real Date, but still rejects a subclass', (_name, fake) => {
  const codec = new ValueCodec()
  const real = codec.encode('key', { at: new Date(5) })
  fake()
  class Zoned extends Date {}
  const at = new Date()
  expect(codec.encode('key', { at })).toEqual(real)
  expect(() => codec.encode('key', Object.setPrototypeOf(new Date(), Zoned.prototype))).toThrow('without its methods')
  vi.useRealTimers()
  expect(codec.encode('key', { at })).toEqual(real)
})

it('accepts a Uint8Array from another VM context as an encryption key or codec output', () => {
  const bytes: Uint8Array = vm.runInNewContext('new Uint8Array(32)')
  expect(new Encryption(bytes).isOn).toBe(true)
  const codec = new ValueCodec({ codec: { encode: () => bytes, decode: () => 'value' } })
  expect(codec.encode('key', 'value').payload).toEqual(new Uint8Array(32))
})
