/**
 * Starts Kvrocks for tests. It's too large to install for every run, so if it's missing, a proxy in front of a Redis
 * server simulates the differences that matter.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { encodeCommand } from '../clients/encode-command.js'
import { RequestReader } from '../faults/request-reader.js'
import { answers, closeAfterTest, findProgram, freePort, startRedisServer, temporaryFolder } from './redis-server.js'
import { until } from './redis-topologies.js'

/** For a missing key, GETRANGE returns nil in Kvrocks 2.14, but an empty string in Redis. */
const GETRANGE_OR_NIL = `if redis.call('EXISTS', KEYS[1]) == 0 then return false end
return redis.pcall('GETRANGE', KEYS[1], ARGV[1], ARGV[2])`

/** What Kvrocks 2.14 says about its version. */
const INFO = "return '# Server\\r\\nkvrocks_version:2.14.0\\r\\nredis_version:4.0.0\\r\\n'"

/** Starts `kvrocks` from the PATH, or a simulation if it isn't installed. It's stopped after the test. */
export async function startKvrocks(): Promise<{ readonly port: number }> {
  const path = findProgram('kvrocks')
  if (path === undefined) return startStandIn()
  const port = await freePort()
  const args = ['--bind', '127.0.0.1', '--port', String(port), '--dir', temporaryFolder(), '--workers', '1']
  const server = spawn(path, args, { stdio: 'ignore' })
  const gone = once(server, 'exit')
  closeAfterTest(() => server.kill('SIGKILL') && gone)
  await until(() => answers(port))
  return { port }
}

async function startStandIn(): Promise<{ readonly port: number }> {
  const redis = await startRedisServer()
  const proxy = createServer((client) => {
    const server = connect(redis.port, '127.0.0.1')
    const requests = new RequestReader((command) => {
      const name = String(command[0])
      if (name === 'INFO') return encodeCommand(['EVAL', INFO, '0'])
      return encodeCommand(name === 'GETRANGE' ? ['EVAL', GETRANGE_OR_NIL, '1', ...command.slice(1)] : command)
    })
    client.on('data', (data: Buffer) => server.write(requests.read(data)))
    client.on('error', () => undefined).on('close', () => server.destroy())
    server.on('error', () => client.destroy()).pipe(client)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  closeAfterTest(() => proxy.close())
  return { port: (proxy.address() as AddressInfo).port }
}
