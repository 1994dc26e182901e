/** The page of a product. It is made of five parts: the product, its reviews, and three related products. */
import type { Product, Review } from './database.js'

export interface Parts {
  product(id: number): Promise<Product>
  reviews(id: number): Promise<Review[]>
}

export interface Page {
  /** The product itself comes first. */
  readonly products: readonly Product[]
  readonly reviews: readonly Review[]
}

const RELATED = 3

export async function composePage(parts: Parts, id: number, productCount: number): Promise<Page> {
  const ids = Array.from({ length: 1 + RELATED }, (_, index) => (id + index) % productCount)
  const loadingProducts = Promise.all(ids.map((each) => parts.product(each)))
  const [products, reviews] = await Promise.all([loadingProducts, parts.reviews(id)])
  return { products, reviews }
}
