/** The pages of a shop, read through TypeORM. */
import { requirePeer } from '../database.js'
import type { Connections } from './connections.js'
import type { Price } from './old-reads.js'

const PAGE_SIZE = 10

/** Each page returns the prices that it shows. */
export interface Storefront {
  productPage(id: number): Promise<Price[]>
  categoryPage(categoryId: number): Promise<Price[]>
  /** Empties TypeORM's own cache. */
  clearCache(): Promise<void>
}

/**
 * Settings for TypeORM's own cache. It stores results in Redis, because its other option, a table, adds database load.
 */
export interface OrmCache {
  readonly redisPort: number
  /** The TTL, in ms. */
  readonly duration: number
}

export async function openStorefront(url: string, connections: Connections, ormCache?: OrmCache): Promise<Storefront> {
  const { Client, Pool } = connections
  const { DataSource, EntitySchema } = requirePeer('typeorm')
  const source = await new DataSource({
    type: 'postgres',
    url,
    entities: ENTITIES.map((entity) => new EntitySchema(entity)),
    driver: { ...requirePeer('pg'), Pool },
    extra: { Client, idleTimeoutMillis: 0 },
    cache: ormCache && {
      type: 'ioredis',
      options: { host: '127.0.0.1', port: ormCache.redisPort },
      alwaysEnabled: true,
      duration: ormCache.duration,
    },
  }).initialize()
  const page = async (query: object): Promise<Price[]> => {
    await source.manager.find('Category', { order: { name: 'ASC' } })
    const products: { price: Price }[] = await source.manager.find('Product', query)
    if (products.length === 0) throw new Error(`no product was found for ${JSON.stringify(query)}`)
    return products.map(({ price }) => price)
  }
  return {
    productPage: (id) => page({ where: { id }, relations: { category: true, price: true } }),
    categoryPage: (categoryId) =>
      page({ where: { categoryId }, relations: { price: true }, order: { id: 'ASC' }, take: PAGE_SIZE }),
    clearCache: () => source.queryResultCache.clear(),
  }
}

const ENTITIES = [
  {
    name: 'Category',
    tableName: 'categories',
    columns: { id: { type: Number, primary: true }, name: { type: 'text' } },
  },
  {
    name: 'Product',
    tableName: 'products',
    columns: {
      id: { type: Number, primary: true },
      categoryId: { type: Number, name: 'category_id' },
      name: { type: 'text' },
      description: { type: 'text' },
      createdAt: { type: 'timestamptz', name: 'created_at' },
    },
    relations: {
      category: { type: 'many-to-one', target: 'Category', joinColumn: { name: 'category_id' } },
      price: { type: 'one-to-one', target: 'Price', inverseSide: 'product' },
    },
  },
  {
    name: 'Price',
    tableName: 'prices',
    columns: { productId: { type: Number, primary: true, name: 'product_id' }, amount: { type: Number } },
    relations: {
      product: { type: 'one-to-one', target: 'Product', inverseSide: 'price', joinColumn: { name: 'product_id' } },
    },
  },
]
