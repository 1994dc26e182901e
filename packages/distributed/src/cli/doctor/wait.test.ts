import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it, onTestFinished, vi } from 'vitest'
import { connectionOf } from '../connection.js'
import type { Finding, Level } from './finding.js'
import { parseWaitLimit, requireSeveralServers, waitForReplication } from './wait.js'

const finding = (check: string, level: Level): Finding => ({ check, level, message: `${check} ${level}`, servers: [] })
const FILLED = finding('copies', 'ok')
const BEHIND = finding('copies', 'problem')

/** Waits for 12 seconds of virtual time. Each check gets the next answer, and the last answer is repeated. */
async function wait(answers: (Finding[] | Error)[], isStrict = false) {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => stderr.mockRestore())
  let now = 0
  const checkedAt: number[] = []
  const check = async () => {
    const answer = answers[checkedAt.length] ?? answers.at(-1)!
    checkedAt.push(now)
    if (answer instanceof Error) throw answer
    return answer
  }
  const sleep = async (ms: number) => {
    now += ms
  }
  const result = await waitForReplication(check, { limit: 12_000, isStrict }, { now: () => now, sleep })
  return { ...result, checkedAt, told: stderr.mock.calls.map(([line]) => line) }
}

it('doctor --wait stops as soon as the replicas are in sync, even after a failed check', async () => {
  expect(await wait([[BEHIND], new Error('connection lost'), [FILLED]])).toMatchObject({
    hasTimedOut: false,
    findings: [FILLED],
    checkedAt: [0, 5000, 10_000],
  })
})

it('doctor --wait checks once more at the timeout, and prints each reason for waiting once', async () => {
  expect(await wait([[BEHIND]])).toEqual({
    hasTimedOut: true,
    findings: [BEHIND],
    checkedAt: [0, 5000, 10_000, 12_000],
    told: ['mtaio: waiting: copies problem\n', 'mtaio: --wait timed out: copies problem\n'],
  })
})

it.each([finding('copies', 'warning'), finding('copies', 'note'), finding('topology', 'ok')])(
  'doctor --wait times out if the only finding is $message',
  async (only) => {
    expect((await wait([[only]])).hasTimedOut).toBe(true)
  },
)

it.each(['problem', 'warning'] as const)(
  'doctor --wait waits on a %s unrelated to replication only with --strict',
  async (level) => {
    const findings = [finding('memory', level), FILLED]
    expect((await wait([findings])).hasTimedOut).toBe(false)
    expect((await wait([findings], true)).hasTimedOut).toBe(true)
  },
)

it('doctor --wait prints the topology problem that prevents it from comparing replicas', async () => {
  const { told } = await wait([[finding('topology', 'ok'), finding('topology', 'problem')]])
  expect(told[0]).toBe('mtaio: waiting: the replicas cannot be compared: topology problem\n')
})

it('doctor --wait rejects on a configuration error instead of retrying', async () => {
  await expect(wait([new CacheConfigError('wrong')])).rejects.toThrow('wrong')
})

it.each([
  ['0', 0],
  ['300', 300_000],
  ['500ms', 500],
  ['90s', 90_000],
  ['10 minutes', 600_000],
  ['1h30m', 5_400_000],
])('doctor --wait parses the duration %s', (text, ms) => {
  expect(parseWaitLimit(text)).toBe(ms)
})

it.each(['', 'soon', '-5s', '5M', 'Infinity'])("doctor --wait rejects the invalid duration '%s'", (text) => {
  expect(() => parseWaitLimit(text)).toThrow(
    `--wait must be a finite duration, such as 90s, 10m or 1h30m, not '${text}'`,
  )
})

it.each([
  ['file:cache.db', 'a SQLite cache has no replicas'],
  ['localhost:6379', 'list all of them'],
])('doctor --wait rejects %s, which has no replicas to compare', (url, reason) => {
  expect(() => requireSeveralServers(connectionOf({ values: {}, lists: { url: [url] } }, {}))).toThrow(reason)
})
