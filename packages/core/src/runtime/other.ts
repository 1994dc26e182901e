/** The same as `node.ts` for browsers and workers. */
import { lru, type PolicyFactory } from '@mtaio/policies'

/** What is needed of an `AsyncLocalStorage`. */
export interface Storage<S> {
  run<R>(store: S, call: () => R): R
  getStore(): S | undefined
  disable(): void
}

interface Builtins {
  process?: { getBuiltinModule?(name: string): { AsyncLocalStorage?: new <S>() => Storage<S> } | undefined }
}

export const isStorageCheap = false

/** Browsers have none. Cloudflare Workers have one with `nodejs_compat`, and an import of it would fail without that flag. */
export function newStorage<S>(): Storage<S> | undefined {
  const Type = (globalThis as Builtins).process?.getBuiltinModule?.('async_hooks')?.AsyncLocalStorage
  return Type && new Type<S>()
}

export function pauseStorage(_storage: Storage<unknown>): void {}

export function runDetached<R>(start: () => R): R {
  return start()
}

export const emitWarning = (text: string): void => console.warn(text)

/** A bundle has only the policies that it imports. Any other name is refused when the policy is made, with the import to write. */
export function policyNamed(name: string): PolicyFactory {
  return name.trim().toLowerCase() === 'lru' ? lru : (name as never)
}
