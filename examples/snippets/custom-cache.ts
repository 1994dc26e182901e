/** A subclass that checks each value before it is stored, and changes it when it is read. */
import { TTLCache } from '@mtaio/core'

class CustomCache extends TTLCache<string> {
  protected override async preSet(_key: string, value: string): Promise<string> {
    if (value === '') throw new RangeError('empty text is not stored') // refuses the value: nothing is stored
    return value.trim()
  }

  protected override async postGet(_key: string, value: string | undefined): Promise<string | undefined> {
    return value?.toUpperCase()
  }
}

const cache = new CustomCache()
await cache.set('key', '  value ')
console.log(await cache.get('key')) // → VALUE

// The hooks also run for batches, loads and transactions.
await cache.setMany({ one: ' 1', two: '2 ' })
console.log([...(await cache.getMany(['one', 'two'])).values()].join(',')) // → 1,2

try {
  await cache.set('empty', '')
} catch (error) {
  console.log((error as Error).message) // → empty text is not stored
}
