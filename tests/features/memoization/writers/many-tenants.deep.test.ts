/** A `cachePut` with a `namespace` finds its reader's tags, however many other readers there are. */
import { type Cache, TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import * as decorators from '../../../../packages/decorators/src/index.js'
import { describeConventions } from '../../../../packages/decorators/test-support/compile.js'

const { cachePut, memoize } = decorators
let declared = 0
const KINDS: [string, (cache: Cache) => Cache, object][] = [
  ['a cache', (cache) => cache, { ttl: 60, tags: [] }],
  ['originals', (cache) => cache.namespace('roles', { originals: true }), {}],
]

describe.each(KINDS)('in %s', (kind, open, own) => {
  it.each([
    [9, 'keyThis'],
    [500, 'keyThis'],
    [500, 'a cache callback'],
    [1200, 'namespaces'],
  ])("a factory's put has its reader's tags, with %i tenants told apart by %s", async (count, by) => {
    const root = open(new TTLCache())
    const tenants = Array.from({ length: count }, (_, tenant) => {
      const cache = by === 'a cache callback' ? open(new TTLCache()) : root
      const source = by === 'a cache callback' ? () => cache : cache
      const common = by === 'namespaces' ? { namespace: `role${tenant}` } : { namespace: 'role', keyThis: () => tenant }
      const find = memoize(source, async (_id: number) => 'revoked', { ...common, tags: (id) => [`${tenant}:${id}`] })
      const save = cachePut(source, { ...common, ...own, key: (id: number) => id })(async (_id: number) => 'admin')
      return { cache, find, save }
    })
    for (const [tenant, { cache, find, save }] of tenants.entries()) {
      await save(1)
      expect(await find(1)).toBe('admin')
      await cache.deleteByTag(`${tenant}:1`)
      expect(await find(1)).toBe('revoked')
    }
  })

  describeConventions(({ run }) => {
    const declare = (tags: string) => {
      const cache = open(new TTLCache())
      // Readers with a cache callback are found by their namespace alone, so each test has its own.
      const namespace = `role${declared++}`
      const [roles, admin] = run<any[]>(
        `class Roles { cache = cache; tag = 'roles'
           @withCache((self) => self.cache, { namespace, keyThis: null, ${tags} }) async find(id) { return 'revoked' } }
         class Admin { store = cache
           @cachePut((self) => self.store, { namespace, key: (id) => id, ...own }) async save(id) { return 'admin' } }
         return [new Roles(), new Admin()]`,
        { ...decorators, cache, namespace, own },
      )
      return { cache, roles, admin }
    }

    it("a put has the tags of another class's reader that has yet to call its cache callback", async () => {
      const { cache, roles, admin } = declare("tags: () => ['roles']")
      await admin.save(1)
      expect(await roles.find(1)).toBe('admin')
      await cache.deleteByTag('roles')
      expect(await roles.find(1)).toBe('revoked')
    })

    if (kind === 'originals') return
    it("a put stores nothing if those tags need that reader's instance", async () => {
      const { roles, admin } = declare('tags() { return [this.tag] }')
      await admin.save(1)
      expect(await roles.find(1)).toBe('revoked')
    })
  })
})
