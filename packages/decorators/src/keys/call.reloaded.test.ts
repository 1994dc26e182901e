/** These functions are built from text, because a compiler would remove their comments and rewrite their names. */
import { TTLCache } from '@mtaio/core'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { hasMinifiedName } from '../names/builds.js'
import { withCache } from '../reads/with-cache.js'

type Find = (...args: unknown[]) => Promise<unknown>

const evaluate = (source: string): Find => new Function(`return ${source}`)()
let warnings: string[]

beforeEach(() => {
  warnings = []
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
})
afterEach(() => void vi.restoreAllMocks())

it.each([
  'async (id /* user */) => 1',
  "async (\r\n id, // the user's ID (default = 0), ...\r\n) => 1",
  'async /* ( */ id /* = */ => 1',
  'async function /* [ */ find(/** @type {string} */ id) { return 1 }',
  'async (id) => { /* checks its arguments */ return 1 }',
  'async (id) => "bad arguments" + `eval` + /native code/',
  'async ({ "user-id": id }) => 1',
  '({ async "find(a = 1)"(id) { return 1 } })["find(a = 1)"]',
  'async (größe) => 1',
  'async 编号 => 1',
  'async (𠮷) => 1',
  'async (gr\\u00F6\\u00DFe) => 1',
  'async \\u{20BB7} => 1',
  'async (réeval) => 1',
  'async (id) => id.arguments ?? id?.eval ?? 1',
  'async function (id) { return { arguments: 1, eval: 2 } }',
])("omits Array.map's extra arguments from the key, so that invalidate finds the entry: %j", async (source) => {
  const cache = new TTLCache()
  const find = withCache(cache, { namespace: 'user' })(evaluate(source))
  await Promise.all(['7', '8'].map(find))
  await find.invalidate('7')
  expect([...cache.sync.keys()]).toEqual(['user:8'])
  expect(warnings).toEqual([])
})

it.each([
  'async (id /* ) */, ...rest) => rest[0]',
  'async (größe, other = ")") => other',
  'async function /* (id) */ (id, other = 0) { return other }',
  '({ async "find(id)"(...all) { return all[1] } })["find(id)"]',
  'async function (id) { return "//" && arguments[1] }',
  'async function (id) { return /"/ && arguments[1] || /"/ }',
  `async function (id) { return \`\${arguments[1]}\` }`,
  'async function (id) { return eval("arguments[1]") }',
  'async function (id) { return [...arguments][1] }',
  'async function (id) { return { arguments }.arguments[1] }',
  'async function (id) { return (id ? // yes,\n arguments : [])[1] }',
  'function find(id) { return find.arguments[1] }',
  '(async (id, other = 0) => other).bind(null)',
])('includes every argument that the function can read in the key: %j', async (source) => {
  const find = withCache(new TTLCache())(evaluate(source))
  expect([await find('7', 'a'), await find('7', 'b')]).toEqual(['a', 'b'])
})

describe('passing a cached function to Array.map', () => {
  it.each([
    '(async function one(id) { return 1 }).bind(null)',
    '(async function two(id, options) { return 1 }).bind(null)',
    'async function wrapper(...args) { return 1 }',
  ])('keeps all arguments in the keys of %j, and invalidating an element reaches them', async (source) => {
    const cache = new TTLCache()
    const find = withCache(cache, { namespace: 'user' })(evaluate(source))
    await Promise.all(['7', '8'].map(find))
    expect([...cache.sync.keys()].sort()).toEqual(['user:("7","0",["7","8"])', 'user:("8","1",["7","8"])'])
    await find.invalidate('7')
    expect([[...cache.sync.keys()], warnings]).toEqual([['user:("8","1",["7","8"])'], []])
  })

  it("isn't assumed for other calls with three arguments", async () => {
    const cache = new TTLCache()
    const find = withCache(cache)(evaluate('async function rest(...args) { return 1 }'))
    await find('7', 0, ['8'])
    await find(undefined, 10, [])
    await Promise.all([find.invalidate('7'), find.invalidate(undefined)])
    expect(cache.getStats().items).toBe(2)
  })
})

it("doesn't mistake a function for minified code because of a comment", () => {
  expect(hasMinifiedName(evaluate('function get(id /* 0=all */) { return 1 }'))).toBe(false)
  expect(hasMinifiedName(evaluate('function get(e){return 1}'))).toBe(true)
})
