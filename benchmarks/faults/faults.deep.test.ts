/** A short run of `npm run faults`, and tests that it finds violations. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import { afterEach, describe, expect, it } from 'vitest'
import { FaultProxy } from '../test-support.js'
import { runCampaign } from './campaign.js'
import { SeededRandom } from './history.js'
import { Member } from './member.js'
import { PROFILES, type Profile, WEAK } from './profile.js'
import { linesOf } from './report.js'
import type { TimedTrouble } from './trouble.js'

const closers: (() => unknown)[] = []

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

const named = (...names: string[]): Profile[] => PROFILES.filter(({ name }) => names.includes(name))

describe('real processes under attack', () => {
  it.each([
    { engine: 'redis', nodes: 3, seed: 1, profiles: named('majority', 'defaults') },
    { engine: 'node', nodes: 5, seed: 2, profiles: named('majority', 'defaults') },
  ] as const)(
    'over $nodes of $engine every promise holds, and copies are whole again without reads',
    async (campaign) => {
      const rounds = await runCampaign({ ...campaign, seconds: 12 })
      const broken = rounds.filter(({ violations, healedAfter }) => violations.length > 0 || healedAfter === undefined)
      expect(broken.flatMap(linesOf)).toEqual([])
      expect(rounds.length).toBeGreaterThan(0)
      for (const { calls, failed } of rounds) expect(calls).toBeGreaterThan(failed)
    },
    180_000,
  )

  it('settings that keep less than is claimed of them are found out', async () => {
    const rules = new Set<string>()
    // Each server in turn misses writes and comes back. Most such rounds have a stale read, and few with drawn faults do.
    const troubles = Array.from({ length: 9 }, (_, turn): TimedTrouble => {
      const from = 300 + turn * 400
      return { trouble: { what: 'cut' }, node: turn % 3, share: 1, from, until: from + 380 }
    })
    for (let seed = 1; seed <= 20 && !rules.has('stale-read'); seed++) {
      const weak = { engine: 'redis', nodes: 3, seconds: 1, span: 4000, seed, profiles: [WEAK], troubles } as const
      for (const { violations } of await runCampaign(weak)) for (const { rule } of violations) rules.add(rule)
    }
    expect([...rules]).toContain('stale-read')
  }, 300_000)
})

describe('Member', () => {
  it('whose process has ended by itself is stopped like any other', async () => {
    const member = await Member.start('redis', Math.random)
    const { server } = member as unknown as { server: ChildProcess }
    server.kill('SIGKILL')
    await once(server, 'exit')
    await member.stop()
  })

  it('is killed and started again in the order in which that was asked for', async () => {
    const member = await Member.start('redis', Math.random)
    closers.push(() => member.stop())
    await Promise.all([member.restart({ isEmpty: true }), member.kill(), member.restart({ isEmpty: false })])
    await member.kill()
    await member.restart({ isEmpty: true })
  })

  it('does not take for its own who else answers on its port', async () => {
    const member = await Member.start('redis', Math.random)
    closers.push(() => member.stop())
    await member.kill()
    const other = createServer((socket) => socket.end('+PONG\r\nprocess_id:1\r\n'))
    await new Promise<void>((resolve) => other.listen(member.port, '127.0.0.1', resolve))
    closers.push(() => other.close())
    await expect(member.restart({ isEmpty: true })).rejects.toThrow('did not come up')
  })
})

describe('a line that flips bits', () => {
  it('makes a cache answer with what was written or with an error, and never with anything else', async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    closers.push(() => node.stop())
    const random = new SeededRandom(7)
    const proxy = await FaultProxy.open(node.port, { random: () => random.next() })
    const cache = new DistributedCache<string>({ nodes: [['127.0.0.1', proxy.port]], operationTimeout: '300ms' })
    closers.push(() => cache[Symbol.asyncDispose]())
    // Long, so that the bits that are flipped are its own.
    const value = 'what was written '.repeat(200)
    await cache.set('key', value)
    const corruption = { what: 'corruption', direction: 'replies', chance: 0.7 } as const
    proxy.begin(corruption)
    const seen = new Set<string>()
    for (let i = 0; i < 40; i++) {
      const answer = await cache.get('key').catch((error: Error) => error)
      seen.add(answer instanceof Error ? answer.name : answer === value ? 'right' : `wrong: ${answer}`)
    }
    expect(seen).toContain('CacheSerializationError')
    expect([...seen].filter((what) => what.startsWith('wrong'))).toEqual([])
    proxy.end(corruption)
  }, 60_000)
})
