import { describe, expect, it } from 'vitest'
import type { Client } from './clients.js'
import { createUser, type User } from './values.js'
import { OPERATIONS, type Operation, Workload } from './workload.js'

function mapClient(): Client {
  const map = new Map<string, User>()
  return {
    get: async (key) => map.get(key),
    set: async (key, value) => map.set(key, value),
    getOrSet: async (key, load) => map.get(key) ?? map.set(key, await load()).get(key)!,
  }
}

async function measure(client: Client, operation: Operation) {
  const workload = new Workload(client, operation, 2000, 'rows')
  await workload.fill()
  const slice = await workload.run(4, 60_000, 300)
  await workload.verify()
  return slice
}

describe('a Redis benchmark workload', () => {
  it.each(OPERATIONS)('reports the number of calls made for the %s operation', async (operation) => {
    expect(await measure(mapClient(), operation)).toMatchObject({ calls: 300 })
  })

  it.each<[string, Operation, Partial<Client>, string]>([
    ['a call rejects', 'set', { set: () => Promise.reject(new Error('refused')) }, 'refused'],
    ['a read misses', 'tagged', { get: async () => undefined }, 'returned nothing'],
    ['a read returns another entry', 'get', { get: async () => createUser(0, 2000, 'rows') }, 'another value'],
    ['a stored key is loaded', 'warm', { getOrSet: (_, load) => load() }, 'the number of loads'],
    ['a loaded value is not stored', 'cold', { getOrSet: (_, load) => load() }, 'returned nothing'],
    ['a tagged value is not stored', 'tagged-cold', { getOrSet: (_, load) => load() }, 'has another value'],
    ['a write is dropped', 'set', { set: async () => {} }, 'has another value'],
  ])('fails if %s', async (_, operation, broken, message) => {
    await expect(measure({ ...mapClient(), ...broken }, operation)).rejects.toThrow(message)
  })

  it.each<Operation>(['cold', 'tagged-cold'])(
    'fails if one call of the %s operation skips its loader',
    async (operation) => {
      const client = mapClient()
      let calls = 0
      const getOrSet: Client['getOrSet'] = async (key, load) =>
        calls++ === 0 ? createUser(0, 2000, 'rows') : client.getOrSet(key, load)
      await expect(measure({ ...client, getOrSet }, operation)).rejects.toThrow('the number of loads')
    },
  )

  it('gives each tagged miss a new key, a new tag, and a shared tag, even across slices and workloads', async () => {
    const calls: string[][] = []
    const client: Client = {
      ...mapClient(),
      getOrSet(key, load, tags) {
        calls.push([key, ...tags!])
        return load()
      },
    }
    for (const size of [200, 2000]) {
      const workload = new Workload(client, 'tagged-cold', size, 'rows')
      for (const inFlight of [1, 64]) await workload.run(inFlight, 60_000, 200)
    }
    const distinct = calls[0].map((_, column) => new Set(calls.map((call) => call[column])).size)
    expect(distinct).toEqual([800, 800, 8])
  })

  it('tunes the client for the number of calls in flight before the first call', async () => {
    const steps: unknown[] = []
    const client: Client = {
      ...mapClient(),
      tune: (inFlight) => steps.push(inFlight),
      set: async () => steps.push('set'),
    }
    const workload = new Workload(client, 'set', 200, 'rows')
    await workload.run(2, 60_000, 2)
    await workload.run(1, 60_000, 1)
    expect(steps).toEqual([2, 'set', 'set', 1, 'set'])
  })

  it('fails if a value loses a field', async () => {
    const client = mapClient()
    const lossy: Client = { ...client, set: (key, value) => client.set(key, { ...value, orders: [] }) }
    await expect(measure(lossy, 'get')).rejects.toThrow('has another value')
  })
})

it.each([200, 2000, 50_000])('generates values whose JSON size is %i bytes, give or take about 10%%', (size) => {
  for (const shape of ['rows', 'text'] as const) {
    for (let id = 0; id < 8; id++) {
      expect(Math.abs(JSON.stringify(createUser(id, size, shape)).length / size - 1)).toBeLessThanOrEqual(0.11)
    }
  }
})
