import { describe, expect, it } from 'vitest'
import type { ServerSet } from '../../operations/server-set.js'
import { HitReporter, MIN_READS, REPORT_INTERVAL, SLOW_INTERVAL } from './reporter.js'
import { decodeReports, encodeReports, MAX_REPORTS, REPORT_LIFE } from './reports.js'

/** Creates a fake server with one key, and a reporter whose cache calls the test simulates. */
function setUp(stored: string | null = null, random = () => 0) {
  const server = { stored, commands: [] as string[][], refusal: undefined as Error | undefined }
  let now = 0
  const send = (_node: string, command: string[], _options: object, { onReply, onError }: any) => {
    server.commands.push(command)
    if (server.refusal) return onError(server.refusal)
    if (command[0] === 'SET') server.stored = command[2]!
    onReply(server.stored)
  }
  const servers = {
    deps: { transport: { send }, root: 'shop', random },
    time: { clientId: 7, now: () => now },
    all: [
      { id: 'down', isUp: false },
      { id: 'up', isUp: true },
    ],
  }
  const namespaces = [{ hits: 0, misses: 0 }]
  const reporter = new HitReporter(servers as unknown as ServerSet, () => namespaces)
  const callAfter = async (ms: number) => {
    now += ms
    reporter.onCall(now)
    await new Promise(setImmediate)
    return decodeReports(server.stored ?? '', now)
  }
  reporter.onCall(0)
  return { server, namespaces, callAfter }
}

describe("a client's hit rate reporter", () => {
  it("reports all namespaces' hits and misses since its last report, even after resetStats", async () => {
    const { server, namespaces, callAfter } = setUp()
    namespaces[0]!.hits = 60
    namespaces.push({ hits: 15, misses: 25 })
    expect(await callAfter(REPORT_INTERVAL - 1)).toEqual([])
    expect(await callAfter(1)).toEqual([{ client: 7, at: 2000, duration: 2000, hits: 75, misses: 25 }])
    expect(server.commands[1]).toEqual(['SET', 'shop#//hits', expect.any(String), 'PX', `${REPORT_LIFE.max}`])
    namespaces[0]!.hits += 40
    namespaces[1] = { hits: 0, misses: 20 }
    expect(await callAfter(3000)).toEqual([{ client: 7, at: 5000, duration: 3000, hits: 40, misses: 20 }])
  })

  it("adds jitter to its interval, so that clients don't keep overwriting each other's reports", async () => {
    const { namespaces, callAfter } = setUp(null, () => 0.5)
    namespaces[0]!.hits = 100
    expect([await callAfter(REPORT_INTERVAL), await callAfter(250)]).toMatchObject([[], [{ hits: 100 }]])
  })

  it('sends nothing without reads, and reports only once a minute when there are few', async () => {
    const { server, namespaces, callAfter } = setUp()
    await callAfter(SLOW_INTERVAL)
    namespaces[0]!.misses = MIN_READS - 1
    await callAfter(SLOW_INTERVAL - REPORT_INTERVAL)
    expect(server.commands).toEqual([])
    expect(await callAfter(REPORT_INTERVAL)).toMatchObject([{ duration: SLOW_INTERVAL, misses: MIN_READS - 1 }])
  })

  it('does not report reads from before a long pause', async () => {
    const { server, namespaces, callAfter } = setUp()
    namespaces[0]!.misses = 1000
    await callAfter(3_600_000)
    expect(server.commands).toEqual([])
  })

  it("keeps other clients' recent reports, and drops outdated or malformed ones", async () => {
    const { namespaces, callAfter } = setUp('1 19000 2000 5 5 more\n2 1000 2000 5 5\nnonsense\n3 19000 0 5 5')
    namespaces[0]!.hits = 100
    expect((await callAfter(20_000)).map(({ client }) => client)).toEqual([1, 7])
  })

  it.each(['the list is full', 'the server refuses'])('stops reporting for a minute if %s', async (why) => {
    const others = Array.from({ length: MAX_REPORTS }, (_, i) => ({
      client: 100 + i,
      at: 0,
      duration: 1,
      hits: 1,
      misses: 0,
    }))
    const { server, namespaces, callAfter } = setUp(why === 'the list is full' ? encodeReports(others) : null)
    if (why === 'the server refuses') server.refusal = new Error('NOPERM')
    for (let time = 0; time < SLOW_INTERVAL; time += REPORT_INTERVAL) {
      namespaces[0]!.hits += 100
      await callAfter(REPORT_INTERVAL)
    }
    expect(server.commands).toEqual([['GET', 'shop#//hits']])
  })
})
