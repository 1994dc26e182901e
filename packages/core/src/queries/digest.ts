import crypto from 'node:crypto'

/** Returns a hash for a key. Users choose the values of queries, so nobody may be able to make two texts collide. */
export function digestOf(text: string): string {
  // `hash` makes no object, and so is faster. Node has it from 20.12 on.
  return crypto.hash?.('sha256', text, 'base64url') ?? crypto.createHash('sha256').update(text).digest('base64url')
}
