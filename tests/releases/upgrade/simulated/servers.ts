/** Direct access to the keys in which simulated servers hold a cache's format. */
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'

export const MINUTE = 60_000
export const HOUR = 60 * MINUTE

/** `operations/format-check.ts` describes these keys. */
export const STATE = 'mtaio#//format'
export const GUARD = 'mtaio//latest'
export const PRESENCE = 'mtaio//nodes'

export const LOADING = 'LOADING Redis is loading the dataset in memory'
export const NOPERM = 'NOPERM this user has no permissions to run this command'

/** Returns the server's time, in ms since the epoch. */
export function timeOn(node: SimulatedNode): number {
  return Math.floor(node.engine.engine.options.now())
}

export function storeOn(nodes: readonly SimulatedNode[], key: string, value: string | Uint8Array, ttl?: number): void {
  for (const { engine } of nodes) engine.execute(['SET', key, value, ...(ttl === undefined ? [] : ['PX', String(ttl)])])
}

export function textOn(node: SimulatedNode, key: string): string | undefined {
  const bytes = node.engine.peek(key)
  return bytes && Buffer.from(bytes).toString()
}

/** Returns a key's TTL, rounded to whole units. */
export function ttlOn(node: SimulatedNode, key: string, unit: number): number {
  return Math.round(Number(node.engine.execute(['PTTL', key])) / unit)
}

export function stateOn(node: SimulatedNode): string | undefined {
  return textOn(node, STATE)?.split(' ')[0]
}

/** Returns the format of an entry in the root namespace. Format 0 also starts with a 1. */
export function formatOn(node: SimulatedNode, name: string): number | undefined {
  return node.engine.peek(`mtaio:${name}`)?.[0]
}

/** Returns the keys of all records, timestamps, and registers in format 0 or 1. */
export function oldKeysOn({ engine }: SimulatedNode): string[] {
  return engine.keys().filter((key) => !key.includes('#') && engine.peek(key)![0] === 1)
}
