import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checkSetOptions } from './options.js'
import { checkTtlAndTags } from './ttl-and-tags.js'

/** Returns new values each time, because an iterator can be read only once. */
function valuesOf(name: string): unknown[] {
  if (name === 'tags') return [undefined, null, [], ['a', 'b', 'a'], ['b'].values(), new Set('c'), [''], 'a']
  return [undefined, null, 1, 0.5, '2m', Infinity, 0, 'soon']
}

const property = fc.record({
  name: fc.constantFrom('ttl', 'ttl', 'ttl', 'tags', 'tags', 'tags', 'sliding', 'weight', 'errorTtl', 'tll'),
  variant: fc.nat(7),
  enumerable: fc.constantFrom(true, true, true, false),
})
const properties = fc.noBias(fc.uniqueArray(property, { selector: ({ name }) => name, maxLength: 3 }))

it("the options fast path for set matches the general path's results, errors, and property reads", async () => {
  for (const sample of await fc.sample(properties, { numRuns: 400 })) {
    function outcomeOf(options: object): unknown {
      const reads: string[] = []
      for (const { name, variant, enumerable } of sample) {
        const value = valuesOf(name)[variant]
        function get(): unknown {
          reads.push(name)
          return value
        }
        Object.defineProperty(options, name, { get, enumerable })
      }
      try {
        return { reads, checked: checkSetOptions(options, 7000) }
      } catch (error) {
        return { reads, error: String(error) }
      }
    }
    // A third option selects the general path, even if it's undefined.
    expect(outcomeOf({}), JSON.stringify(sample)).toStrictEqual(outcomeOf({ fingerprint: undefined }))
  }
})

it('checkTtlAndTags accepts ttl and tags in either order', () => {
  expect(checkTtlAndTags({ ttl: 2, tags: ['a'] })).toEqual({ ttlMs: 2000, tags: ['a'] })
  expect(checkTtlAndTags({ tags: ['a'], ttl: 2 })).toEqual({ ttlMs: 2000, tags: ['a'] })
})

it('checkTtlAndTags returns undefined unless given a plain object with only ttl and tags', () => {
  for (const given of [
    undefined,
    null,
    2,
    '2m',
    [],
    new Date(0),
    Object.create({ ttl: 2 }),
    { fingerprint: undefined },
  ]) {
    expect(checkTtlAndTags(given)).toBeUndefined()
  }
})
