/** Tests which declaration changes count as breaking, and which ones require keeping the earlier release's report. */
import ts from 'typescript'
import { describe, expect, it } from 'vitest'
import { ModuleComparison } from './module-comparison.js'
import type { Demand } from './type-comparison.js'

const RELEASED = `
export type Duration = number | string
export type Cause = 'capacity' | 'expired'
export type Events<T> = { hit: [key: string, value: T]; miss: [key: string] }
export interface SetOptions { ttl?: Duration; tags?: readonly string[]; mode?: 'process' | 'cluster' }
export interface Codec { encode(value: unknown): Uint8Array }
export interface Stats { readonly hits: number }
export interface Cache<T> {
  get(key: string): Promise<T | undefined>
  get<D>(key: string, fallback: D): Promise<T | D>
  set(key: string, value: T, options?: Duration | SetOptions): Promise<void>
  namespace<V extends T>(name: string): Cache<V>
  stats(): Stats
}
export declare class Store<T> {
  constructor(cache: Cache<T>, options?: { codec?: Codec; onEvicted?: (key: string, cause: Cause) => void })
  size(): number
  protected hook(): void
  static of(): void
}
export declare function restore(entries: readonly Stats[]): void
export { Store as OldStore }
`

type Change = [name: string, before: string, after: string]

const HARMLESS: Change[] = [
  ['nothing', '', ''],
  ['a new export', 'export type Duration', 'export const more = 1; export type Duration'],
  ['a new option', 'ttl?:', 'weight?: number; ttl?:'],
  ['a wider option', 'number | string', 'number | string | (() => number)'],
  ['a new value of an option', "'process' |", "'process' | 'machine' |"],
  ['a new value of a result', "'capacity' |", "'capacity' | 'deleted' |"],
  ['a new method of a cache, which is also an argument', 'stats():', 'clear(): void; stats():'],
  ['a new field of a result', 'stats(): Stats', 'stats(): Stats & { misses: number }'],
  ['a new optional parameter', 'size()', 'size(exact?: boolean)'],
  ['a new overload', 'size(): number', 'size(all: true): string; size(): number'],
  ['a new argument of a callback', 'cause: Cause)', 'cause: Cause, at: number)'],
  ['a new event, and a new argument of one', 'miss: [key: string]', 'miss: [key: string, why: string]; clear: []'],
  ['a result where there was none', 'Promise<void>', 'Promise<boolean>'],
  ['any iterable for an array', 'readonly Stats[]', 'Iterable<Stats>'],
  ['a private member', 'size(): number', 'private own: number; size(): number'],
  [
    'members that move to a parent',
    'SetOptions { ttl?: Duration;',
    'Expiry { ttl?: Duration }\nexport interface SetOptions extends Expiry {',
  ],
  ['a method that becomes a property', 'size(): number', 'size: () => number'],
]

const BREAKING: [...Change, says: string][] = [
  ['a removed export', 'export declare function', 'declare function', 'no longer exports restore'],
  ['a class that is exported as a type only', 'export { Store', 'export type { Store', 'OldStore is no longer a value'],
  ['a removed option', 'tags?: readonly string[];', '', 'SetOptions.tags is gone'],
  ['a removed option without a type of its own', 'codec?: Codec;', '', 'new Store(options).codec is gone'],
  ['a narrower option', 'number | string', 'number', 'SetOptions.ttl can no longer be string'],
  ['a removed value of an option', "'process' | ", '', 'SetOptions.mode can no longer be "process"'],
  ['an option that becomes required', 'ttl?:', 'ttl:', 'SetOptions.ttl is now required'],
  ['a new required option', 'ttl?:', 'name: string; ttl?:', 'SetOptions.name is now required'],
  ['an array that must be mutable', 'readonly string[]', 'string[]', 'was readonly string[] and is string[]'],
  ['a new method that users must write', 'Codec {', 'Codec { decode(): void;', 'Codec.decode is now required'],
  ['a removed method', 'stats(): Stats', '', 'Cache.stats is gone'],
  ['a removed static method', 'static of(): void', '', 'Store.of is gone'],
  ['a removed overload', 'get<D>(key: string, fallback: D): Promise<T | D>', '', 'Cache.get(fallback) is gone'],
  ['a method that becomes private', 'protected hook', 'private hook', 'Store.hook is gone'],
  ['a new required parameter', 'size()', 'size(exact: boolean)', 'Store.size(exact) is now required'],
  ['a narrower parameter', 'value: T, options', 'value: string, options', 'Cache.set(value) was T and is string'],
  ['a narrower type parameter', 'get<D>', 'get<D extends object>', 'Cache.get<D> was unknown and is object'],
  ['a wider result', 'T | undefined', 'T | undefined | null', 'Cache.get() can now be null'],
  ['a result that becomes a promise', 'size(): number', 'size(): Promise<number>', 'Store.size() was number'],
  ['a field of a result that becomes optional', 'hits:', 'hits?:', 'Stats.hits can now be undefined'],
  ['a removed value of a result', "'capacity' | ", '', 'can no longer be "capacity"'],
  ['a removed argument of a callback', ', cause: Cause)', ')', 'onEvicted(cause) is gone'],
  ['a removed event', '; miss: [key: string]', '', 'Events.miss is gone'],
  ['a removed argument of an event', ', value: T]', ']', 'Events.hit was [key: string, value: T]'],
]

const files = new Map([['/released.d.ts', RELEASED]])
for (const [name, before, after] of [...HARMLESS, ...BREAKING]) {
  if (!RELEASED.includes(before)) throw new Error(`${name}: the released code has no "${before}"`)
  files.set(`/${name}.d.ts`, RELEASED.replace(before, after))
}
const comparison = new ModuleComparison({
  files,
  isReleased: (path) => path === '/released.d.ts',
  demand: 'compatible',
  options: { strict: true, target: ts.ScriptTarget.ES2022, lib: ['lib.es2015.d.ts'], types: [] },
})
const breaksOf = (name: string) => comparison.breaks('/released.d.ts', `/${name}.d.ts`, 'the module')

/** Three consecutive releases. Neither step is reported as breaking, but the two together are. */
const NOT_TRANSITIVE: [name: string, first: string, second: string, third: string][] = [
  ['a result of any type', 'function f(): string', 'function f(): any', 'function f(): number'],
  ['a type that no function uses', "type A = 'a'", 'type A = string', "type A = 'b'"],
  [
    'a rest parameter',
    'function f(a: string, b: string): void',
    'function f(...all: string[]): void',
    'function f(a?: string): void',
  ],
  [
    'a computed type',
    'function f<T extends string>(a: T): string',
    'function f<T extends string>(a: T): T',
    'function f<T extends string>(a: T): T extends "a" ? 1 : 2',
  ],
  [
    'a type whose new name changes its flow',
    'function f(): { a: string }',
    'function f(): AOptions; interface AOptions { a: string }',
    'function f(): AOptions; interface AOptions { a: string | number }',
  ],
]

function changesOf(before: string, after: string, demand: Demand): string[] {
  const files = new Map([
    ['/before.d.ts', `export ${before}`],
    ['/after.d.ts', `export ${after}`],
  ])
  const options = { strict: true, lib: ['lib.es5.d.ts'], types: [] }
  const comparison = new ModuleComparison({ files, isReleased: (path) => path === '/before.d.ts', options, demand })
  return comparison.breaks('/before.d.ts', '/after.d.ts', 'the module')
}

describe("a later release's API report", () => {
  it.each(NOT_TRANSITIVE)(
    "can't replace an earlier report if that would hide a future breaking change: %s",
    (_name, first, second, third) => {
      expect([changesOf(first, second, 'compatible'), changesOf(second, third, 'compatible')]).toEqual([[], []])
      expect(changesOf(first, third, 'compatible')).not.toEqual([])
      expect(changesOf(first, second, 'covered')).not.toEqual([])
    },
  )

  it('can replace an earlier report if parameters only became a rest tuple', () => {
    const tuple = 'function f(...all: [a: string, b: string]): void'
    expect(changesOf('function f(a: string, b: string): void', tuple, 'covered')).toEqual([])
    expect(changesOf(tuple, 'function f(a?: string): void', 'compatible')).toEqual(['f(all[1]) is gone'])
  })
})

describe('the API comparison reports no breaking change for', () => {
  it.each(HARMLESS)('%s', (name) => expect(breaksOf(name)).toEqual([]))
})

describe('the API comparison reports a breaking change for', () => {
  it.each(BREAKING)('%s', (name, _before, _after, says) => expect(breaksOf(name).join('\n')).toContain(says))
})
