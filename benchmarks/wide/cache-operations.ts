/** The operations that call a cache's own methods. */
import { entriesOf, expectEqual, type Operation, returning, type Workload } from './workload.js'

export const CACHE_OPERATIONS = {
  async get({ cache }, { keys, value }) {
    await cache.setMany(entriesOf(keys, value))
    return returning(value, (slot) => cache.get(keys[slot]))
  },

  async set({ cache }, { keys, value }) {
    const call: Workload['call'] = (slot) => cache.set(keys[slot], value)
    return {
      call,
      async check(slot) {
        await cache.delete(keys[slot])
        await call(slot)
        expectEqual(await cache.get(keys[slot]), value, 'the stored value')
      },
    }
  },

  async miss({ cache }, { value }) {
    let calls = 0
    let loads = 0
    const load = async () => {
      loads++
      return value
    }
    const call = () => cache.getOrSet(`new:${++calls}`, load)
    return {
      call,
      async check() {
        expectEqual(await call(), value, 'the result')
        expectEqual(await cache.get(`new:${calls}`), value, 'the stored value')
        expectEqual(loads, calls, 'the number of loads')
      },
    }
  },

  async getMany({ cache }, { batches, value }) {
    for (const batch of batches) await cache.setMany(entriesOf(batch, value))
    const call = (slot: number) => cache.getMany(batches[slot])
    const expected = batches[0].map(() => value)
    return { call, check: async (slot) => expectEqual([...(await call(slot)).values()], expected, 'the result') }
  },

  async setMany({ cache }, { batches, value }) {
    const call: Workload['call'] = (slot) => cache.setMany(entriesOf(batches[slot], value))
    return {
      call,
      async check(slot) {
        const lastKey = batches[slot].at(-1)!
        await cache.delete(lastKey)
        await call(slot)
        expectEqual(await cache.get(lastKey), value, 'the stored value')
      },
    }
  },

  async has({ cache, features }, { keys, value }) {
    await cache.setMany(entriesOf(keys, value))
    return returning(true, (slot) => features!.has(keys[slot]))
  },

  async touch({ cache, features }, { keys, value }) {
    await cache.setMany(entriesOf(keys, value))
    return returning(true, (slot) => features!.touch(keys[slot]))
  },

  async add({ features }, { value }) {
    let calls = 0
    return returning(true, () => features!.add(`new:${++calls}`, value))
  },

  async increment({ features }, { keys }) {
    return counting(keys.length, (slot) => features!.increment(keys[slot]))
  },

  async 'set+delete'({ cache }, { keys, value }) {
    return returning(true, async (slot) => {
      await cache.set(keys[slot], value)
      return cache.delete(keys[slot])
    })
  },

  async 'set+take'({ cache, features }, { keys, value }) {
    return returning(value, async (slot) => {
      await cache.set(keys[slot], value)
      return features!.take(keys[slot])
    })
  },

  async 'delete-missing'({ cache }) {
    let calls = 0
    return returning(false, () => cache.delete(`missing:${++calls}`))
  },

  async deleteMany({ cache, features }, { batches, value }) {
    const call: Workload['call'] = (slot) => features!.deleteMany(batches[slot])
    return {
      call,
      async check(slot) {
        const lastKey = batches[slot].at(-1)!
        await cache.set(lastKey, value)
        await call(slot)
        expectEqual(await cache.get(lastKey), undefined, 'the value after the deletion')
      },
    }
  },
} satisfies Record<string, Operation>

/** A workload whose call adds one to its slot's counter, and returns the total. */
export function counting(slots: number, increment: (slot: number) => Promise<number>): Workload {
  const totals = new Array<number>(slots).fill(0)
  const call = (slot: number) => {
    totals[slot]++
    return increment(slot)
  }
  return { call, check: async (slot) => expectEqual(await call(slot), totals[slot], 'the total') }
}
