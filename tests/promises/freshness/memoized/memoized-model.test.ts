/**
 * Runs seeded programs against an uncached twin. A catalog has tenants, subclasses, and several spellings of each call,
 * and runs as two minified builds in two processes. Every read must equal the twin's, unless the program is refused.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Cache, TTLCache } from '@mtaio/core'
import * as decorators from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { CacheConfigError } from '@mtaio/exceptions'
import { transformSync } from 'esbuild'
import * as fc from 'fast-check'
import { afterAll, expect, it } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-model-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** The builds declare their classes in opposite orders, so that a minified name means another class in each. */
function build(name: string, order: <V>(items: V[]) => V[]): Start {
  const subclasses = order(['Admin', 'Guest']).map((role) => `class ${role} extends Products { role = ${role}Role }`)
  const roles = order(['Admin', 'Guest']).map((role) => `const ${role}Role = ['${role}']`)
  const queries = order(['Short', 'Long']).map((type) => `class ${type} { constructor(id) { this.id = id } }`)
  const source = `
    module.exports = ({ withCache, cachePut, cacheEvict, cachedMethod }, cache, db, { reading, writing, form = 'method' }) => {
      ${[...roles, ...queries].join('\n')}
      const describe = (query) => query instanceof Short ? 'short' : query instanceof Long ? 'long' :
        typeof query === 'object' ? Object.keys(query) + typeof query.id : typeof query
      const idOf = (query) => query.id ?? query
      const key = (query) => query
      const asMethod = form === 'method' ? withCache(cache, reading) : () => undefined
      const wrap = (options, fn) => withCache(cache, options)(fn)
      class Products {
        role = ['Base']
        constructor(tenant) {
          this.tenant = tenant
          if (form === 'field') this.find = wrap(reading, async (query) => this.show(query))
        }
        show(query) { return [this.tenant, this.role, describe(query), db.read(this.tenant, idOf(query))].join() }
        @asMethod async find(query) { return this.show(query) }
        @cacheEvict(cache, { key, ...writing }) async evict(query, reason) { db.write(this.tenant, idOf(query)) }
        @cachePut(cache, { ...writing, key }) async put(query) { db.write(this.tenant, idOf(query)); return this.find(query) }
        @cacheEvict(cache, { ...writing, key }) async fail(query) { db.write(this.tenant, idOf(query)); throw 'failed' }
        @cacheEvict(cache, { ...writing, all: true }) async all(query) { db.write(this.tenant, idOf(query)) }
        @cachePut(cache, { ...writing, key }) async slowPut(query, pause) {
          db.write(this.tenant, idOf(query))
          const row = this.show(query)
          await pause()
          return row
        }
        async invalidate(query) { db.write(this.tenant, idOf(query)); await cachedMethod(this, 'find').invalidate(query) }
        async refresh(query) { db.write(this.tenant, idOf(query)); return cachedMethod(this, 'find').refresh(query) }
      }
      if (form === 'wrapped') Products.prototype.find = wrap(reading, async function (query) { return this.show(query) })
      ${subclasses.join('\n')}
      return { classes: [Products, Admin, Guest], Short, Long }
    }`
  const tsconfigRaw = { compilerOptions: { experimentalDecorators: true } }
  const file = join(folder, `${name}.cjs`)
  writeFileSync(file, transformSync(source, { loader: 'ts', minify: true, target: 'es2022', tsconfigRaw }).code)
  return createRequire(file)(file)
}

type Service = Record<string, (query: unknown, pause?: () => Promise<void>) => Promise<string>> & {
  show(query: unknown): string
}
interface Application {
  readonly classes: (new (tenant: string) => Service)[]
  readonly Short: new (id: unknown) => object
  readonly Long: new (id: unknown) => object
}
/** The options of the reader and its writers. The reader is a decorated method, unless `form` says otherwise. */
interface Program {
  readonly reading: object
  readonly writing: object
  readonly form?: 'wrapped' | 'field'
}
type Start = (library: object, cache: Cache, db: object, program: Program) => Application

const BUILDS = [build('api', (items) => items), build('worker', (items) => items.toReversed())]

/** Each family lists spellings of one call. A row belongs to one family, because a write needn't reach the others. */
const FAMILIES: ((id: number, application: Application) => unknown)[][] = [
  [(id) => id, (id) => `${id}`, (id) => BigInt(id)],
  [
    (id) => ({ id }),
    (id) => ({ id: `${id}`, cursor: undefined }),
    (id) => Object.assign(Object.create(null), { id: `${id}` }),
    (id, { Short }) => new Short(id),
    (id, { Long }) => new Long(id),
  ],
  [
    (id) => ({ id, name: true, date: false, of: { a: 1, b: 2 } }),
    (id) => ({ id, date: false, name: true, of: { a: 1, b: 2 } }),
    (id) => ({ id, date: false, name: true, of: { b: 2, a: '1' } }),
  ],
]

const WRITES = ['evict', 'put', 'fail', 'all', 'invalidate', 'refresh', 'overlap']
const steps = fc.array(
  fc.record({
    action: fc.oneof(
      { arbitrary: fc.constant('find'), weight: 4 },
      { arbitrary: fc.constantFrom(...WRITES), weight: 1 },
    ),
    process: fc.nat(1),
    type: fc.nat(2),
    tenant: fc.constantFrom('acme', 'zeta'),
    id: fc.nat(FAMILIES.length - 1),
    spelling: fc.nat(29),
  }),
  { minLength: 60, maxLength: 60 },
)
type Step = typeof steps extends fc.Arbitrary<(infer S)[]> ? S : never

const keyThis = (self: { tenant: string }): string => self.tenant
const namespace = 'Products.find'
let files = 0
const BACKENDS: Record<string, () => Cache[]> = {
  TTLCache: () => [new TTLCache()],
  createCache: () => [createCache()],
  SQLite: () => {
    const path = join(folder, `${files++}.db`)
    return [createCache(`sqlite:${path}`), createCache(`sqlite:${path}`)]
  },
}

/** Runs the steps, and returns the number of reads that got a hit. */
async function run(caches: Cache[], program: Program, calls: readonly Step[]): Promise<number> {
  const versions = new Map<string, number>()
  let [queries, hits] = [0, 0]
  const db = {
    read(tenant: string, id: unknown): number {
      queries++
      return versions.get(`${tenant} ${id}`) ?? 0
    },
    write: (tenant: string, id: unknown) => versions.set(`${tenant} ${id}`, db.read(tenant, id) + 1),
  }
  const processes = caches.map((cache, index) => BUILDS[index]!(decorators, cache, db, program))
  const services = new Map<string, Service>()
  const callOf = ({ process, type, tenant, id, spelling }: Step): [Service, unknown] => {
    const application = processes[process % processes.length]!
    const name = [process % processes.length, type, tenant].join()
    if (!services.has(name)) services.set(name, new application.classes[type]!(tenant))
    const family = FAMILIES[id]!
    return [services.get(name)!, family[spelling % family.length]!(id, application)]
  }
  for (const step of calls) {
    const [service, query] = callOf(step)
    if (step.action === 'overlap') {
      // The older row is returned last.
      const [other, otherQuery] = callOf({ ...step, process: step.process + 1 })
      await service.slowPut!(query, async () => void (await other.slowPut!(otherQuery, async () => undefined)))
    } else if (step.action === 'fail') await expect(service.fail!(query)).rejects.toBe('failed')
    else if (step.action !== 'find') {
      const returned = await service[step.action]!(query)
      if (returned !== undefined) expect(returned).toBe(service.show(query))
    }
    const before = queries
    const found = await service.find!(query)
    if (queries === before) hits++
    expect(found).toBe(service.show(query))
  }
  return hits
}

const tenants = { namespace, keyThis }
const PROGRAMS: Record<string, Program> = {
  'keyThis on both': { reading: tenants, writing: tenants },
  'no keyThis': { reading: { namespace }, writing: { namespace } },
  'a wrapped function': { reading: tenants, writing: tenants, form: 'wrapped' },
  'keyThis only on the reader': { reading: tenants, writing: { namespace } },
  'another keyThis on the writer': { reading: tenants, writing: { namespace, keyThis: () => 'acme' } },
  'a misspelled keyThis': {
    reading: { namespace, keyThis: (self: { team?: string }) => [self.team] },
    writing: tenants,
  },
  // Even a plain cache refuses this, because the writers can't name a minified class.
  'no namespace': { reading: { keyThis }, writing: tenants },
  'a writer that lacks a key': { reading: tenants, writing: { ...tenants, key: undefined } },
  'a wrapped function without keyThis': { reading: { namespace }, writing: { namespace }, form: 'wrapped' },
  'a field without keyThis': { reading: { namespace }, writing: { namespace }, form: 'field' },
}

it.each([
  ['TTLCache', 'keyThis on both'],
  ['TTLCache', 'no keyThis'],
  ['createCache', 'keyThis on both'],
  ['createCache', 'a wrapped function'],
  ['SQLite', 'keyThis on both'],
])("on %s, with %s, every read equals the twin's, and repeated reads hit", async (backend, name) => {
  const property = fc.property(steps, async (program) => {
    const caches = BACKENDS[backend]!()
    try {
      await run(caches, PROGRAMS[name]!, program)
    } finally {
      for (const cache of caches) await cache.close()
    }
  })
  await fc.assert(property, { numRuns: backend === 'SQLite' ? 8 : 25, seed: 2027, endOnFailure: true })

  const reads = (await fc.sample(steps, { numRuns: 1, seed: 7 }))[0]!.map((step) => ({ ...step, action: 'find' }))
  const caches = BACKENDS[backend]!()
  expect(await run(caches, PROGRAMS[name]!, [...reads, ...reads])).toBeGreaterThanOrEqual(reads.length)
  for (const cache of caches) await cache.close()
})

it.each([
  ['createCache', 'no keyThis'],
  ['SQLite', 'no keyThis'],
  ...Object.keys(BACKENDS).flatMap((backend) => [
    [backend, 'keyThis only on the reader'],
    [backend, 'another keyThis on the writer'],
    [backend, 'a misspelled keyThis'],
    [backend, 'no namespace'],
    [backend, 'a writer that lacks a key'],
    [backend, 'a wrapped function without keyThis'],
    [backend, 'a field without keyThis'],
  ]),
])('on %s, a program with %s is refused', async (backend, name) => {
  const caches = BACKENDS[backend!]!()
  const [program] = await fc.sample(steps, { numRuns: 1, seed: 7 })
  await expect(run(caches, PROGRAMS[name!]!, program!)).rejects.toThrow(CacheConfigError)
  for (const cache of caches) await cache.close()
})
