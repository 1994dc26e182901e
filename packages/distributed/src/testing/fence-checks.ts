/** Store contract tests: a conditional write succeeds only if no client has changed the key since it was read. */
import { deepStrictEqual as equal, notStrictEqual as notEqual, ok } from 'node:assert'
import { type StoreChecks, type StoreClient, TTL } from './store-client.js'

type Change = (client: StoreClient) => Promise<unknown>

/**
 * Changes that must stop an in-flight load of `key` from being stored with the tag `t`, regardless of the key's initial
 * state.
 */
export const CHANGES: readonly Change[] = [
  (client) => client.write('key', 'newer'),
  (client) => client.remove('key'),
  (client) => client.space.commit(new Map(), new Map([['key', undefined]]), client.call),
  (client) => client.clear(),
  (client) => client.deletePrefix('ke'),
  (client) => client.deletePrefix('key'),
  (client) => client.deleteTag('t'),
  (client) => client.expireTag('t'),
  // The write must still block the load, even though the written entry is already gone.
  (client) => client.write('key', 'newer', { tags: ['other'] }).then(() => client.deleteTag('other')),
]

const UNRELATED: readonly Change[] = [
  (client) => client.write('other', 'value', { tags: ['t'] }),
  (client) => client.remove('ke'),
  (client) => client.deletePrefix('keys'),
  (client) => client.deleteTag('tt'),
  (client) => client.expireTag('key'),
  (client) => client.in('n').remove('key'),
  (client) => client.in('n').deleteTag('t'),
  (client) => client.in('n').deletePrefix('k'),
  (client) => client.in('n').clear(),
]

/** The initial states to test: the key is missing, live, or stale. */
const STARTS: readonly Change[] = [
  (client) => client.remove('key'),
  (client) => client.write('key', 'old'),
  (client) => client.write('key', 'old', { tags: ['s'] }).then(() => client.expireTag('s')),
]

export const fenceChecks: StoreChecks = {
  'a fill is refused after a write, deletion or invalidation by any client': async (a, b) => {
    for (const start of STARTS) {
      for (const change of CHANGES) {
        for (const client of [a, b]) {
          await start(a)
          const found = await a.read('key', 'load')
          await change(client)
          notEqual(await a.fill('key', 'loaded', found, ['t']), 'stored', `${change} after ${start}`)
          notEqual(await b.get('key'), 'loaded', `${change} after ${start}`)
        }
      }
    }
  },

  'a fill is refused after a write that has expired since': async (a, b, advance) => {
    const found = await a.read('key', 'load')
    await b.write('key', 'newer', { expiresAt: b.after(5000) })
    advance(10_000)
    notEqual(await a.fill('key', 'loaded', found), 'stored')
  },

  'a fill is refused after a tag of the entry that was found is invalidated': async (a, b) => {
    await a.write('key', 'old', { tags: ['before'] })
    const found = await a.read('key', 'load')
    await b.expireTag('before')
    notEqual(await a.fill('key', 'loaded', found), 'stored')
  },

  'a fill is stored after unrelated changes, and after those before its read': async (a, b) => {
    for (const start of STARTS) {
      for (const change of CHANGES) await change(b)
      await start(a)
      const found = await a.read('key', 'load')
      for (const change of UNRELATED) await change(b)
      equal(a.space.hasChanged('key', found, await a.read('key', 'load')), false, `${start}`)
      equal([await a.fill('key', 'loaded', found, ['t']), await b.get('key')], ['stored', 'loaded'], `${start}`)
    }
  },

  'the fill of a load that overlaps is no invalidation': async (a, b) => {
    const [ofA, ofB] = [await a.read('key', 'load'), await b.read('key', 'load')]
    equal(await a.fill('key', 'of A', ofA), 'stored')
    equal(await b.fill('key', 'of B', ofB), 'stored')
    ok(['of A', 'of B'].includes((await a.get('key'))!), 'one of the two loaded values must be kept')
  },

  'hasChanged shows a write between two reads, and no fill after the later one': async (a, b) => {
    const [first, second] = [await a.read('key', 'load'), await a.read('key', 'load')]
    await a.fill('key', 'loaded', first)
    equal(a.space.hasChanged('key', first, second), false)
    await b.write('key', 'newer')
    equal(a.space.hasChanged('key', second, await a.read('key', 'load')), true)
  },

  'of concurrent replacements one succeeds': async (a, b) => {
    for (const start of STARTS) {
      await start(a)
      const clients = [a, b]
      const lookups = await Promise.all(clients.map((client) => client.read('key', 'change')))
      const replace = (client: StoreClient, index: number): Promise<boolean> =>
        client.space.replace('key', client.entry(`${index}`), lookups[index]!, client.call)
      const results = await Promise.all(clients.map(replace))
      equal([results.filter(Boolean).length, await a.get('key')], [1, `${results.indexOf(true)}`], `${start}`)
    }
  },

  'a replacement or touch brings no invalidated entry back': async (a, b) => {
    for (const change of CHANGES) {
      await a.write('key', 'old', { tags: ['t'] })
      const found = await a.read('key', 'change')
      await change(b)
      const before = await a.get('key')
      equal(await a.space.replace('key', a.entry('derived', { tags: ['t'] }), found, a.call), false, `${change}`)
      const lifetime = { expiresAt: a.after(2 * TTL), staleFor: 0, sliding: undefined, seal: undefined }
      await a.space.touch('key', lifetime, found, a.call)
      equal(await b.get('key'), before, `${change}`)
    }
  },

  'touch changes the lifetime and keeps the value, also after a read without it': async (a, b) => {
    await a.write('key', 'value', { tags: ['t'] })
    const found = await a.space.read('key', { withValue: false, purpose: 'change' }, a.call)
    const lifetime = { expiresAt: a.after(2 * TTL), staleFor: 0, sliding: undefined, seal: undefined }
    equal(await a.space.touch('key', lifetime, found, a.call), true)
    equal([await b.get('key'), (await b.read('key')).entry?.expiresAt], ['value', lifetime.expiresAt])
    await b.deleteTag('t')
    equal(await a.get('key'), undefined)
  },

  'a commit applies all its writes, or none and names a key that has changed': async (a, b) => {
    // The keys share the hash tag `{t}`, because stores such as Redis Cluster require one for transactions.
    const [read, written, deleted] = ['{t}read', '{t}written', '{t}deleted'] as const
    const writes = new Map([
      [written, a.entry('new')],
      [deleted, undefined],
    ])
    await a.write(deleted, 'old')
    const outdated = new Map([[read, await a.read(read, 'change')]])
    await b.write(read, 'changed')
    equal(await a.space.commit(outdated, writes, a.call), [read])
    equal([await b.get(written), await b.get(deleted)], [undefined, 'old'])
    equal(await a.space.commit(new Map([[read, await a.read(read, 'change')]]), writes, a.call), undefined)
    equal([await b.get(written), await b.get(deleted)], ['new', undefined])
  },
}
