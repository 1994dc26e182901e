/** Generates client traffic during fault injection: every operation, on a few keys, with unique values. */
import { type RecordedClient, recordGetOrSet, type SeededRandom } from './history.js'
import type { HotKeys } from './hot-keys.js'

const TAGS = ['red', 'blue']
/** Each operation's weight, roughly in percent. Bulk invalidations are rare because they affect many keys. */
const OPERATION_WEIGHTS = {
  ...{ get: 42, getMany: 4, set: 26, add: 2, delete: 8, getOrSet: 8, commit: 4, touch: 4 },
  ...{ deleteByTag: 1, expireByTag: 0.3, deleteByPrefix: 0.2, clear: 0.2 },
}

/** How many bytes of padding to append to a value. The largest values are slow on a throttled connection. */
const PADDINGS = [0, 0, 0, 300, 40_000]

/** How long a loader takes, in ms. */
const LOAD_TIMES = [0, 5, 100]
/** The longest that a caller waits for loaders, in ms. If it joins an invalidated load, it waits for a second one. */
export const LOAD_TIME = 2 * Math.max(...LOAD_TIMES)

export interface Worker {
  readonly client: RecordedClient
  readonly keys: HotKeys
  readonly random: SeededRandom
  /** Returns a number that's unique within the round. */
  readonly unique: () => number
}

/** Makes calls sequentially until `isOver` returns true. Never rejects. */
export async function work(worker: Worker, isOver: () => boolean): Promise<void> {
  while (!isOver()) {
    await makeCall(worker)
    await sleep(worker.random.between(0, 25))
  }
}

function makeCall({ client, keys, random, unique }: Worker): Promise<unknown> {
  const key = random.pick(keys.current)
  const value = `${unique()}${'.'.repeat(random.pick(PADDINGS))}`
  const tags = TAGS.filter(() => random.chance(0.25))
  switch (random.weighted(OPERATION_WEIGHTS)) {
    case 'get':
      return client.get(key)
    case 'getMany':
      return client.getMany(keys.current)
    case 'set':
      return client.set(key, value, { tags })
    case 'add':
      return client.add(key, value)
    case 'delete':
      return client.delete(key)
    case 'getOrSet': {
      const ms = random.pick(LOAD_TIMES)
      const script = { value, work: () => sleep(ms) }
      return random.chance(0.5)
        ? recordGetOrSet(client, key, { ...script, lateTags: tags })
        : recordGetOrSet(client, key, script, { tags })
    }
    case 'commit':
      return client.commit(new Map(keys.pair.map((each) => [each, value])))
    case 'touch':
      return client.touch(key)
    case 'deleteByTag':
      return client.deleteByTag(random.pick(TAGS))
    case 'expireByTag':
      return client.expireByTag(random.pick(TAGS))
    case 'deleteByPrefix':
      // The prefix is the key up to, but not including, the last digit of its generation.
      return client.deleteByPrefix(key.replace(/\d\D*$/, ''))
    case 'clear':
      return client.clear()
  }
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}
