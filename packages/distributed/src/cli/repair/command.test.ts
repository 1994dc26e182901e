/** The arguments of `mtaio repair`. `tests/promises/outages/replicas/server-list.deep.test.ts` changes real lists. */
import { expect, it, vi } from 'vitest'
import { json, run } from '#kit/clients/command-in-process.js'
import { openCache, openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { recordEvents } from '#kit/simulated/events.js'

const PATIENT = { operationTimeout: '1m' }

/** Starts three servers, and a cache on the first two. */
async function startCache(open = openCache) {
  const nodes = await startNodes(3)
  const cache = open(nodes.slice(0, 2), PATIENT)
  await cache.set('key', 'value')
  await cache.close()
  const [a, b, c] = nodes.map(({ address }) => address) as [string, string, string]
  return { nodes, a, b, c }
}

it('mtaio repair reports the list under the IDs that the application uses', async () => {
  const { a, b } = await startCache(openCacheWithFixedIds)
  const result = await json(['repair', '--url', `${a},${b}`])
  expect(result).toMatchObject({ namespace: 'mtaio', nodes: ['server0', 'server1'], replicationFactor: 2, compared: 1 })
})

it('mtaio repair rejects arguments that do not fit the cache, and changes nothing', async () => {
  const { nodes, a, b, c } = await startCache()
  const url = `${a},${b}`
  const cases: [string[], string][] = [
    [['--url', a], `this cache uses ${b}, so --url must list it`],
    [['--url', a, '--remove', b], `this cache uses ${b}, so --url must list it`],
    [['--url', url, '--remove', c], '--remove must name a server in --url'],
    [['--url', url, '--remove', a, '--remove', `redis://${b}`], '--remove would leave no server'],
    [['--url', url, '--id', `name=${c}`], '--id must be ID=HOST:PORT'],
    [['--url', `${url},${c}`, '--id', `${a}=${c}`], `two servers in --url have the ID ${a}`],
    [['--url', url, '--replication-factor', '3'], 'replicationFactor must be at most 2'],
    [['--url', url, '--namespace', 'shpo'], 'is --namespace right?'],
    [['--url', url, '--namespace', 'mtaio/users'], 'pass --namespace mtaio'],
    [['--file', 'cache.db'], 'repair is for standalone servers'],
  ]
  const countKeys = () => nodes.map((node) => node.getStats().items)
  const before = countKeys()
  for (const [words, message] of cases) {
    const { code, errors } = await run(['repair', ...words])
    expect([code > 0, errors]).toEqual([true, expect.stringContaining(message)])
  }
  expect(countKeys()).toEqual(before)
})

it("mtaio repair asks for the ID of a new server that the application hasn't named yet", async () => {
  const { a, b, c } = await startCache(openCacheWithFixedIds)
  const { code, errors } = await run(['repair', '--url', `${a},${b},${c}`])
  expect([code, errors]).toEqual([1, expect.stringContaining(`add --id ID=${c}`)])
})

it('doctor fails and mtaio repair asks for the factor if a process has another replicationFactor', async () => {
  const { nodes, a, b } = await startCache()
  const deployed = openCache(nodes.slice(0, 2), { ...PATIENT, replicationFactor: 1 })
  recordEvents(deployed)
  await deployed.get('key')
  const url = `${a},${b}`
  const advice = { code: 2, output: expect.stringContaining(`mtaio repair --replication-factor 1 --url ${url}`) }
  await vi.waitFor(async () => expect(await run(['doctor', '--url', url])).toMatchObject(advice), 20_000)
  const { code, errors } = await run(['repair', '--url', url])
  expect([code, errors]).toEqual([1, expect.stringContaining('pass the right one as --replication-factor')])
})
