/** Generates realistic values: a user record with as many orders as fit the requested size. */
import { seededRandom } from '../measure/random.js'

export interface User {
  readonly id: number
  readonly orders?: readonly object[]
  /** The last field, which fills the value up to its size. */
  readonly bio: string
}

/** `'rows'` repeats field names, which favours MessagePack. `'text'` is one long string. */
export type Shape = 'rows' | 'text'

const ORDER_BYTES = 200

/** @param size - bytes of its JSON, varied by ±10 % so that no size class of an allocator decides a result */
export function createUser(id: number, size: number, shape: Shape): User {
  const random = seededRandom(id + 1)
  const below = (bound: number): number => random() % bound
  const word = (): string => (1e6 + below(2e9)).toString(36)
  const date = (): string => new Date(1.7e12 + below(2e9)).toISOString()

  const profile = {
    id,
    name: `${word()} ${word()}`,
    email: `${word()}@example.com`,
    active: true,
    createdAt: date(),
    roles: ['member'],
    address: { city: word(), zip: below(1e5) },
  }
  let room = size * (0.9 + below(200) / 1000) - JSON.stringify({ ...profile, bio: '' }).length
  const orders: object[] = []
  while (shape === 'rows' && room > ORDER_BYTES) {
    const order = {
      id: below(1e7),
      title: Array.from({ length: 5 }, word).join(' '),
      price: below(1e5) / 100,
      paid: below(2) === 0,
      note: null,
      at: date(),
      seller: { id: below(1e4), name: word() },
    }
    orders.push(order)
    room -= JSON.stringify(order).length + 1
  }
  const user = { ...profile, ...(orders.length > 0 && { orders }), bio: ''.padEnd(room, `${word()} `) }
  // Parsing makes the strings flat, like a database driver's. Otherwise, the first reader would pay to flatten them.
  return JSON.parse(JSON.stringify(user))
}
