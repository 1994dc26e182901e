/** What docs/web-apps.md advises for Prisma 7 under row-level security, and the trap that it warns about. */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { Cache } from '@mtaio/core'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { HAS_POSTGRES, openPool, requireFramework, usePostgres } from './database.js'
import { generatePrisma } from './prisma.js'

const postgres = usePostgres()
const caches = sharedCaches()

const PRISMA_SCHEMA = `
  generator client {
    provider = "prisma-client"
    output = "client"
  }
  datasource db {
    provider = "postgresql"
  }
  model invoices {
    id Int @id
    tenant String
  }`

const TENANTS = ['acme', 'globex', 'initech', 'umbrella']
/** The tenant of each concurrent request. */
const REQUESTS = Array.from({ length: 40 }, (_, index) => TENANTS[index % TENANTS.length]!)

/** Every tenant has an invoice 1, so only the policy decides which one a query finds. */
const INVOICES = `
  create table invoices as select 1 as id, unnest('{${TENANTS}}'::text[]) as tenant;
  alter table invoices enable row level security, force row level security;
  create policy own_rows on invoices using (tenant = current_setting('app.tenant', true));`
const FIRST_INVOICE = { where: { id: 1 } }

const currentTenant = new AsyncLocalStorage<string>()

type FindInvoice = (prisma: any, tenant: string) => Promise<{ tenant: string }>

const setTenant = (client: any, tenant: string) => client.$executeRaw`select set_config('app.tenant', ${tenant}, true)`

const REMEDIES: Record<string, FindInvoice> = {
  async 'an array of queries'(prisma, tenant) {
    const [, invoice] = await prisma.$transaction([
      setTenant(prisma, tenant),
      prisma.invoices.findUnique(FIRST_INVOICE),
    ])
    return invoice
  },
  'a callback': (prisma, tenant) =>
    prisma.$transaction(async (tx: any) => {
      await setTenant(tx, tenant)
      return tx.invoices.findUnique(FIRST_INVOICE)
    }),
}

/** Returns a pool that sets the current request's tenant on a connection before each query. */
function openTenantPool(url: string) {
  const pool = openPool(url)
  pool.query = async (...query: unknown[]) => {
    const tenant = currentTenant.getStore()
    const client = await pool.connect()
    try {
      await client.query("select set_config('app.tenant', $1, false)", [tenant])
      return await client.query(...query)
    } finally {
      client.release()
    }
  }
  return pool
}

/** Starts all requests together. Each reads from Redis before `find`. Returns the tenant of each request's invoice. */
function serveRequests(cache: Cache, find: (tenant: string) => ReturnType<FindInvoice>): Promise<string[]> {
  const serve = async (tenant: string): Promise<string> => {
    await cache.get(`settings:${tenant}`)
    return (await find(tenant)).tenant
  }
  return Promise.all(REQUESTS.map((tenant) => currentTenant.run(tenant, serve, tenant)))
}

describe.runIf(HAS_POSTGRES && KINDS.includes('Redis'))('Prisma 7 with row-level security, after a Redis read', () => {
  let generated: any
  beforeAll(async () => {
    generated = await generatePrisma('prisma-tenants', PRISMA_SCHEMA)
  }, 120_000)

  async function openApplication(poolFor: (url: string) => unknown) {
    const { url } = await postgres.open(INVOICES, {})
    const { PrismaPg } = requireFramework('@prisma/adapter-pg')
    const prisma = new generated.PrismaClient({
      adapter: new PrismaPg(poolFor(url)),
      transactionOptions: { maxWait: 60_000, timeout: 60_000 },
    })
    onTestFinished(() => prisma.$disconnect())
    const [cache] = await caches.open('Redis')
    return { prisma, cache }
  }

  it("returns other tenants' rows if the pool reads the tenant from AsyncLocalStorage", async () => {
    const { prisma, cache } = await openApplication(openTenantPool)
    const find = async () => await prisma.invoices.findUnique(FIRST_INVOICE)
    // The pool is correct for one request at a time, so only the batching can mix tenants.
    for (const tenant of TENANTS) expect(await currentTenant.run(tenant, find)).toMatchObject({ tenant })

    const owners = await serveRequests(cache, find)
    expect(TENANTS).toEqual(expect.arrayContaining(owners))
    expect(owners).not.toEqual(REQUESTS)
  })

  describe.each(Object.entries(REMEDIES))('if a $transaction with %s sets the tenant', (_, findInvoice) => {
    it.each([
      ['a plain pool', openPool],
      ['a pool that still reads AsyncLocalStorage', openTenantPool],
    ])("returns each tenant's own row through %s", async (_, poolFor) => {
      const { prisma, cache } = await openApplication(poolFor)
      expect(await serveRequests(cache, (tenant) => findInvoice(prisma, tenant))).toEqual(REQUESTS)
    })

    it("caches each tenant's own row, and leaves no tenant on the connections", async () => {
      const { prisma, cache } = await openApplication(openPool)
      const getInvoice = (tenant: string) => cache.getOrSet(`invoice:${tenant}`, () => findInvoice(prisma, tenant))
      expect(await serveRequests(cache, getInvoice)).toEqual(REQUESTS)
      expect(await serveRequests(cache, getInvoice)).toEqual(REQUESTS)
      expect(cache.getStats().loads).toBe(TENANTS.length)
      expect(await prisma.invoices.findMany()).toEqual([])
    })
  })
})
