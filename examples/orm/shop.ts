/**
 * The shop's cached reads, and the writes that invalidate them. Each entry is tagged with every row that it contains,
 * so a write only needs to know which row it changed, not which pages show it.
 */
import { aroundTransaction } from '@mtaio/core'
import type { Decimal } from 'decimal.js'
import type { EntityManager } from 'typeorm'
import { cache } from './cache.js'
import { database, products, sellers } from './database.js'
import { Product } from './entities.js'

/** On entries that a new product changes. */
const CATALOG = 'catalog'

/** A write that the shop does not allow. */
export class Refusal extends Error {}

interface ProductPage {
  title: string
  price: string
  moreFromSeller: { name: string; price: string }[]
}

function tagsOf(product: Product): string[] {
  return [`product:${product.id}`, `seller:${product.seller.id}`]
}

export function listProducts(): Promise<Product[]> {
  return cache.getOrSet('products', async ({ setTags }) => {
    const all = await products.find({ relations: { seller: true }, order: { id: 'ASC' } })
    setTags([CATALOG, ...all.flatMap(tagsOf)])
    return all
  })
}

/** That a product does not exist is cached, too, as `null`. */
export function findProduct(id: number, manager: EntityManager = database.manager): Promise<Product | null> {
  return cache.getOrSet(`products/${id}`, async ({ setTags }) => {
    const [product = null] = await manager.find(Product, { where: { id }, relations: { seller: true } })
    setTags(product === null ? [CATALOG] : tagsOf(product))
    return product
  })
}

/** Made of both cached reads above. It names no tags: it inherits theirs. */
export function productPage(id: number): Promise<ProductPage | null> {
  return cache.getOrSet(`pages/${id}`, async () => {
    const [product, all] = await Promise.all([findProduct(id), listProducts()])
    if (product === null) return null
    const others = all.filter((other) => other.seller.id === product.seller.id && other.id !== id)
    return {
      title: `${product.name} by ${product.seller.name}`,
      price: product.price.toFixed(2),
      moreFromSeller: others.map(({ name, price }) => ({ name, price: price.toFixed(2) })),
    }
  })
}

/** Returns the id of the product, or `undefined` if there is no such seller. */
export async function addProduct(
  sellerId: number,
  fields: Pick<Product, 'name' | 'price' | 'cost'>,
): Promise<number | undefined> {
  const seller = await sellers.findOneBy({ id: sellerId })
  if (seller === null) return undefined
  const { id } = await products.save(products.create({ ...fields, seller }))
  await cache.deleteByTag(CATALOG)
  return id
}

// These write first and invalidate then: in the other order, a read in between would cache the old row again.
// They return whether the row exists. None of them changes a cached entity, which other requests may share.

export async function setPrice(
  id: number,
  price: Decimal,
  manager: EntityManager = database.manager,
): Promise<boolean> {
  const { affected } = await manager.update(Product, id, { price })
  await cache.deleteByTag(`product:${id}`)
  return affected === 1
}

export async function removeProduct(id: number): Promise<boolean> {
  const { affected } = await products.delete(id)
  await cache.deleteByTag(`product:${id}`)
  return affected === 1
}

export async function renameSeller(id: number, name: string): Promise<boolean> {
  const { affected } = await sellers.update(id, { name })
  await cache.deleteByTag(`seller:${id}`)
  return affected === 1
}

/**
 * Sets all prices or none, with the same functions as above. Within `aroundTransaction`, `findProduct` asks the database and
 * caches nothing, and the invalidation of `setPrice` waits until the transaction has ended.
 *
 * @throws Refusal if a product does not exist, or would be sold below its cost
 */
export function setPrices(prices: readonly { id: number; price: Decimal }[]): Promise<void> {
  return aroundTransaction(cache, () =>
    database.transaction(async (manager) => {
      for (const { id, price } of prices) {
        await setPrice(id, price, manager)
        const product = await findProduct(id, manager)
        if (product === null) throw new Refusal(`there is no product ${id}`)
        if (product.price.lessThan(product.cost)) throw new Refusal(`product ${id} would be sold below its cost`)
      }
    }),
  )
}

/**
 * Writes a supplier's prices. It has a bug on purpose: it does not invalidate, so pages show the old prices until their
 * entries expire. The fix is `cache.deleteByTag` with the tag of each product.
 */
export async function importPrices(prices: readonly { id: number; price: Decimal }[]): Promise<void> {
  for (const { id, price } of prices) await products.update(id, { price })
}
