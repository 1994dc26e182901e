import vm from 'node:vm'
import { CacheKeyError } from '@mtaio/exceptions'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { ClassMarks } from '../names/marks.js'
import { spellArguments } from './argument-key.js'
import { Snapshot } from './snapshot.js'

const keyOf = (value: unknown): string => spellArguments([value], new ClassMarks()).plain

afterEach(() => void vi.useRealTimers())

it.each([
  ['new Date(5)', '1970-01-01T00:00:00.005Z'],
  ['/a/g', '(RegExp(["a","g","0"]))'],
  ['new Map([[1, 2]])', '(Map(["1","2"]))'],
  ['new Set([1])', '(Set("1"))'],
  ['new ArrayBuffer(1)', '(ArrayBuffer(00))'],
  ['new DataView(new ArrayBuffer(1))', '(DataView(00))'],
  ['Float16Array.of(1)', '(Float16Array(003c))'],
  ['Uint8Array.of(255)', '(Uint8Array(ff))'],
])('%s has the same key in every realm', (source, key) => {
  expect([keyOf(vm.runInThisContext(source)), keyOf(vm.runInNewContext(source))]).toEqual([key, key])
})

it.each(['Date', 'Map', 'URLSearchParams'])(
  'rejects an argument whose class extends the built-in %s under the same name',
  (name) => {
    const value = vm.runInThisContext(`((Base) => new (class ${name} extends Base {})())(${name})`)
    expect(() => keyOf(value)).toThrow(CacheKeyError)
  },
)

it("the groups of a URLPattern have an object literal's key", () => {
  const groups = vm.runInThisContext("new URLPattern({ pathname: '/:id' }).exec('https://a.test/7').pathname.groups")
  expect(keyOf(groups)).toBe(keyOf({ id: '7' }))
})

it('rejects an argument that inherits data through an empty prototype', () => {
  expect(() => keyOf(Object.create(Object.create({ tenant: 1 })))).toThrow(CacheKeyError)
  const tenants = new Proxy({}, { get: (target, name) => (name === 'tenant' ? 1 : Reflect.get(target, name)) })
  expect(() => keyOf(Object.create(tenants))).toThrow(CacheKeyError)
})

it("raw JSON isn't mistaken for an object with the same property, or turned into one", () => {
  const raw = vm.runInThisContext("JSON.rawJSON('1')")
  const lookalike = Object.assign(Object.create(null), raw)
  const marks = new ClassMarks()
  expect(spellArguments([raw], marks)).not.toEqual(spellArguments([lookalike], marks))
  expect(JSON.stringify(Snapshot.take([{ raw }], false).restore([{ raw }], true))).toBe('[{"raw":1}]')
})

describe.each([
  ['useFakeTimers', () => vi.useFakeTimers({ now: 5 })],
  ['setSystemTime', () => vi.setSystemTime(5)],
])('a Date argument created after vi.%s', (_name, fake) => {
  it('has the same key as a real Date, even after the fake timers are reinstalled', () => {
    fake()
    const date = new Date()
    vi.useRealTimers()
    fake()
    expect([keyOf(date), keyOf(new Date())]).toEqual(['1970-01-01T00:00:00.005Z', '1970-01-01T00:00:00.005Z'])
  })

  it('is restored from the argument snapshot if the caller mutates it', () => {
    fake()
    const date = new Date()
    const snapshot = Snapshot.take([date], false)
    date.setTime(6)
    expect(snapshot.restore([date], false).map(Number)).toEqual([5])
  })

  it("is rejected if it's an instance of a Date subclass", () => {
    fake()
    class Zoned extends Date {}
    expect(() => keyOf(Object.setPrototypeOf(new Date(), Zoned.prototype))).toThrow(CacheKeyError)
  })
})
