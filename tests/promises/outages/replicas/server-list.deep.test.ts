/** On real servers, only an operator changes the server list, and following the manual loses no session. */
import { setTimeout } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { DeployTraffic } from '#kit/clients/deploy-traffic.js'
import { useCommand } from '#kit/clients/run-command.js'
import { closeAfterTest, requireRedis } from '#kit/servers/redis-server.js'
import { type DurableServer, startDurable } from '#kit/servers/restartable-server.js'
import { recordEvents } from '#kit/simulated/events.js'
import { manyEntries } from '#kit/simulated/standalone.js'
import { DistributedCache } from '../../../../packages/distributed/src/index.js'

type Server = DurableServer & { readonly id?: string }

const SESSIONS = manyEntries(60)
const SLOW = { timeout: 240_000 }

const { run } = useCommand()

const startServers = (length: number) => Promise.all(Array.from({ length }, startDurable))
const addressOf = ({ port }: Server): string => `127.0.0.1:${port}`
const urlOf = (servers: readonly Server[]): string => servers.map(addressOf).join()
const sessionsOf = (cache: DistributedCache) => cache.namespace('sessions', { originals: true })

/** Opens a client whose values the command can't decrypt. */
function open(servers: readonly Server[]): DistributedCache {
  const nodes = servers.map(({ id, port }) => ({ id, host: '127.0.0.1', port }))
  const cache = new DistributedCache({ nodes, operationTimeout: 10, encryption: Buffer.alloc(32, 1) })
  recordEvents(cache)
  closeAfterTest(() => cache.close())
  return cache
}

/** Runs `work` with a new client and then closes it, like a process that lives for one request. */
function job<R>(servers: readonly Server[], work: (cache: DistributedCache) => Promise<R>): Promise<R> {
  const cache = open(servers)
  return work(cache).finally(() => cache.close())
}

const logIn = (cache: DistributedCache) => sessionsOf(cache).setMany(SESSIONS, '1d')
const readSessions = (cache: DistributedCache) => sessionsOf(cache).getMany(SESSIONS.keys())

async function repair(servers: readonly Server[], ...options: string[]): Promise<unknown> {
  const { code, output, errors } = await run(['repair', '--url', urlOf(servers), '--json', ...options])
  expect(code, errors).toBe(0)
  return JSON.parse(output).nodes
}

/** Returns the fixes for the problems that `doctor` finds in the topology. */
async function topologyFixes(servers: readonly Server[]): Promise<string[]> {
  const { code, output } = await run(['doctor', '--url', urlOf(servers), '--json'])
  const findings: { check: string; level: string; fix: string }[] = JSON.parse(output).findings
  const problems = findings.filter(({ check, level }) => check === 'topology' && level === 'problem')
  if (problems.length > 0) expect(code).toBe(2)
  return problems.map(({ fix }) => fix)
}

describe.runIf(requireRedis())('the server list', () => {
  it("refuses a script with one of two servers, so that it can't revive the logouts that this server missed", async () => {
    const servers = await startServers(2)
    const [missing] = servers
    await job(servers, logIn)
    await missing!.kill()
    await job(servers, (cache) => sessionsOf(cache).deleteMany(SESSIONS.keys()))
    await missing!.start()

    await job([missing!], async (script) => {
      const refusal = { code: 'OTHER_NODES', message: expect.stringContaining('mtaio repair') }
      await expect(script.get('row')).rejects.toMatchObject(refusal)
      await expect(script.start()).rejects.toMatchObject(refusal)
    })
    expect(await topologyFixes([missing!])).toEqual([expect.stringContaining('--remove')])
    expect(new Set((await job(servers, readSessions)).values())).toEqual(new Set([undefined]))
  })

  it('lets an operator add and remove named servers under traffic, without a rejected call', SLOW, async () => {
    const whole = (await startServers(3)).map((server, index) => ({ ...server, id: 'abc'[index]! }))
    const [before, after] = [whole.slice(0, 2), whole.slice(1)]
    const traffic = new DeployTraffic()
    let fleet = [open(before), open(before)]
    await traffic.begin(fleet[0]!)
    let isOver = false
    const keepCalling = async (): Promise<void> => {
      for (; !isOver; await setTimeout(300)) await traffic.round(fleet)
    }
    const deploy = async (servers: readonly Server[]): Promise<void> => {
      const stopping = fleet
      fleet = [open(servers), open(servers)]
      for (const until = traffic.rounds + 3; traffic.rounds < until && !isOver;) await setTimeout(100)
      await Promise.all(stopping.map((cache) => cache.close()))
    }
    const operate = async (): Promise<void> => {
      await deploy(whole)
      expect(await topologyFixes(whole)).toEqual([expect.stringContaining(`mtaio repair --url ${urlOf(whole)}`)])
      expect(await repair(whole)).toEqual(['a', 'b', 'c'])
      expect(await topologyFixes(whole)).toEqual([])
      expect(await repair(whole, '--remove', 'a')).toEqual(['b', 'c'])
      await deploy(after)
    }
    await Promise.all([keepCalling(), operate().finally(() => (isOver = true))])
    await Promise.all(fleet.map((cache) => cache.close()))
    expect(traffic.rejections).toBe(0)
    await Promise.all([whole[0]!.kill(), whole[1]!.kill()])
    await job(after, (cache) => traffic.end(cache))
  })

  it('removes a dead server once the command knows its ID, and then accepts a refused process', SLOW, async () => {
    const whole = (await startServers(3)).map((server, index) => ({ ...server, id: 'abc'[index]! }))
    const dead = whole[2]!
    await job(whole, logIn)
    await dead.kill()
    const deployedEarly = open(whole.slice(0, 2))
    await expect(deployedEarly.get('row')).rejects.toMatchObject({ code: 'OTHER_NODES' })

    const refused = await run(['repair', '--url', urlOf(whole), '--remove', addressOf(dead)])
    expect(refused).toMatchObject({ code: 1, errors: expect.stringContaining(`--id c=${addressOf(dead)}`) })
    expect(await repair(whole, '--remove', addressOf(dead), '--id', `c=${addressOf(dead)}`)).toEqual(['a', 'b'])
    await whole[0]!.kill()
    expect(await readSessions(deployedEarly)).toEqual(SESSIONS)
  })

  it('keeps the sessions of a single server that restarts while it gets a second', async () => {
    const servers = await startServers(2)
    const [only] = servers
    await job([only!], logIn)
    await only!.kill()
    const running = open(servers)
    for (const cache of [running, open(servers)]) {
      await expect(sessionsOf(cache).set('visitor', 1)).rejects.toMatchObject({ code: 'UNCONFIRMED' })
      await expect(cache.deleteByTag('rows')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
    }
    // Redis counts its uptime in seconds, so a quicker restart would seem to precede those calls.
    await setTimeout(2000)
    await only!.start()
    expect(await job(servers, readSessions)).toEqual(SESSIONS)
    await running.start()
    expect(await readSessions(running)).toEqual(SESSIONS)
  })
})
