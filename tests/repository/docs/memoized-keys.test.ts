/** The CLI helps users find the entry that the README's memoized function stores. */
import { memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import * as mtaio from '#kit/clients/command-in-process.js'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'

describe('after a memoized getUser(7)', () => {
  const SUGGESTION = expect.stringContaining("did you mean 'user:(7)'?")

  async function withUser(options = {}) {
    const [node] = await startNodes(1)
    const cache = openCache([node], { operationTimeout: '1m', ...options })
    await memoize(cache, async (id: number) => ({ id }), { namespace: 'user' })(7)
    return { cache, env: { MTAIO_URL: node.address } }
  }

  it.each(['get', 'explain', 'keys', 'del'])(
    '%s user:7 suggests user:(7), but only while it exists',
    async (command) => {
      const { cache, env } = await withUser()
      expect(await mtaio.run([command, 'user:7'], env)).toMatchObject({ code: 2, errors: SUGGESTION })
      expect(await cache.delete('user:(7)')).toBe(true)
      expect((await mtaio.run([command, 'user:7'], env)).errors).not.toContain('did you mean')
    },
  )

  it('del suggests it although another key was deleted, and get and keys still do afterward', async () => {
    const { cache, env } = await withUser()
    await cache.set('other', 1)
    expect(await mtaio.run(['del', 'other', 'user:7'], env)).toMatchObject({ code: 0, errors: SUGGESTION })
    expect(await mtaio.run(['get', 'user:7'], env)).toMatchObject({ code: 2, errors: SUGGESTION })
    expect(await mtaio.run(['keys', 'user:7'], env)).toMatchObject({ code: 2, errors: SUGGESTION })
  })

  it.each(['get', 'del'])('%s suggests both the key and the namespace if both are wrong', async (command) => {
    const { env } = await withUser({ namespace: 'shop' })
    expect((await mtaio.run([command, 'user:7'], env)).errors).toContain("did you mean 'user:(7)' --namespace shop?")
  })
})
