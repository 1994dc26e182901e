/** While a deploy adds `inheritTags`, only some processes know that a result may have parents. */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { expect, it } from 'vitest'
import { interceptSends } from '#kit/simulated/sends.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

type Write = (cache: Cache, invalidate: () => Promise<void>) => Promise<unknown>

const WRITES: [string, Write][] = [
  ['alone', (_, invalidate) => invalidate()],
  [
    'in a transaction that invalidates a tag first',
    (cache, invalidate) => aroundTransaction(cache, () => cache.deleteByTag('other').then(invalidate)),
  ],
]

it.each(WRITES)("a parent isn't rebuilt from a result that invalidate has yet to read and delete, %s", (_, write) =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const client = testbed.client('writer')
    const writer = client.cache
    const reader = testbed.client('reader', { inheritTags: true }).cache
    writer.on('delete', () => {})
    let row = 'old'
    const findIn = (cache: Cache) =>
      memoize(cache, async (_id: string) => row, { namespace: 'parentsElsewhere.find', keyThis: null })
    const [own, theirs] = [findIn(writer), findIn(reader)]
    const page = memoize(reader, (id: string) => theirs(id), { namespace: 'parentsElsewhere.page' })
    await Promise.all([writer.start(), page('7')])

    interceptSends(client, ({ send }) => void testbed.sleep(20).then(send))
    row = 'new'
    let isDone = false
    const written = write(writer, () => own.invalidate('7')).finally(() => (isDone = true))
    while (!isDone) await page('7')
    await written
    expect(await page('7')).toBe('new')
  }),
)
