/** Generates the values that the rows store: a user, a list of users, or an HTML page. */

export type Shape = 'rows' | 'text'

export interface ValueKind {
  readonly shape: Shape
  /** The approximate size: bytes of JSON for rows, and characters for text. */
  readonly size: number
}

const USER_BYTES = 200
/** One character isn't ASCII, as on most real pages. That takes UTF-8 encoders off their fastest path. */
const PARAGRAPH = '<p>Olá, mundo</p>'

/** Rows of up to 200 bytes are a single user, and larger ones are a list of users. */
export function createValue({ shape, size }: ValueKind): unknown {
  const value = shape === 'text' ? ''.padEnd(size, PARAGRAPH) : createUsers(Math.ceil(size / USER_BYTES))
  // Parsing makes the strings flat, like a database driver's.
  return JSON.parse(JSON.stringify(value))
}

function createUsers(count: number): unknown {
  return count === 1 ? createUser(1) : Array.from({ length: count }, (_, id) => createUser(id))
}

function createUser(id: number): object {
  return {
    id,
    name: `User ${id}`,
    email: `user${id}@example.com`,
    active: id % 2 === 0,
    score: id / 7,
    createdAt: '2026-03-04T05:06:07.000Z',
    roles: ['member'],
    address: { city: 'Lisbon', zip: 1000 + id },
  }
}
