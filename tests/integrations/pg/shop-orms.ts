import { requireFramework } from '../postgres/database.js'
import { generatePrisma } from '../postgres/prisma.js'

export const SHOP = `
  create type status as enum ('draft', 'live');
  create table products (
    id integer primary key, name text not null, status status not null, added timestamptz not null, details jsonb not null,
    labels text[] not null);
  create table prices (
    id integer primary key, product_id integer not null references products, amount numeric(10, 2) not null, since date not null);
  insert into products values
    (1, 'Lamp', 'live', '2030-01-01 10:00:00.123Z', '{"color": "red", "sizes": [1, 2]}', '{home}'),
    (2, 'Desk', 'live', '2030-02-01 10:00Z', '{"color": "oak"}', '{home,office}'),
    (3, 'Chair', 'draft', '2030-03-01 10:00Z', '{}', '{}');
  insert into prices values (1, 1, 19.90, '2030-01-01'), (2, 1, 24.50, '2030-06-01'), (3, 2, 120, '2030-02-01');`

const FEBRUARY = new Date('2030-02-01T00:00Z')

/** An application's own session settings. Each ORM receives them through its usual options and hooks. */
export const SETTINGS = { schema: 'outlet', timeZone: 'Asia/Tokyo' }
const SCHEMA_OPTION = `-c search_path=${SETTINGS.schema}`
const SET_TIME_ZONE = `set time zone '${SETTINGS.timeZone}'`

/** `SETTINGS` as options of a `pg` pool. */
export const POOL_SETTINGS = { options: `${SCHEMA_OPTION} -c timezone=${SETTINGS.timeZone}` }

interface Client {
  query(text: string, done?: (error: Error) => void): unknown
}

export interface ShopOrm {
  /** The variables that its recipe assumes are in scope. */
  readonly names: object
  /** Replaces some of `names` with versions that add `SETTINGS`. Absent if the ORM takes them from its pool. */
  readonly namesWithSettings?: object
  /** Each read takes an instance of the ORM. */
  readonly reads: Record<string, (orm: any) => PromiseLike<unknown>>
  /** Empties the name of product 1, at least. */
  write(orm: any): PromiseLike<unknown>
  /** Returns the rows of a raw query. */
  select(orm: any, text: string): Promise<unknown>
  /** Holds a connection in an open transaction until `work` settles. */
  transaction(orm: any, work: () => Promise<void>): Promise<unknown>
  /** Defines the models, if they belong to an instance. */
  prepare?(orm: any): void
  close?(orm: any): Promise<unknown>
}

function drizzle(): ShopOrm {
  const { arrayContains, count, eq, gte, ilike, inArray, relations, sql, sum } = requireFramework('drizzle-orm')
  const { date, integer, jsonb, numeric, pgEnum, pgTable, text, timestamp } = requireFramework('drizzle-orm/pg-core')
  const products = pgTable('products', {
    id: integer().primaryKey(),
    name: text(),
    status: pgEnum('status', ['draft', 'live'])(),
    added: timestamp({ withTimezone: true }),
    details: jsonb(),
    labels: text().array(),
  })
  const prices = pgTable('prices', {
    id: integer(),
    productId: integer('product_id'),
    amount: numeric(),
    since: date(),
  })
  const schema = {
    products,
    prices,
    ofProducts: relations(products, ({ many }: any) => ({ prices: many(prices) })),
    ofPrices: relations(prices, ({ one }: any) => ({
      product: one(products, { fields: [prices.productId], references: [products.id] }),
    })),
  }
  const where = (condition: unknown) => (orm: any) => orm.select().from(products).where(condition).orderBy(products.id)
  return {
    names: { drizzle: requireFramework('drizzle-orm/node-postgres').drizzle, schema },
    reads: {
      'by key': (orm) => orm.query.products.findFirst({ where: eq(products.id, 1) }),
      children: (orm) =>
        orm.query.products.findMany({ with: { prices: { orderBy: prices.id } }, orderBy: products.id }),
      parent: (orm) => orm.query.prices.findMany({ with: { product: true }, orderBy: prices.id }),
      join: (orm) =>
        orm.select().from(products).innerJoin(prices, eq(prices.productId, products.id)).orderBy(prices.id),
      enum: where(eq(products.status, 'live')),
      date: where(gte(products.added, FEBRUARY)),
      JSON: where(sql`${products.details} ->> 'color' = ${'red'}`),
      array: where(arrayContains(products.labels, ['home'])),
      list: where(inArray(products.id, [1, 2, 3])),
      search: where(ilike(products.name, '%a%')),
      count: (orm) => orm.$count(products),
      sum: (orm) => orm.select({ count: count(), sum: sum(prices.amount) }).from(prices),
      page: (orm) => orm.select().from(products).orderBy(products.name).limit(2).offset(1),
      prepared: (orm) =>
        where(eq(products.id, sql.placeholder('id')))(orm)
          .prepare('product')
          .execute({ id: 1 }),
    },
    select: async (orm, text) => (await orm.execute(text)).rows,
    write: (orm) => orm.update(products).set({ name: '' }),
    transaction: (orm, work) => orm.transaction(work),
  }
}

async function kysely(): Promise<ShopOrm> {
  const { CompiledQuery, Kysely, PostgresDialect } = await import(requireFramework.resolve('kysely'))
  const { jsonArrayFrom, jsonObjectFrom } = await import(requireFramework.resolve('kysely/helpers/postgres'))
  const products = (orm: any) => orm.selectFrom('products').selectAll('products').orderBy('products.id')
  const prices = (orm: any) => orm.selectFrom('prices').selectAll('prices').orderBy('prices.id')
  const pricesOfProduct = (builder: any) => jsonArrayFrom(prices(builder).whereRef('product_id', '=', 'products.id'))
  const productOfPrice = (builder: any) => jsonObjectFrom(products(builder).whereRef('products.id', '=', 'product_id'))
  return {
    names: { Kysely, PostgresDialect },
    reads: {
      'by key': (orm) => products(orm).where('id', '=', 1).executeTakeFirst(),
      children: (orm) =>
        products(orm)
          .select((builder: any) => pricesOfProduct(builder).as('prices'))
          .execute(),
      parent: (orm) =>
        prices(orm)
          .select((builder: any) => productOfPrice(builder).as('product'))
          .execute(),
      join: (orm) => prices(orm).innerJoin('products', 'products.id', 'product_id').select('name').execute(),
      enum: (orm) => products(orm).where('status', '=', 'live').execute(),
      date: (orm) => products(orm).where('added', '>=', FEBRUARY).execute(),
      JSON: (orm) => products(orm).where('details', '@>', { color: 'red' }).execute(),
      list: (orm) => products(orm).where('id', 'in', [1, 2, 3]).execute(),
      search: (orm) => products(orm).where('name', 'ilike', '%a%').execute(),
      count: (orm) => orm.selectFrom('products').select(orm.fn.countAll().as('count')).execute(),
      page: (orm) => products(orm).limit(2).offset(1).execute(),
      CTE: (orm) => orm.with('listed', products).selectFrom('listed').selectAll().orderBy('id').execute(),
    },
    select: async (orm, text) => (await orm.executeQuery(CompiledQuery.raw(text))).rows,
    write: (orm) => orm.updateTable('products').set({ name: '' }).execute(),
    transaction: (orm, work) => orm.transaction().execute(work),
  }
}

const PRISMA_SCHEMA = `
  generator client {
    provider = "prisma-client"
    output = "client"
    previewFeatures = ["relationJoins"]
  }
  datasource db {
    provider = "postgresql"
  }
  enum status {
    draft
    live
  }
  model products {
    id Int @id
    name String
    status status
    added DateTime @db.Timestamptz
    details Json
    labels String[]
    prices prices[]
  }
  model prices {
    id Int @id
    product_id Int
    product products @relation(fields: [product_id], references: [id])
    amount Decimal @db.Decimal(10, 2)
    since DateTime @db.Date
  }`

async function prisma(): Promise<ShopOrm> {
  const { PrismaClient } = await generatePrisma('prisma-shop', PRISMA_SCHEMA)

  const orderBy = { id: 'asc' }
  const find = (options: object) => (orm: any) => orm.products.findMany({ orderBy, ...options })
  return {
    names: { PrismaClient, PrismaPg: requireFramework('@prisma/adapter-pg').PrismaPg },
    reads: {
      'by key': (orm) => orm.products.findUnique({ where: { id: 1 } }),
      batched: (orm) => Promise.all([1, 2].map((id) => orm.products.findUnique({ where: { id } }))),
      children: find({ include: { prices: { orderBy } }, relationLoadStrategy: 'query' }),
      join: find({ include: { prices: { orderBy } }, relationLoadStrategy: 'join' }),
      parent: (orm) => orm.prices.findMany({ include: { product: true }, orderBy, relationLoadStrategy: 'query' }),
      'by children': find({ where: { prices: { some: { amount: { gt: 20 } } } } }),
      enum: find({ where: { status: 'live' } }),
      'list of enums': find({ where: { status: { in: ['live', 'draft'] } } }),
      date: find({ where: { added: { gte: FEBRUARY } } }),
      JSON: find({ where: { details: { path: ['color'], equals: 'red' } } }),
      array: find({ where: { labels: { has: 'home' } } }),
      list: find({ where: { id: { in: [1, 2, 3] } } }),
      search: find({ where: { name: { contains: 'a', mode: 'insensitive' } } }),
      count: (orm) => orm.products.count(),
      'count of children': find({ include: { _count: true } }),
      sum: (orm) => orm.prices.groupBy({ by: 'product_id', _sum: { amount: true }, orderBy: { product_id: 'asc' } }),
      page: find({ take: 2, skip: 1 }),
      cursor: find({ take: 2, cursor: { id: 2 } }),
    },
    select: (orm, text) => orm.$queryRawUnsafe(text),
    write: (orm) => orm.products.updateMany({ data: { name: '' } }),
    transaction: (orm, work) => orm.$transaction(work, { maxWait: 60_000, timeout: 60_000 }),
    close: (orm) => orm.$disconnect(),
  }
}

function knex(): ShopOrm {
  const products = (orm: any) => orm('products').orderBy('products.id')
  const createKnex = requireFramework('knex')
  const afterCreate = (client: Client, done: (error: Error) => void) => client.query(SET_TIME_ZONE, done)
  return {
    names: { createKnex },
    namesWithSettings: {
      createKnex: (config: object) => createKnex({ searchPath: SETTINGS.schema, pool: { afterCreate }, ...config }),
    },
    reads: {
      'by key': (orm) => products(orm).where({ id: 1 }).first(),
      join: (orm) => products(orm).join('prices', 'product_id', 'products.id').orderBy('prices.id'),
      'by children': (orm) => products(orm).whereExists(orm('prices').whereColumn('product_id', 'products.id')),
      enum: (orm) => products(orm).where({ status: 'live' }),
      date: (orm) => products(orm).where('added', '>=', FEBRUARY),
      JSON: (orm) => products(orm).whereJsonSupersetOf('details', { color: 'red' }),
      'JSON path': (orm) => products(orm).whereJsonPath('details', '$.color', '=', 'red'),
      list: (orm) => products(orm).whereIn('id', [1, 2, 3]),
      search: (orm) => products(orm).whereILike('name', '%a%').pluck('name'),
      count: (orm) => orm('products').count(),
      page: (orm) => products(orm).limit(2).offset(1),
    },
    select: async (orm, text) => (await orm.raw(text)).rows,
    write: (orm) => orm('products').update({ name: '' }),
    transaction: (orm, work) => orm.transaction(work),
    close: (orm) => orm.destroy(),
  }
}

function typeOrm(): ShopOrm {
  const { ArrayContains, DataSource, EntitySchema, ILike, In, JsonContains, MoreThan } = requireFramework('typeorm')
  const id = { type: Number, primary: true }
  const Product = new EntitySchema({
    name: 'products',
    columns: {
      id,
      name: { type: String },
      status: { type: 'enum', enum: ['draft', 'live'], enumName: 'status' },
      added: { type: 'timestamptz' },
      details: { type: 'jsonb' },
      labels: { type: 'text', array: true },
    },
    relations: { prices: { type: 'one-to-many', target: 'prices', inverseSide: 'product' } },
  })
  const Price = new EntitySchema({
    name: 'prices',
    columns: { id, amount: { type: 'numeric' }, since: { type: 'date' } },
    relations: { product: { type: 'many-to-one', target: 'products', joinColumn: { name: 'product_id' } } },
  })
  const order = { id: 'ASC' }
  const find = (options: object) => (orm: any) => orm.manager.find(Product, { order, ...options })
  return {
    names: { DataSource, entities: [Product, Price] },
    namesWithSettings: {
      DataSource: class extends DataSource {
        constructor(options: object) {
          super({ extra: POOL_SETTINGS, ...options })
        }
      },
    },
    reads: {
      'by key': (orm) => orm.manager.findOneBy(Product, { id: 1 }),
      join: find({ relations: { prices: true }, order: { ...order, prices: order } }),
      children: find({ relations: { prices: true }, relationLoadStrategy: 'query' }),
      parent: (orm) => orm.manager.findOne(Price, { where: { id: 1 }, relations: { product: true } }),
      enum: find({ where: { status: 'live' } }),
      date: find({ where: { added: MoreThan(FEBRUARY) } }),
      JSON: find({ where: { details: JsonContains({ color: 'red' }) } }),
      array: find({ where: { labels: ArrayContains(['home']) } }),
      list: find({ where: { id: In([1, 2, 3]) } }),
      search: find({ where: { name: ILike('%a%') } }),
      count: (orm) => orm.manager.count(Product),
      exists: (orm) => orm.manager.existsBy(Product, { name: 'Lamp' }),
      sum: (orm) => orm.manager.sum(Price, 'amount'),
      page: (orm) => orm.manager.findAndCount(Product, { relations: { prices: true }, order, take: 2, skip: 1 }),
    },
    select: (orm, text) => orm.query(text),
    write: (orm) => orm.manager.update(Product, 1, { name: '' }),
    transaction: (orm, work) => orm.transaction(work),
    close: (orm) => orm.destroy(),
  }
}

function sequelize(): ShopOrm {
  const { DataTypes, Op, Sequelize } = requireFramework('sequelize')
  function defineModels(orm: any): void {
    orm.options.logging = false
    const { ARRAY, DATE, DATEONLY, DECIMAL, ENUM, JSONB, TEXT } = DataTypes
    const columns = { name: TEXT, status: ENUM('draft', 'live'), added: DATE, details: JSONB, labels: ARRAY(TEXT) }
    const Product = orm.define('product', columns, { timestamps: false })
    const Price = orm.define('price', { amount: DECIMAL, since: DATEONLY }, { timestamps: false })
    Product.hasMany(Price, { foreignKey: 'product_id' })
    Price.belongsTo(Product, { foreignKey: 'product_id' })
  }
  // Each model refers to its instance of Sequelize, so only the values can be equal.
  const valuesOf = (models: any[]) => models.map((model) => model.get({ plain: true }))
  const order = ['id']
  const find = (options: object) => (orm: any) => orm.models.product.findAll({ order, ...options }).then(valuesOf)
  return {
    names: { Sequelize },
    namesWithSettings: {
      Sequelize: class extends Sequelize {
        constructor(url: string, options: object) {
          const hooks = { afterConnect: (client: Client) => client.query(SET_TIME_ZONE) }
          super(url, { dialectOptions: { options: SCHEMA_OPTION }, hooks, ...options })
        }
      },
    },
    prepare: defineModels,
    reads: {
      'by key': async (orm) => valuesOf([await orm.models.product.findByPk(1)]),
      join: find({ include: 'prices', order: ['id', ['prices', 'id', 'ASC']] }),
      children: find({ include: { association: 'prices', separate: true, order } }),
      parent: (orm) => orm.models.price.findAll({ include: 'product', order }).then(valuesOf),
      enum: find({ where: { status: 'live' } }),
      date: find({ where: { added: { [Op.gte]: FEBRUARY } } }),
      JSON: find({ where: { details: { color: 'red' } } }),
      array: find({ where: { labels: { [Op.contains]: ['home'] } } }),
      list: find({ where: { id: [1, 2, 3] } }),
      search: find({ where: { name: { [Op.iLike]: '%a%' } } }),
      count: (orm) => orm.models.product.count(),
      sum: (orm) => orm.models.price.sum('amount'),
      async page(orm) {
        const options = { include: 'prices', distinct: true, order, limit: 2, offset: 1 }
        const { count, rows } = await orm.models.product.findAndCountAll(options)
        return [count, valuesOf(rows)]
      },
    },
    select: (orm, text) => orm.query(text, { type: 'SELECT' }),
    write: (orm) => orm.models.product.update({ name: '' }, { where: { id: 1 } }),
    transaction: (orm, work) => orm.transaction(work),
    close: (orm) => orm.close(),
  }
}

/** Keyed by the names that the recipes use. */
export const SHOP_ORMS: Record<string, () => ShopOrm | Promise<ShopOrm>> = {
  Drizzle: drizzle,
  Kysely: kysely,
  Prisma: prisma,
  Knex: knex,
  TypeORM: typeOrm,
  Sequelize: sequelize,
}
