/** `reflect-metadata` stores metadata by function object, which `withCache` replaces. */
import 'reflect-metadata'
import { TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { cacheEvict, cachePut, withCache } from '../../../packages/decorators/src/index.js'
import { describeConventions } from '../../../packages/decorators/test-support/compile.js'

const decorators: Record<string, unknown> = {
  withCache: withCache(new TTLCache()),
  cachePut: cachePut(new TTLCache(), { namespace: 'n', key: () => 1 }),
  cacheEvict: cacheEvict(new TTLCache(), { namespace: 'all', all: true }),
}

describe.each(Object.entries(decorators))('with %s, Reflect metadata entries', (_name, decorator) => {
  const cached = decorator as <F extends object>(fn: F) => F

  it('are copied from the original function to its wrapper', () => {
    const original = async () => 1
    const key = Symbol('key')
    Reflect.defineMetadata(key, ['guard'], original)
    Reflect.defineMetadata('of a property', 1, original, 'name')
    const wrapped = cached(original)
    expect(Reflect.getMetadataKeys(wrapped)).toEqual([key])
    expect(Reflect.getOwnMetadata(key, wrapped)).toEqual(['guard'])
    Reflect.defineMetadata(key, 'later', wrapped)
    expect(Reflect.getMetadata(key, original)).toEqual(['guard'])
  })

  describeConventions(({ run, isLegacy }) => {
    it('and properties set by decorators above and below are preserved', () => {
      // Appends to the existing metadata, like NestJS's `UseGuards`.
      const mark = (name: string) => (target: object, _context: unknown, descriptor?: PropertyDescriptor) => {
        const fn = isLegacy ? descriptor!.value : target
        Reflect.defineMetadata('marks', [...(Reflect.getMetadata('marks', fn) ?? []), name], fn)
        fn[name] = true
      }
      const { find } = run<{ find: object }>(
        `class Users { @mark('above') @cached @mark('below') async find() {} } return Users.prototype`,
        { mark, cached },
      )
      expect(Reflect.getMetadata('marks', find)).toEqual(['below', 'above'])
      expect(Object.keys(find)).toEqual(['below', 'above'])
    })
  })
})
