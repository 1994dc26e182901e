/** The shop's tables, and its queries. */
import pg from 'pg'

export const POOL_SIZE = 10
/** The tables and tag columns to pass to `followPostgres` and `postgresSetup`. */
export const TABLES = { products: ['id'], reviews: ['product_id'] }

export interface Product {
  readonly id: number
  readonly name: string
  /** Prices only rise, so that a lower one is an older one. */
  readonly price: number
}

export interface Review {
  readonly text: string
}

/** The pool, or the connection of a transaction. */
export type Connection = pg.Pool | pg.PoolClient

export function schemaFor(products: number): string {
  return `
    create table products (id integer primary key, name text not null, price integer not null);
    create table reviews (product_id integer not null references products, text text not null);
    create index on reviews (product_id);
    insert into products select id, 'Product ' || id, 1000 from generate_series(0, ${products - 1}) id;
    insert into reviews select id, repeat('It does what it says. ', 10) from products, generate_series(1, 5);`
}

export function openPool(url: string, max: number): pg.Pool {
  // Without a listener, an idle connection that breaks would end the process. The pool replaces it.
  return new pg.Pool({ connectionString: url, max, idleTimeoutMillis: 0 }).on('error', () => {})
}

/** Returns the new price. */
export async function raisePrice(connection: Connection, id: number): Promise<number> {
  const { rows } = await connection.query('update products set price = price + 1 where id = $1 returning price', [id])
  return rows[0].price
}

export class Database {
  readonly url: string
  readonly pool: pg.Pool
  /** The number of product and review queries, including those still waiting for a connection. */
  queries = 0
  /** How long each of those queries takes. They are instant until the cache is warm. */
  querySeconds = 0

  constructor(url: string) {
    this.url = url
    this.pool = openPool(url, POOL_SIZE)
  }

  async findProduct(id: number, connection: Connection = this.pool): Promise<Product> {
    const [product] = await this.#select<Product>(connection, 'id, name, price', 'products where id = $1', id)
    return product
  }

  findReviews(id: number): Promise<Review[]> {
    return this.#select<Review>(this.pool, 'text', 'reviews where product_id = $1', id)
  }

  async transaction<R>(body: (connection: Connection) => Promise<R>): Promise<R> {
    const connection = await this.pool.connect()
    try {
      await connection.query('begin')
      const result = await body(connection)
      await connection.query('commit')
      return result
    } catch (error) {
      await connection.query('rollback')
      throw error
    } finally {
      connection.release()
    }
  }

  /** Keeps every connection of the pool busy, as slow reports would. */
  async fillPool(seconds: number): Promise<void> {
    await Promise.all(Array.from({ length: POOL_SIZE }, () => this.pool.query('select pg_sleep($1)', [seconds])))
  }

  /** The query sleeps after taking its snapshot, so the row can change before the stale result arrives. */
  async #select<R extends object>(connection: Connection, columns: string, rest: string, id: number): Promise<R[]> {
    this.queries++
    const text = `with pause as materialized (select pg_sleep($2)) select ${columns} from pause, ${rest}`
    return (await connection.query<R>(text, [id, this.querySeconds])).rows
  }
}
