/** `mtaio doctor --wait`: the gate of a rollout, which opens when the next independent server may be stopped. */
import { setTimeout as sleep } from 'node:timers/promises'
import { FOREVER, parseDurationOrZero } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { parseNodes } from '../../redis/transport/node-address.js'
import type { Connection } from '../connection.js'
import { describeError, quote, warn } from '../terminal.js'
import { type Finding, findingsOf, isUnhealthy, problem } from './finding.js'

/** The pause between two checks, ms. Each check scans keys on every server, and a refill takes minutes. */
const PAUSE = 5000

/** Time in milliseconds. Tests pass their own. */
interface Timer {
  now(): number
  sleep(ms: number): Promise<void>
}

const SYSTEM_TIMER: Timer = { now: () => performance.now(), sleep }

interface WaitOptions {
  /** After this time no further pause begins, ms. */
  readonly limit: number
  /** Whether a problem or warning of any other check also keeps the gate closed. */
  readonly isStrict: boolean
}

interface WaitResult {
  readonly hasTimedOut: boolean
  /** The findings of the last check. */
  readonly findings: Finding[]
}

/** Returns the value of `--wait` in milliseconds. @throws CacheConfigError unless it is a finite duration */
export function parseWaitLimit(text: string): number {
  try {
    const limit = parseDurationOrZero(text, '--wait')
    if (limit < FOREVER) return limit
  } catch {
    // The parser's own message offers Infinity, which this option refuses.
  }
  throw new CacheConfigError(`--wait must be a finite duration, such as 90s, 10m or 1h30m, not ${quote(text)}`)
}

/**
 * Refuses a cache whose copies `doctor` cannot compare. To pass such a cache would be unsafe, because a single address may be just
 * one of the application's servers.
 *
 * @throws CacheConfigError for a file, and for a single address
 */
export function requireSeveralServers({ isFile, options }: Connection): void {
  if (isFile)
    throw new CacheConfigError('--wait is for standalone servers, and a SQLite cache has no replicas: remove --wait')
  if (parseNodes(options.nodes, options).length > 1) return
  throw new CacheConfigError(
    '--wait is for standalone servers: list all of them, or remove --wait if you use a single server, Sentinel, or Redis Cluster',
  )
}

/** Repeats `check` until it finds the copies `ok`, or the time is over. Tells on the standard error what it is waiting for. */
export async function waitForCopies(
  check: () => Promise<Finding[]>,
  { limit, isStrict }: WaitOptions,
  timer: Timer = SYSTEM_TIMER,
): Promise<WaitResult> {
  const deadline = timer.now() + limit
  let toldObstacle: string | undefined
  for (;;) {
    const findings = await check().catch(findingsOfFailure)
    const obstacle = obstacleIn(findings, isStrict)
    if (obstacle === undefined) return { hasTimedOut: false, findings }
    const timeLeft = deadline - timer.now()
    if (timeLeft <= 0) {
      warn(`--wait timed out: ${obstacle}`)
      return { hasTimedOut: true, findings }
    }
    if (obstacle !== toldObstacle) warn(`waiting: ${obstacle}`)
    toldObstacle = obstacle
    await timer.sleep(Math.min(PAUSE, timeLeft))
  }
}

/** A server may stop in the middle of a check during a rollout, so only wrong usage ends the wait. */
function findingsOfFailure(error: unknown): Finding[] {
  if (error instanceof CacheConfigError) throw error
  return findingsOf('topology', [problem(describeError(error), 'run this again')])
}

/** Returns why the gate is closed, or `undefined` if it is open. */
function obstacleIn(findings: readonly Finding[], isStrict: boolean): string | undefined {
  const copies = findings.filter(({ check }) => check === 'copies')
  if (copies.length === 0) {
    // The copies are not compared while a server is down or was not given. The check of the topology names that server.
    const cause = findings.find((finding) => finding.check === 'topology' && isUnhealthy(finding, true))
    return `the replicas cannot be compared: ${cause?.message ?? 'list at least two reachable standalone servers'}`
  }
  const obstacle =
    copies.find(({ level }) => level !== 'ok') ?? findings.find((finding) => isStrict && isUnhealthy(finding, isStrict))
  return obstacle?.message
}
