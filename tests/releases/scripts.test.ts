/** Clients and embedded nodes of different releases work together: no digest of a released script is forgotten. */
import { expect, it } from 'vitest'
import { SCRIPTS } from '../../packages/distributed/src/embedded/scripts.js'
import * as today from '../../packages/distributed/src/redis/format/scripts.js'
import { readReleases } from './recorded.js'

const recorded = readReleases().flatMap(({ version, scripts }) =>
  scripts === undefined ? [] : { version, ...scripts },
)

it.each(recorded)('a node knows every digest of $version', ({ digests }) => {
  expect(digests.filter((digest) => !SCRIPTS.has(digest))).toEqual([])
})

it.each(Object.entries(today))('%s lists its digest in each release, the latest first', (name, { released }) => {
  const latestFirst = recorded.toSorted((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }))
  const digests = latestFirst.flatMap(({ format2 }) => format2[name]?.sha1 ?? [])
  expect(released, 'a new release goes to the front of `released`').toEqual(digests)
})
