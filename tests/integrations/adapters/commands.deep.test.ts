/** Runs the CLI against entries that the other packages stored. */
import { KeyvStore } from '@mtaio/core/keyv'
import { withCache } from '@mtaio/decorators'
import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { useCommand } from '#kit/clients/run-command.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

const mtaio = useCommand()

it.runIf(requireRedis())('the CLI lets a read-only Redis user list and read withCache and Keyv entries', async () => {
  const server = await startRedisServer()
  await command(server, 'ACL', 'SETUSER', 'reader', 'on', '>secret', '~*', '+@read')
  const cache = openCache([server])
  const findUser = async (id: number) => ({ id })
  await withCache(cache, { namespace: 'findUser' })(findUser)(7)
  await new KeyvStore(cache).set('a', '{"value":1}')
  const env = { MTAIO_URL: `redis://reader:secret@127.0.0.1:${server.port}` }
  const listed = await mtaio.json(['keys', '-r'], env)
  const values = listed.map(({ key, namespace }: any) => mtaio.run(['get', key, '-n', namespace], env))
  expect((await Promise.all(values)).map(({ output }) => output.trim()).sort()).toEqual(['{ id: 7 }', '{"value":1}'])
  expect(listed).toContainEqual(expect.objectContaining({ key: expect.stringMatching(/^findUser/) }))
  expect(await mtaio.run(['del', 'a'], env)).toMatchObject({ code: 1, errors: expect.stringContaining('mtaio doctor') })
})
