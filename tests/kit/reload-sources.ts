/**
 * Runs before each test file that needs a fresh copy of the sources, usually because each warning is emitted only once.
 * That's much cheaper than starting a process.
 */
import { vi } from 'vitest'

vi.useRealTimers()
vi.unstubAllGlobals()
vi.resetModules()

// Copies of a package share some state through `globalThis`.
for (const key of Object.getOwnPropertySymbols(globalThis)) {
  if (key.description?.startsWith('@mtaio/')) Reflect.deleteProperty(globalThis, key)
}
