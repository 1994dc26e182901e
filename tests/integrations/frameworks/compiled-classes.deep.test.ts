/** How `withCache` and the `classes` option handle classes that compilers and minifiers have rewritten. */
import { createRequire } from 'node:module'
import { TTLCache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import { CacheKeyError } from '@mtaio/exceptions'
import { transformSync } from 'esbuild'
import ts from 'typescript'
import { describe, expect, it } from 'vitest'
import { ClassRegistry } from '../../../packages/distributed/src/codec/classes.js'

const require = createRequire(import.meta.url)
const swc = require('@swc/core')
// Next.js ships Babel and terser, which saves installing them.
const babel = require('next/dist/compiled/babel/core')
const presetEnv = require('next/dist/compiled/babel/preset-env')
const terser = require('next/dist/compiled/terser')

type Rewrite = (code: string) => string | Promise<string>
type Money = { cents: number }

const byBabel = (code: string, loose: boolean): string =>
  babel.transformSync(code, { configFile: false, presets: [[presetEnv, { targets: { node: '10' }, loose }]] }).code
const bySwc = (code: string, loose: boolean): string =>
  swc.transformSync(code, { swcrc: false, jsc: { target: 'es2020', loose } }).code

/** Each target has classes, but no private fields. */
const COMPILERS: Record<string, Rewrite> = {
  nothing: (code) => code,
  tsc: (code) => ts.transpile(code, { target: ts.ScriptTarget.ES2020 }),
  esbuild: (code) => transformSync(code, { target: 'es2020' }).code,
  SWC: (code) => bySwc(code, false),
  'loose SWC': (code) => bySwc(code, true),
  Babel: (code) => byBabel(code, false),
  'loose Babel': (code) => byBabel(code, true),
}
const MINIFIERS: Record<string, Rewrite> = {
  nothing: (code) => code,
  esbuild: (code) => transformSync(code, { minify: true, format: 'iife' }).code,
  SWC: (code) => swc.minifySync(code, { module: true, compress: true, mangle: true }).code,
  terser: async (code) => (await terser.minify(code, { module: true })).code,
}

const PUBLIC = [
  '{ constructor(cents) { this.cents = cents; Object.freeze(this) } }',
  '{ constructor(cents) { /* See #12: this.#cents is gone. */ this.cents = cents } }',
  "{ constructor(cents) { this.cents = cents } colour(text) { return /^#/.test(text) ? text : '#fff' } }",
]
const PRIVATE = [
  '{ #cents; constructor(cents) { this.#cents = cents } get cents() { return this.#cents } }',
  '{ #cents; constructor(cents) { this.#cents = cents; Object.freeze(this) } get cents() { return this.#cents } }',
  '{ #id = Math.random(); constructor() { Object.freeze(this) } static idOf(money) { return money.#id } }',
  'extends class {} { #cents; constructor(cents) { super(); this.#cents = cents } get cents() { return this.#cents } }',
]

describe.each(Object.keys(COMPILERS))('compiled by %s', (compiler) => {
  describe.each(Object.keys(MINIFIERS))('minified by %s', (minifier) => {
    /** Each class is a program of its own, because minifiers inline a helper that is called once. */
    async function build(body: string): Promise<new (cents: number) => Money> {
      const compiled = await COMPILERS[compiler]!(`class Money ${body}; found.push(Money, Money)`)
      const found: (new (cents: number) => Money)[] = []
      new Function('found', await MINIFIERS[minifier]!(compiled))(found)
      return found[0]!
    }
    const centsOf = async ({ cents }: Money): Promise<number> => cents

    it('a class without private state works as a withCache argument and in ClassRegistry', async () => {
      for (const body of PUBLIC) {
        const [Money, cache] = [await build(body), new TTLCache()]
        const cached = withCache(cache, { namespace: 'cents' })(centsOf)
        for (const cents of [1, 2, 1]) expect(await cached(new Money(cents))).toBe(cents)
        expect([cache.getStats().loads, new ClassRegistry({ Money }).size]).toEqual([2, 1])
      }
    })

    it('withCache rejects an argument whose class has private state', async () => {
      for (const body of PRIVATE) {
        const Money = await build(body)
        const cached = withCache(new TTLCache(), { namespace: 'cents' })(centsOf)
        await expect(async () => cached(new Money(1)), String(Money)).rejects.toThrow(CacheKeyError)
        // The codec needs the names of the compiler's helpers.
        if (minifier !== 'nothing' && compiler !== 'nothing') continue
        expect(() => new ClassRegistry({ Money }).classOf(new Money(1), Money.prototype)!.encode(new Money(1))).toThrow(
          /private fields|hidden property/,
        )
      }
    })
  })
})
