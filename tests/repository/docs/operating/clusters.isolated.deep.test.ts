/** Runs the script in docs/clusters.md that pauses a rollout until the replicas are resynced. */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { ended, useCommand } from '#kit/clients/run-command.js'
import { closeAfterTest, requireRedis } from '#kit/servers/redis-server.js'
import { startRestartable } from '#kit/servers/restartable-server.js'

const PAGE = readFileSync(new URL('../../../../docs/clusters.md', import.meta.url), 'utf8')
const GATE = /```sh\n([^`]*doctor[^`]*)```/.exec(PAGE)![1]!
/** Runs `npx mtaio` from source. It first prints its arguments, which show which cache the script is waiting for. */
const NPX = 'npx() { shift; echo "$*" >&2; "$NODE" "$COMMAND" "$@"; }'
const KEYS = Array.from({ length: 20 }, (_, index) => `key ${index}`)
const SOON = { timeout: 60_000, interval: 100 }
const mtaio = useCommand()

it.runIf(requireRedis())('the documented rollout script waits until every cache is resynced', async () => {
  const [a, b] = await Promise.all([startRestartable(), startRestartable()])
  const open = (namespace: string) => openCache([a, b], { namespace, operationTimeout: 20 })
  const names = ['shop', 'sessions']
  for (const cache of names.map(open)) {
    await cache.setMany(
      KEYS.map((key) => [key, 1] as const),
      '1d',
    )
    await cache.close()
  }
  await a.restart()

  const env = {
    ...process.env,
    NODE: process.execPath,
    COMMAND: mtaio.path,
    MTAIO_URL: `127.0.0.1:${a.port},127.0.0.1:${b.port}`,
  }
  const early = await mtaio.run(['doctor', '--namespace', 'shop', '--wait', '1s', '--json'], {
    MTAIO_URL: env.MTAIO_URL,
  })
  expect(early).toMatchObject({ code: 2, errors: expect.stringContaining('--wait timed out') })
  expect(JSON.parse(early.output)).toMatchObject({
    hasTimedOut: true,
    findings: expect.arrayContaining([expect.objectContaining({ check: 'copies', level: 'problem' })]),
  })

  const gate = spawn('sh', ['-c', `${NPX}\n${GATE}`], { env, detached: true })
  // The command is a child of the shell, so a test that fails has to end the whole group.
  closeAfterTest(() => gate.exitCode === null && process.kill(-gate.pid!))
  const end = ended(gate)
  let progress = ''
  gate.stderr.on('data', (chunk) => (progress += chunk))
  for (const name of names) {
    const waiting = new RegExp(`--namespace ${name} .*\nmtaio: waiting: `)
    await vi.waitFor(() => expect(progress).toMatch(waiting), SOON)
    const application = open(name)
    const traffic = setInterval(() => void application.get('busy').catch(() => undefined), 100)
    closeAfterTest(() => clearInterval(traffic))
  }
  const { code, output } = await end
  expect(code).toBe(0)
  expect(output.match(/^\w+(?= +copies)/gm)).toEqual(['ok', 'ok'])
  expect(progress).toMatch(/waiting: .* has not been resynced yet/)

  await b.restart()
  for (const name of names) expect([...(await open(name).getMany(KEYS)).values()]).toEqual(KEYS.map(() => 1))
})
