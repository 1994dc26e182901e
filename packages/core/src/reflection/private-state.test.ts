// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
import { describe, expect, it } from 'vitest'
import { privateStateOf } from './private-state.js'

/** Builds the class from a string, because the test compiler would strip its comments. */
const verdictOn = (members: string): string => privateStateOf(new Function(`return class { ${members} }`)())

describe.each([
  '// See #12, and this.#old.\n',
  "/* It's not fields.set(this, 1), nor [native code]. */",
  "a = '#fff' + \"a.#b\" + '\\'#' + 'https://host/#top'",
  'a = `#${b}#${{ c: `#${d}` }.c}\\`#$`',
  "a = `${/#'/.test(b)}`",
  'a = /^#[/\'"`]\\/*/',
  "if (f(a)) /#'/.test(b)",
  "if (a) {} /#'/.test(b)",
  "return /#'/",
  'a = (b + c) / 2',
  'a = b[0] / 2',
  'a = b++ / 2',
  'a = b.in / 2',
  'a = `1` / 2',
  'Object.freeze(this)',
  'a = 1, Object.seal(this), deepFreeze(this)',
  'Object.freeze(Object.assign(this, a))',
  'return JSON.stringify(this) + Object.values(this)',
])('a class whose source contains %j', (statement) => {
  it("isn't mistaken for having private state", () => {
    expect(verdictOn(`run() { ${statement}; ${statement} }`)).toBe('none')
  })

  it('is still detected as having private state when it also stores fields in a WeakMap', () => {
    expect(verdictOn(`run() { ${statement}; fields.set(this, 1); ${statement} }`)).toBe('certain')
  })
})

it.each([
  ['#a; text() { return `${`${this.#a}`}` }', 'certain'],
  ['#brand; static has(value) { return #brand in value }', 'possible'],
  ['constructor() { e(this, t), Object.freeze(this) }', 'possible'],
  ['constructor() { e = this, n = { value: {} }, t.set(e, n) }', 'possible'],
  ['a() { const e = this; return e.b } put(e) { this.b.set(e, 1) }', 'none'],
  ['get a() { return e(t, this) }', 'possible'],
  ['static { String(this, "Filter") } a = 1', 'none'],
  ['static{String(this,"Filter")}constructor(){e(this,"a")}', 'possible'],
])('classifies the likelihood of private state in %j as %s', (members, verdict) => {
  expect(verdictOn(members)).toBe(verdict)
})
