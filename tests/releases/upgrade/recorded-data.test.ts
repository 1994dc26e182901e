/** Migrates and reads the bytes that the real release 0.2 wrote, on a simulated server. */
import { migrate } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { readReleases } from '../recorded.js'
import { CACHE_CASES } from '../stored/cache-cases.js'
import { CENTURY, expectedFrom, RECORDED_AT } from '../stored/case.js'
import { VALUE_CASES } from '../stored/value-cases.js'
import { oldKeysOn, storeOn, timeOn } from './simulated/servers.js'
import { ONE_SERVER, simulate } from './simulated/upgrade.js'

const { stored } = readReleases().find(({ version }) => version === '0.2')!
const cases = Object.entries({ ...VALUE_CASES, ...CACHE_CASES }).filter(
  ([name, { servers = 1 }]) => name in stored.cases && servers === 1,
)

it.each(cases)('reads data from release 0.2 after its migration: %s', (name, storedCase) =>
  simulate(ONE_SERVER, async ({ node, nodes, newClient, sleep }) => {
    await sleep(RECORDED_AT - timeOn(node))
    for (const { key, base64, ttl } of stored.cases[name]) storeOn(nodes, key, Buffer.from(base64, 'base64'), ttl)
    // One case compares a TTL with the real date.
    await sleep(Date.now() - RECORDED_AT)
    const cache = newClient({ defaultTtl: CENTURY, ...storedCase.options })
    await migrate(cache)
    expect(oldKeysOn(node)).toEqual([])
    const read = await storedCase.read(cache, (specifier) => import(specifier))
    expect(read).toStrictEqual(expectedFrom('0.2', storedCase))
  }),
)
