/** twemproxy in front of servers on loopback. Where it is not installed, the tests with it do not run. */
import { spawn } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { answers, closeAfterTest, findProgram, freePort, temporaryFolder } from './redis-server.js'
import { until } from './redis-topologies.js'

/** Debian puts it in a folder that only root has on the PATH. */
export const TWEMPROXY = findProgram('nutcracker') ?? ['/usr/sbin/nutcracker'].find(existsSync)

/** Starts twemproxy, which is stopped after the test. */
export async function startTwemproxy(servers: readonly { readonly port: number }[]): Promise<{ port: number }> {
  const [port, statistics] = await Promise.all([freePort(), freePort()])
  const file = join(temporaryFolder(), 'nutcracker.yml')
  const lines = ['pool:', `  listen: 127.0.0.1:${port}`, '  redis: true', '  servers:']
  // The servers are named so that keys are distributed the same way in every run.
  writeFileSync(
    file,
    [...lines, ...servers.map((server, i) => `   - 127.0.0.1:${server.port}:1 server${i}`), ''].join('\n'),
  )
  const proxy = spawn(TWEMPROXY!, ['-c', file, '-a', '127.0.0.1', '-s', String(statistics)], { stdio: 'ignore' })
  closeAfterTest(() => proxy.kill('SIGKILL'))
  await until(() => answers(port))
  return { port }
}
