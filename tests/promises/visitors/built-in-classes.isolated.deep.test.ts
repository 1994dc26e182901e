/// <reference lib="esnext" />
/**
 * Every class that Node.js defines globally is either supported or refused, as a value and as an argument. When a new
 * release of Node.js fails this test, add its class to `SAMPLES`.
 */
import { execFileSync } from 'node:child_process'
import { inspect, isDeepStrictEqual } from 'node:util'
import { CacheKeyError, CacheSerializationError } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { spellArguments } from '../../../packages/decorators/src/keys/argument-key.js'
import { ClassMarks } from '../../../packages/decorators/src/names/marks.js'

/** Lists the classes in another process, because test libraries add globals to this one. */
const LIST_CLASSES = `
  const namesIn = (object) => Object.getOwnPropertyNames(object).filter((name) => /^[A-Z]/.test(name) && name !== 'UTC')
  const classesIn = (object) => namesIn(object).filter((name) => typeof object[name] === 'function')
  const nested = (name) => classesIn(Object(globalThis[name])).map((inner) => name + '.' + inner)
  JSON.stringify([...classesIn(globalThis), ...namesIn(globalThis).flatMap(nested)])`
const CLASSES: string[] = JSON.parse(execFileSync(process.execPath, ['-p', LIST_CLASSES], { encoding: 'utf8' }))

/** Returns an instance whose content depends on `n`, which is 1 or 2. */
type Sample = (type: any, n: number) => unknown

const numbered: Sample = (type, n) => new type(n)
const named: Sample = (type, n) => new type(`text ${n}`)
const emptyModule = () => new (classOf('WebAssembly.Module'))(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0))

function closed<T extends { close(): void }>(resource: T): T {
  resource.close()
  return resource
}

/** The classes that need arguments or are supported. The first pattern that matches a name applies. */
const SAMPLES: [RegExp, Sample][] = [
  [/^Object$/, (_, n) => ({ n })],
  [/^(Array|Set)$/, (type, n) => (type === Set ? new Set([n]) : [n])],
  [/^(Symbol|BigInt)$/, (type, n) => Object(type(n))],
  [/^Big(Int|Uint)64Array$/, (type, n) => type.of(BigInt(n))],
  [/^(Int|Uint|Float)\d+(Clamped)?Array$/, (type, n) => type.of(n)],
  [/^Buffer$/, (_, n) => Buffer.of(n)],
  [/^ArrayBuffer$/, (_, n) => Uint8Array.of(n).buffer],
  [/^DataView$/, (_, n) => new DataView(Uint8Array.of(n).buffer)],
  [/^Map$/, (_, n) => new Map([[1, n]])],
  [/^RegExp$/, (_, n) => Object.assign(/a/g, { lastIndex: n })],
  [/^AggregateError$/, (_, n) => new AggregateError([new RangeError(`${n}`)], 'all', { cause: n })],
  [/^SuppressedError$/, (_, n) => new SuppressedError(new RangeError(`${n}`), n, 'both')],
  [/^DOMException$/, (_, n) => new DOMException(`${n}`, { name: 'AbortError', cause: n })],
  [/Error$|Event$|^(URLSearchParams|PerformanceMark)$/, named],
  [/^URL$/, (_, n) => new URL(`https://user:secret@example.com:8080/ä?n=${n}#top`)],
  [/^Temporal\.Instant$/, (type, n) => new type(BigInt(n))],
  [/^Temporal\.ZonedDateTime$/, (type, n) => new type(0n, n === 1 ? 'Europe/Berlin' : 'Europe/Paris')],
  [/^Temporal\.Duration$/, (type, n) => type.from(n === 1 ? { seconds: 2 } : { milliseconds: 2000 })],
  [/^Temporal\./, (type, n) => new type(n, 2, ...(/Date|PlainTime/.test(type.name) ? [3] : []))],
  [/^(Date|Number|String|Boolean|SharedArrayBuffer)$/, numbered],
  [/^(Promise|FinalizationRegistry|PerformanceObserver|WebAssembly\.Suspending)$/, (type) => new type(() => {})],
  [/^Proxy$/, (_, n) => new Proxy({ n }, {})],
  [/^Iterator$/, (_, n) => [n].values().map(String)],
  [/^WeakRef$/, () => new WeakRef(SAMPLES)],
  [/^File$/, (_, n) => new File([`${n}`], 'name')],
  [/QueuingStrategy$/, (type, n) => new type({ highWaterMark: n })],
  [/ompressionStream$/, (type) => new type('gzip')],
  [/^ReadableStream(Default|BYOB)Reader$/, (type) => new type(new ReadableStream({ type: 'bytes' }))],
  [/^WritableStreamDefaultWriter$/, (type) => new type(new WritableStream())],
  [/^BroadcastChannel$/, () => closed(new BroadcastChannel('built-in-classes'))],
  [/^MessagePort$/, () => closed(new MessageChannel().port1)],
  [/^Request$/, (_, n) => new Request(`https://example.com/${n}`)],
  // A real instance would connect.
  [/^WebSocket$/, (type) => Object.create(type.prototype)],
  [/^Intl\.Locale$/, (type) => new type('de')],
  [/^Intl\.DisplayNames$/, (type) => new type('de', { type: 'region' })],
  [/^WebAssembly\.Module$/, emptyModule],
  [/^WebAssembly\.Instance$/, (type) => new type(emptyModule())],
  [
    /^WebAssembly\.(Table|Memory|Global|Tag)$/,
    (type) => new type({ element: 'anyfunc', initial: 0, value: 'i32', parameters: [] }),
  ],
  [/^WebAssembly\.Exception$/, (type) => new type(new (classOf('WebAssembly.Tag'))({ parameters: [] }), [])],
]

/** The classes whose instances must be stored. Refusing any other is fine. */
const STORED =
  /^(Object|Map|Set|Date|RegExp|URL|DOMException|DataView|(Array)?Buffer|\w*Array|Temporal\.\w+|(Eval|Range|Reference|Syntax|Type|URI|Aggregate|Suppressed)?Error)$/

function classOf(path: string): any {
  return path.split('.').reduce((owner, name) => Reflect.get(owner, name), globalThis)
}

function instanceOf(name: string, n: number): unknown {
  const type = classOf(name)
  const sample = SAMPLES.find(([pattern]) => pattern.test(name))?.[1]
  if (sample !== undefined) return sample(type, n)
  try {
    return new type()
  } catch (error) {
    // Only the runtime can create the instances of some classes.
    if (/Illegal constructor/.test(String(error))) return Object.create(type.prototype)
    throw error
  }
}

/** Includes what deep equality misses, such as the units of a duration. */
function appearanceOf(value: any): unknown[] {
  const getters = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(value)))
    .filter(([, property]) => property.get !== undefined)
    .map(([name]) => inspect(value[name]))
  return [value.constructor, inspect(value, { depth: null }), JSON.stringify(getters)]
}

it('lists global and nested classes', () => {
  expect(CLASSES).toEqual(expect.arrayContaining(['Map', 'URLPattern', 'Intl.Collator', 'Temporal.Instant']))
})

describe.each(CLASSES)('an instance of %s', (name) => {
  it('is either returned whole or refused', async () => {
    const cache = createCache('memory:')
    onTestFinished(() => cache.close())
    const [value, other] = [instanceOf(name, 2), instanceOf(name, 1)]
    const refusal = await cache.set('key', { value }).catch((error: unknown) => error)
    if (refusal !== undefined) {
      expect(refusal).toBeInstanceOf(CacheSerializationError)
      expect(name).not.toMatch(STORED)
      return
    }
    const { value: copy } = (await cache.get('key')) as { value: unknown }
    // Compare a proxy by its target's content, which `inspect` would label.
    const original = name === 'Proxy' ? { ...(value as object) } : value
    expect(appearanceOf(copy)).toEqual(appearanceOf(original))
    expect(isDeepStrictEqual(copy, value)).toBe(true)
    // Without samples that differ, the checks above would also pass for an empty copy.
    expect(isDeepStrictEqual([copy, appearanceOf(copy)], [other, appearanceOf(other)])).toBe(false)
  })

  it('is either keyed by its content or refused', () => {
    const values = [1, 1, 2].map((n) => instanceOf(name, n))
    const marks = new ClassMarks()
    let keys: string[]
    try {
      keys = values.map((value) => JSON.stringify(spellArguments([value], marks)))
    } catch (error) {
      expect(error).toBeInstanceOf(CacheKeyError)
      return
    }
    expect(keys[1]).toBe(keys[0])
    expect(keys[2]).not.toBe(keys[0])
  })
})
