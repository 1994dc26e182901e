/** `mtaio doctor`: diagnoses problems with a cache's servers or SQLite file, and suggests fixes. */
import { CONNECTION_NOTE, CONNECTION_OPTIONS, type Connection, connectionOf } from '../connection.js'
import { type Command, EXIT, parseOptions, print, printJson } from '../terminal.js'
import { checkFile } from './file.js'
import { type Finding, formatFindings, isUnhealthy } from './finding.js'
import { checkRedis } from './redis.js'
import { parseWaitLimit, requireSeveralServers, waitForReplication } from './wait.js'

export const doctor: Command = {
  help: `mtaio doctor                  Check topology, latency, permissions, Lua scripts, key placement, client tracking,
                              memory policy, snapshots, clocks, and record formats, and suggest a fix for each
                              finding. Exits with code 2 if it finds a problem
  --strict                    Exit with code 2 for warnings as well
  --wait DURATION             For rolling restarts of standalone servers: repeat the checks until all servers have
                              caught up (exit code 0) or the duration has elapsed (exit code 2)
  --json                      Print the findings as JSON`,
  note: CONNECTION_NOTE,
  run: runDoctor,
}

async function runDoctor(args: string[]): Promise<void> {
  const parsed = parseOptions(args, [...CONNECTION_OPTIONS, 'wait'], ['strict', 'json'])
  const { strict = false, json, wait } = parsed.values
  const { findings, hasTimedOut } = await runChecks(connectionOf(parsed), wait, strict)
  const isHealthy = !findings.some((finding) => isUnhealthy(finding, strict))
  // With `--wait`, the exit code reflects only whether the wait timed out.
  if (hasTimedOut ?? !isHealthy) process.exitCode = EXIT.negative
  if (json) printJson({ isHealthy, hasTimedOut, findings })
  else print(formatFindings(findings))
}

/** Runs the checks once, or repeatedly with `--wait`. The result includes `hasTimedOut` only with `--wait`. */
async function runChecks(
  connection: Connection,
  wait: string | undefined,
  isStrict: boolean,
): Promise<{ findings: Finding[]; hasTimedOut?: boolean }> {
  if (wait === undefined)
    return { findings: await (connection.isFile ? checkFile(connection) : checkRedis(connection)) }
  const limit = parseWaitLimit(wait)
  requireSeveralServers(connection)
  return waitForReplication(() => checkRedis(connection), { limit, isStrict })
}
