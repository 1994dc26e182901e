/**
 * Whether instances of a class keep state outside of their properties. Reflection does not show such state, so the answer comes from
 * the source of the class.
 *
 * A compiler turns `#field` into a `WeakMap`, and passes `this` to that map or to a helper. Once a minifier has renamed the helper,
 * its call looks like any other that gets `this`. Such a class is only `'possible'`, and each caller decides what a mistake would cost.
 */
import { bareCodeOf } from './bare-code.js'

const NATIVE_CODE = /\{\s*\[native code\]\s*\}\s*$/
/** `this.#field`, and what compilers and people write in its place: a `WeakMap` or `WeakSet` that `this` is put into. */
const PRIVATE_ACCESS = /\.#|(\.set|\.add|[pP]rivate\w*)\(\s*this\s*[,)]/
const THIS_AS_ARGUMENT = /[(,]\s*this\s*[,)]/
const ALIAS_OF_THIS = /(?<![\w$.])([\w$]+)\s*=\s*this\s*[,;)]/g
const BRACE_OR_MAP_KEY = /[{}]|\.set\(\s*([\w$]+)\s*,/g
/** Calls that only define, lock or read properties, as users and compilers name them. */
const CALLS_ON_PROPERTIES =
  /(assign|define_?property|publicfield|freeze|JSON\.stringify|Object\.(seal|preventExtensions|isFrozen|keys|values|entries))\(\s*this\s*[,)]/gi

/** Judges one class, without those that it extends. A built-in class counts as `'certain'`. */
export function privateStateOf(type: object): 'none' | 'possible' | 'certain' {
  const code = bareCodeOf(Function.prototype.toString.call(type))
  if (NATIVE_CODE.test(code) || PRIVATE_ACCESS.test(code)) return 'certain'
  const handsOutThis = THIS_AS_ARGUMENT.test(code.replace(CALLS_ON_PROPERTIES, '')) || usesAliasAsKey(code)
  return handsOutThis || code.includes('#') ? 'possible' : 'none'
}

/**
 * Finds what a minifier leaves of a helper that it inlines: `e = this`, and then `fields.set(e, …)`. The search ends with the block,
 * because other methods use the same short name for other things.
 */
function usesAliasAsKey(code: string): boolean {
  for (const { 1: alias, index } of code.matchAll(ALIAS_OF_THIS)) {
    let depth = 0
    for (const [token, key] of code.slice(index).matchAll(BRACE_OR_MAP_KEY)) {
      if (key === alias) return true
      if (token === '{') depth++
      if (token === '}') depth--
      if (depth < 0) break
    }
  }
  return false
}
