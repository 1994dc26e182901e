/** Tests services that share a cache, and each memoize a function with the same name. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { TTLCache } from '@mtaio/core'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { type Cached, memoize } from '../index.js'

interface Service {
  readonly packageName?: string
  readonly functionName?: string
  /** The function's body, in which `result` is a captured variable. */
  readonly body?: string
  /** Code outside the function. */
  readonly otherCode?: string
  readonly namespace?: string
}

let store: TTLCache
beforeEach(() => {
  store = new TTLCache()
})

/** Installs a service in its own folder, and returns its memoized function, which loads `result`. */
function start(result: string, service: Service = {}): Cached<(id: string) => Promise<string>> {
  const {
    packageName = 'users',
    functionName = 'findById',
    body = 'return result',
    otherCode = '',
    namespace,
  } = service
  const folder = mkdtempSync(join(tmpdir(), 'mtaio-service-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'dist', 'index.cjs')
  mkdirSync(join(folder, 'dist'))
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: packageName }))
  writeFileSync(
    file,
    `module.exports = (memoize, cache, options, result) =>
      memoize(cache, async function ${functionName}(id) { ${body} }, options)
    ${otherCode}`,
  )
  // A cache that isn't a `TTLCache` counts as shared with other processes.
  const client = { getOrSet: store.getOrSet.bind(store), delete: store.delete.bind(store) }
  return createRequire(file)(file)(memoize, client, { namespace }, result)
}

it.each<[string, Service, Service]>([
  ['only other code differs', {}, { otherCode: 'void 0' }],
  ['they have the same namespace', { namespace: 'n' }, { namespace: 'n', packageName: 'orders', body: 'return id' }],
  ['they run the same minified build', { functionName: 'f' }, { functionName: 'f' }],
])('two services share results if %s', async (_name, one, other) => {
  await start('first', one)('7')
  expect(await start('second', other)('7')).toBe('first')
})

it.each<[string, Service, Service]>([
  ['their package names differ', {}, { packageName: 'orders' }],
  ["their functions' sources differ", {}, { body: 'return String(result)' }],
  ['the name is minified and other code differs', { functionName: 'f' }, { functionName: 'f', otherCode: 'void 0' }],
])("two services overwrite each other's results if %s", async (_name, one, other) => {
  await start('first', one)('7')
  expect(await start('second', other)('7')).toBe('second')
  expect(store.size).toBe(1)
})

it("invalidate removes another service's result, regardless of its fingerprint", async () => {
  await start('first')('7')
  expect(await start('second', { packageName: 'orders' }).invalidate('7')).toBe(true)
})

it('a service reads a result that was stored without a fingerprint', async () => {
  await store.set('findById:7', 'stored')
  expect(await start('loaded')('7')).toBe('stored')
})
