/** `mtaio doctor --wait`: blocks a rolling restart until it's safe to stop the next standalone server. */
import { setTimeout as sleep } from 'node:timers/promises'
import { FOREVER, parseDurationOrZero } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { parseNodes } from '../../redis/transport/addresses/node-address.js'
import type { Connection } from '../connection.js'
import { describeError, quote, warn } from '../terminal.js'
import { type Finding, findingsOf, isUnhealthy, problem } from './finding.js'

/**
 * The delay between checks, in milliseconds. It's long because each check scans keys on every server, and a resync
 * takes minutes.
 */
const PAUSE = 5000

/** A millisecond clock that tests can replace. */
interface Timer {
  now(): number
  sleep(ms: number): Promise<void>
}

const SYSTEM_TIMER: Timer = { now: () => performance.now(), sleep }

interface WaitOptions {
  /** How long to keep retrying, in milliseconds. A check that has already started is allowed to finish. */
  readonly limit: number
  /** Whether to keep waiting while checks other than `copies` report a problem or warning. */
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
    // Use the error below instead. The parser's message suggests Infinity, which `--wait` doesn't accept.
  }
  throw new CacheConfigError(`--wait must be a finite duration, such as 90s, 10m or 1h30m, not ${quote(text)}`)
}

/**
 * Rejects a cache that has no replicas for `doctor` to compare. Reporting success would be unsafe, because a single
 * address may be just one of the application's servers.
 *
 * @throws CacheConfigError for a SQLite cache or a single address.
 */
export function requireSeveralServers({ isFile, options }: Connection): void {
  if (isFile)
    throw new CacheConfigError('--wait is for standalone servers, and a SQLite cache has no replicas: remove --wait')
  if (parseNodes(options.nodes, options).length > 1) return
  throw new CacheConfigError(
    '--wait is for standalone servers: list all of them, or remove --wait if you use a single server, Sentinel, or Redis Cluster',
  )
}

/**
 * Repeats `check` until `copies` is `ok` or the time limit is reached. Prints the reason for waiting to standard error.
 */
export async function waitForReplication(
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

/**
 * Converts an error into a finding so that the wait continues, because a server can stop mid-check during a rolling
 * restart. Only usage errors are rethrown.
 */
function findingsOfFailure(error: unknown): Finding[] {
  if (error instanceof CacheConfigError) throw error
  return findingsOf('topology', [problem(describeError(error), 'run this again')])
}

/** Returns the reason to keep waiting, or `undefined` if it's safe to proceed. */
function obstacleIn(findings: readonly Finding[], isStrict: boolean): string | undefined {
  const replication = findings.filter(({ check }) => check === 'copies')
  if (replication.length === 0) {
    // Replicas can't be compared while a server is down or missing from the list. The topology check identifies that
    // server.
    const cause = findings.find((finding) => finding.check === 'topology' && isUnhealthy(finding, true))
    return `the replicas cannot be compared: ${cause?.message ?? 'list at least two reachable standalone servers'}`
  }
  const obstacle =
    replication.find(({ level }) => level !== 'ok') ??
    findings.find((finding) => isStrict && isUnhealthy(finding, isStrict))
  return obstacle?.message
}
