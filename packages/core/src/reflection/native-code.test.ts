import { expect, it } from 'vitest'
import { nativeNameIn } from './native-code.js'

const sourceOf = (fn: unknown) => Function.prototype.toString.call(fn)

it.each([
  ['a built-in class', sourceOf(Map), 'Map'],
  ['a built-in method', sourceOf(Array.prototype.map), 'map'],
  ['a built-in class in Firefox or Safari', 'function Date() {\n    [native code]\n}', 'Date'],
  ['a built-in that lists its parameters', 'function parse(a0, a1) { [native code] }', 'parse'],
  ['a bound function', sourceOf(Date.now.bind(Date)), ''],
  ['a proxy', sourceOf(new Proxy(Date, {})), ''],
  ['a function that quotes a built-in', 'function now() { return "function now() { [native code] }" }', undefined],
  ['a class', sourceOf(class extends Map {}), undefined],
])('nativeNameIn recognizes %s', (_, source, name) => {
  expect(nativeNameIn(source)).toBe(name)
})
