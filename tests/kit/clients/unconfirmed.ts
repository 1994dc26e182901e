import { expect } from 'vitest'

/** A `catch` handler for a `deleteByPrefix` that may miss a standalone replica. Any other error fails the test. */
export function allowUnconfirmed(error: unknown): void {
  expect(error).toMatchObject({ code: 'UNCONFIRMED' })
}
