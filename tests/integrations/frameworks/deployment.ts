/** Runs printed recipes the way an application with several servers would, in memory or on Redis. */
import { createRequire } from 'node:module'
import * as core from '@mtaio/core'
import { type CreateCacheOptions, createCache, DistributedCache } from '@mtaio/distributed'
import { expect, onTestFinished, vi } from 'vitest'
import { plain, RespClient } from '#kit/clients/resp-client.js'
import { evaluate } from '../../repository/docs/printed.js'
import { startDistantRedis } from '../adapters/shared-cache.js'

export const require = createRequire(import.meta.url)

export type Deployment = Awaited<ReturnType<typeof deploy>>

/**
 * Returns an empty deployment that lasts until the test ends. All of its recipes share their entries: they get either
 * the `TTLCache` that the first one constructs, or their own client for one Redis server.
 */
export async function deploy(kind: string) {
  const redis = kind === 'Redis' ? await startDistantRedis() : undefined
  const caches: core.Cache[] = []
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(async () => {
    await Promise.all(caches.map((cache) => cache.close()))
    await redis?.stop()
    logged.mockRestore()
  })

  // Recipes call this with `new`, so it can't be an arrow function.
  function openCache(options?: core.TTLCacheOptions<unknown>): core.Cache {
    const cache = redis
      ? new DistributedCache({ nodes: [redis.address], defaultTtl: options?.defaultTtl, operationTimeout: '5s' })
      : (caches[0] ?? new core.TTLCache(options))
    caches.push(cache)
    return cache
  }

  const inMemory = new Map<string | undefined, core.Cache>()
  /** Replaces `createCache`. In memory, recipes share the cache that has their `namespace`. */
  function openByUrl(_url: unknown, options: CreateCacheOptions = {}): core.Cache {
    const cache = inMemory.get(options.namespace) ?? createCache(redis?.address, { operationTimeout: '5s', ...options })
    if (!redis) inMemory.set(options.namespace, cache)
    caches.push(cache)
    return cache
  }

  return {
    redis,
    caches,
    /** Returns everything that was passed to `console.error`. */
    errors: (): string => logged.mock.calls.join('\n'),

    /**
     * Runs a recipe with `names` in scope. If it ends with a comment that shows its usage, that line runs too, with
     * `names.rest` in place of the ellipsis, and its result is returned. `modules` replaces imported libraries.
     */
    run(code: string, names: object = {}, modules: Record<string, unknown> = {}): Promise<any> {
      const replaced: Record<string, unknown> = {
        '@mtaio/core': { ...core, TTLCache: openCache },
        '@mtaio/distributed': { createCache: openByUrl },
        ...modules,
      }
      const load = (name: string) => replaced[name] ?? (name.startsWith('@mtaio/') ? import(name) : require(name))
      const body = code
        .replace(/^import type .*/gm, '')
        .replace(/^import { type \w+,/gm, 'import {')
        .replace(/^import { (\w+) as /gm, 'import { $1: ')
        .replace(/^import (.*) from ('.*?')/gm, 'const $1 = await load($2)')
        .replace(/^export /gm, '')
        .replace(/\n\/\/ (.*)\n$/, (_, usage: string) => `\nreturn ${usage.replace('…', '...rest')}`)
      return evaluate(body, { load, ...names })
    },

    /** Stores a session and an unrelated entry, and returns a function that asserts that both still exist. */
    async addUnrelatedEntries(): Promise<() => Promise<void>> {
      const holders = [caches[0]!, caches[0]!.namespace('session', { originals: true })]
      for (const holder of holders) await holder.set('ada', 'kept')
      return async () => {
        for (const holder of holders) expect(await holder.get('ada')).toBe('kept')
      }
    },

    /** Returns the names of all keys on the server. */
    async keysInRedis(): Promise<string> {
      const client = await RespClient.open(redis!.port)
      const keys = JSON.stringify(plain(await client.send('KEYS', '*')))
      await client.close()
      expect(keys).toContain('mtaio')
      return keys
    },
  }
}

/** Stores 120 MiB through `write`, and asserts that `read` then finds the last value but no more than 100 MiB. */
export async function expectByteLimit(
  write: (key: string, value: string) => unknown,
  read: (key: string) => Promise<unknown>,
): Promise<void> {
  const value = 'x'.repeat(4 * 2 ** 20)
  const keys = Array.from({ length: 30 }, (_, n) => `key-${n}`)
  for (const key of keys) await write(key, value)
  const kept: string[] = []
  for (const key of keys) if (await read(key)) kept.push(key)
  expect(kept).toContain(keys.at(-1))
  expect(kept.length).toBeLessThanOrEqual(25)
}
