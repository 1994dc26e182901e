/**
 * Runs seeded programs against an uncached twin. A catalog has tenants, subclasses, an override, both forms of each
 * writer, and several spellings of each call. It runs as two minified builds in two processes, whose calls may overlap.
 * Each process may have its own `version`, and the reader may have `loadMany`.
 * Every read must equal the twin's, unless the program is refused.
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
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-model-'))
afterAll(() => rmSync(folder, { recursive: true }))

// A read with an unreadable hidden property warns that it bypasses the cache.
beforeEach(() => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  return () => emitWarning.mockRestore()
})

/** The builds declare their classes in opposite orders, so that a minified name means another class in each. */
function build(name: string, order: <V>(items: V[]) => V[]): Start {
  const subclasses = order(['Admin', 'Guest']).map((role) => `class ${role} extends Products { role = ${role}Role }`)
  const roles = order(['Admin', 'Guest']).map((role) => `const ${role}Role = ['${role}']`)
  const queries = order(['Short', 'Long']).map((type) => `class ${type} { constructor(id) { this.id = id } }`)
  const source = `
    module.exports = ({ withCache, cachePut, cacheEvict, cachedMethod, entryOf, entriesTagged }, cache, db, { reading, writing, form = 'method' }) => {
      ${[...roles, ...queries].join('\n')}
      const describe = (query) => query instanceof Short ? 'short' : query instanceof Long ? 'long' :
        typeof query === 'object' ? Object.keys(query) + typeof query.id + query.viewer : typeof query
      const idOf = (query) => query.id ?? query
      const key = (query) => query
      const entry = (self, query) => entryOf(self, 'find', query)
      const tagged = (self, query) => reading.tags ? entriesTagged(cache, reading.tags(query)) : entry(self, query)
      const asMethod = form === 'method' ? withCache(cache, reading) : () => undefined
      const wrap = (options, fn) => withCache(cache, options)(fn)
      class Products {
        role = ['Base']
        constructor(tenant) {
          this.tenant = tenant
          if (form === 'field') this.find = wrap(reading, async (query) => db.send(this.row(query)))
        }
        row(query) { return [reading.version, this.tenant, this.role, describe(query), db.read(this.tenant, idOf(query))].join() }
        show(query) { return this.row(query) }
        write(query) { db.write(this.tenant, idOf(query)) }
        @asMethod async find(query) { return db.send(this.row(query)) }

        @cacheEvict(cache, { key, ...writing }) async evict(query, reason) { this.write(query) }
        @cachePut(cache, { ...writing, key }) async put(query) { this.write(query); return db.send(this.row(query)) }
        @cachePut(cache, { ...writing, key }) async putFound(query) { this.write(query); return this.find(query) }
        @cacheEvict(cache, { ...writing, key }) async fail(query) { this.write(query); throw 'failed' }
        @cacheEvict(cache, { ...writing, all: true }) async all(query) { this.write(query) }
        @cacheEvict(cache, { ...writing, all: true }) async failAll(query) { this.write(query); throw 'failed' }

        @cacheEvict(entry) async evictEntry(query, reason) { this.write(query) }
        @cacheEvict((self, query) => [entry(self, 'other'), entry(self, query)]) async evictEntries(query) { this.write(query) }
        @cacheEvict({ result: (self, created) => entry(self, created.query) }) async create(query) { this.write(query); return { query } }
        @cachePut(entry) async putEntry(query) { this.write(query); return db.send(this.row(query)) }
        @cachePut(entry) async putFoundEntry(query) { this.write(query); return this.find(query) }
        @cacheEvict(entry) async failEntry(query) { this.write(query); throw 'failed' }
        @cacheEvict((self, query) => [tagged(self, query), entry(self, 'other')]) async evictTagged(query) { this.write(query); return this.find(query) }
        @cacheEvict(tagged) async failTagged(query) { this.write(query); throw 'failed' }

        async invalidate(query) { this.write(query); await cachedMethod(this, 'find').invalidate(query) }
        async refresh(query) { this.write(query); return cachedMethod(this, 'find').refresh(query) }
        async reload(query) { await this.invalidate(query); return this.find(query) }
      }
      if (form === 'wrapped') Products.prototype.find = wrap(reading, async function (query) { return db.send(this.row(query)) })
      // Its inherited writers return rows that its own reader would change. Only keyThis lets it repeat the namespace.
      const canOverride = form === 'method' && 'keyThis' in reading
      const asOverride = canOverride ? asMethod : () => undefined
      class Public extends Products {
        show(query) { return 'public ' + this.row(query) }
        @asOverride async find(query) { return 'public ' + await super.find(query) }
      }
      ${subclasses.join('\n')}
      return { classes: canOverride ? [Products, Admin, Guest, Public] : [Products, Admin, Guest], Short, Long }
    }`
  const tsconfigRaw = { compilerOptions: { experimentalDecorators: true } }
  const file = join(folder, `${name}.cjs`)
  writeFileSync(file, transformSync(source, { loader: 'ts', minify: true, target: 'es2022', tsconfigRaw }).code)
  return createRequire(file)(file)
}

type Service = Record<string, (query: unknown) => Promise<unknown>> & {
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
  /** The reader's `version` in each process. */
  readonly versions?: readonly (number | undefined)[]
  /** Whether the reader has `loadMany`. All its calls then take an ID. */
  readonly hasBatches?: boolean
}
type Start = (library: object, cache: Cache, db: object, program: Program) => Application

const BUILDS = [build('api', (items) => items), build('worker', (items) => items.toReversed())]

const hiding = (query: object, name: PropertyKey, value: unknown): object =>
  Object.defineProperty(query, name, { value })
/** MobX hides an object that can't be part of a key under a symbol like this one. */
const ADMINISTRATION = Symbol('administration')

/** Each family lists spellings of one call. A row belongs to one family, because a write needn't reach the others. */
const FAMILIES: ((id: number, application: Application) => unknown)[][] = [
  [(id) => id, (id) => `${id}`, (id) => BigInt(id)],
  [
    (id) => ({ id }),
    (id) => ({ id: `${id}`, cursor: undefined }),
    (id) => Object.assign(Object.create(null), { id: `${id}` }),
    (id, { Short }) => new Short(id),
    (id, { Long }) => new Long(id),
    (id) => hiding({ id }, 'viewer', 'ada'),
    (id) => hiding({ id }, 'viewer', 'bob'),
    (id) => hiding(hiding({ id }, 'viewer', 'eve'), ADMINISTRATION, new WeakMap()),
  ],
  [
    (id) => ({ id, name: true, date: false, of: { a: 1, b: 2 } }),
    (id) => ({ id, date: false, name: true, of: { a: 1, b: 2 } }),
    (id) => ({ id, date: false, name: true, of: { b: 2, a: '1' } }),
  ],
]

const WRITES = [
  ...['evict', 'put', 'putFound', 'fail', 'all', 'failAll'],
  ...['evictEntry', 'evictEntries', 'create', 'putEntry', 'putFoundEntry', 'failEntry'],
  ...['evictTagged', 'failTagged'],
  ...['invalidate', 'refresh'],
]
/** These read a row before they store it, so they can be held in between while a newer one is written. */
const SLOW_ACTIONS = ['put', 'putEntry', 'refresh', 'reload']
/** These return the reader's result, which must already reflect their write. */
const READING_ACTIONS = ['putFound', 'putFoundEntry', 'evictTagged', 'refresh']
const steps = fc.array(
  fc.record({
    action: fc.oneof(
      { arbitrary: fc.constant('find'), weight: 6 },
      { arbitrary: fc.constantFrom(...WRITES), weight: 2 },
      { arbitrary: fc.constant('overlap'), weight: 1 },
      { arbitrary: fc.constant('list'), weight: 1 },
    ),
    overlap: fc.record({
      slow: fc.constantFrom(...SLOW_ACTIONS),
      write: fc.constantFrom(...WRITES),
      endsFirst: fc.constantFrom('older', 'newer'),
      process: fc.nat(1),
      spelling: fc.nat(23),
    }),
    process: fc.nat(1),
    type: fc.nat(11),
    tenant: fc.constantFrom('acme', 'zeta'),
    id: fc.nat(FAMILIES.length - 1),
    spelling: fc.nat(23),
  }),
  { minLength: 60, maxLength: 60 },
)
type Step = typeof steps extends fc.Arbitrary<(infer S)[]> ? S : never

const version = fc.constantFrom(undefined, 1, 2)
const features = fc.record({ versions: fc.tuple(version, version), hasBatches: fc.boolean() })
/** `loadMany` leaves this row out, so the function has to load it. */
const OMITTED_ID = '2'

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

/** Runs the steps, and returns the indices of those whose read could use the cache, but ran a query. */
async function run(caches: Cache[], program: Program, calls: readonly Step[]): Promise<number[]> {
  const versions = new Map<string, number>()
  const misses: number[] = []
  let queries = 0
  let hold: (() => Promise<void>) | undefined
  const db = {
    read(tenant: string, id: unknown): number {
      queries++
      return versions.get(`${tenant} ${id}`) ?? 0
    },
    write: (tenant: string, id: unknown) => versions.set(`${tenant} ${id}`, db.read(tenant, id) + 1),
    /** Delivers a row that has been read, after any hold on it has ended. */
    async send<Row>(row: Row): Promise<Row> {
      const wait = hold
      hold = undefined
      await wait?.()
      return row
    },
  }
  function loadMany(this: Service, ids: unknown[]) {
    return db.send(ids.filter((id) => `${id}` !== OMITTED_ID).map((id) => [`${id}`, this.show(id)]))
  }
  const processes = caches.map((cache, index) => {
    const added = { version: program.versions?.[index], loadMany: program.hasBatches ? loadMany : undefined }
    return BUILDS[index]!(decorators, cache, db, { ...program, reading: { ...program.reading, ...added } })
  })
  const services = new Map<string, Service>()
  const callOf = ({ process, type, tenant, id, spelling }: Step): [Service, unknown] => {
    const application = processes[process % processes.length]!
    const classIndex = type % application.classes.length
    const name = [process % processes.length, classIndex, tenant].join()
    if (!services.has(name)) services.set(name, new application.classes[classIndex]!(tenant))
    const family = FAMILIES[program.hasBatches ? 0 : id]!
    return [services.get(name)!, family[spelling % family.length]!(id, application)]
  }
  const write = async (action: string, [service, query]: [Service, unknown]): Promise<void> => {
    const returned = await service[action]!(query).catch((error: unknown) => {
      if (error === 'failed') return error
      throw error
    })
    expect(returned === 'failed').toBe(action.startsWith('fail'))
    if (READING_ACTIONS.includes(action)) expect(returned).toBe(service.show(query))
  }
  /** Starts a call, and waits until it has read its row, or has ended. Returns a function that lets it finish. */
  const startHeld = async (start: () => Promise<unknown>): Promise<() => Promise<unknown>> => {
    const [held, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    hold = () => {
      held.resolve()
      return released.promise
    }
    const call = start()
    await Promise.race([held.promise, call])
    hold = undefined
    return () => {
      released.resolve()
      return call
    }
  }
  /** Holds one call's row while another call writes a newer one. */
  const overlap = async (step: Step): Promise<void> => {
    const [service, query] = callOf(step)
    const older = await startHeld(() => service[step.overlap.slow]!(query))
    const newer = await startHeld(() => write(step.overlap.write, callOf({ ...step, ...step.overlap })))
    for (const finish of step.overlap.endsFirst === 'older' ? [older, newer] : [newer, older]) await finish()
  }
  /** Reads every row at once, for several steps' processes, classes, tenants, and spellings. */
  const list = async (callers: readonly Step[]): Promise<void> => {
    const reads = callers.flatMap((caller) => FAMILIES.map((_, id) => callOf({ ...caller, id })))
    const found = await Promise.all(reads.map(([service, query]) => service.find!(query)))
    expect(found).toEqual(reads.map(([service, query]) => service.show(query)))
  }
  for (const [index, step] of calls.entries()) {
    const [service, query] = callOf(step)
    if (step.action === 'overlap') await overlap(step)
    else if (step.action === 'list') await list(calls.slice(index, index + 4))
    else if (step.action !== 'find') await write(step.action, [service, query])
    const before = queries
    const found = await service.find!(query)
    if (queries !== before && !Object.hasOwn(Object(query), ADMINISTRATION)) misses.push(index)
    expect(found, `step ${index}: ${JSON.stringify(step)}`).toBe(service.show(query))
  }
  return misses
}

const tenants = { namespace, keyThis }
const PROGRAMS: Record<string, Program> = {
  'keyThis on both': { reading: tenants, writing: tenants },
  'a tag for each row': {
    reading: { ...tenants, tags: (query: any) => [`row:${query.id ?? query}`] },
    writing: tenants,
  },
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
  ['TTLCache', 'a tag for each row'],
  ['SQLite', 'a tag for each row'],
])("on %s, with %s, every read equals the twin's, and repeated reads hit", async (backend, name) => {
  const property = fc.property(steps, features, async (program, drawn) => {
    const caches = BACKENDS[backend]!()
    try {
      await run(caches, { ...PROGRAMS[name]!, ...drawn }, program)
    } finally {
      for (const cache of caches) await cache.close()
    }
  })
  await fc.assert(property, { numRuns: backend === 'SQLite' ? 12 : 40, seed: 2027, endOnFailure: true })

  const reads = (await fc.sample(steps, { numRuns: 1, seed: 7 }))[0]!.map((step) => ({ ...step, action: 'find' }))
  const caches = BACKENDS[backend]!()
  const misses = await run(caches, PROGRAMS[name]!, [...reads, ...reads])
  expect(misses.filter((index) => index >= reads.length)).toEqual([])
  for (const cache of caches) await cache.close()
})

const FIND: Step = {
  action: 'find',
  overlap: { slow: 'put', write: 'put', endsFirst: 'newer', process: 0, spelling: 0 },
  process: 0,
  type: 0,
  tenant: 'acme',
  id: 1,
  spelling: 0,
}
/** A short run draws only a few of these combinations, so these programs list them all. */
const SWEEPS: Record<string, Step[]> = {
  'every overlap, in both orders and from both processes': SLOW_ACTIONS.flatMap((slow) =>
    WRITES.flatMap((write) =>
      (['older', 'newer'] as const).flatMap((endsFirst) =>
        [0, 1].map((process) => ({
          ...FIND,
          action: 'overlap',
          overlap: { slow, write, endsFirst, process, spelling: 0 },
        })),
      ),
    ),
  ),
  'every write on every class': WRITES.flatMap((action) => [0, 1, 2, 3].map((type) => ({ ...FIND, action, type }))),
  'every write with every spelling of an object': WRITES.flatMap((action) =>
    FAMILIES[FIND.id]!.flatMap((_, spelling) => [{ ...FIND, action, spelling }, FIND]),
  ),
}

describe.each(Object.keys(BACKENDS))('on %s', (backend) => {
  it.each(Object.keys(SWEEPS))("reads equal the twin's after %s", async (name) => {
    const caches = BACKENDS[backend]!()
    try {
      await run(caches, PROGRAMS['keyThis on both']!, SWEEPS[name]!)
    } finally {
      for (const cache of caches) await cache.close()
    }
  })
})

it.each(Object.keys(SWEEPS))("with two versions and loadMany, reads equal the twin's after %s", async (name) => {
  const caches = BACKENDS.SQLite!()
  try {
    await run(caches, { ...PROGRAMS['keyThis on both']!, versions: [1, 2], hasBatches: true }, SWEEPS[name]!)
  } finally {
    for (const cache of caches) await cache.close()
  }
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
