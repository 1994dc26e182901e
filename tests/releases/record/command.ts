/** Finds the commands and flags of a release in its help, and the routes that its dashboard answers. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { askDashboard } from '../api/ask-dashboard.js'
import type { OldBuild } from '../old-build.js'
import type { RecordedApi } from '../recorded.js'

export async function recordCommand(
  release: OldBuild,
): Promise<Pick<RecordedApi, 'commands' | 'environmentVariables' | 'dashboardRoutes'>> {
  const helpOf = (...command: string[]): string =>
    execFileSync(process.execPath, [release.command, ...command, '--help'], { encoding: 'utf8' })
  const help = helpOf()
  const commands: RecordedApi['commands'] = {}
  for (const [, name] of help.matchAll(/^mtaio ([a-z]+)/gm)) commands[name] = flagsIn(helpOf(name))
  if (Object.keys(commands).length === 0) throw new Error(`found no command in the help:\n${help}`)

  // Every string in the command that looks like a path is tried.
  const paths = readFileSync(release.command, 'utf8').match(/(?<=")\/[\w./-]*(?=")/g) ?? []
  const node = new release.distributed.CacheNode({ port: 0 })
  await node.start()
  try {
    return {
      commands,
      environmentVariables: [...new Set(help.match(/\bMTAIO_\w+/g))].sort(),
      dashboardRoutes: await askDashboard(release.command, node.address, [...new Set(paths)].sort()),
    }
  } finally {
    await node.stop()
  }
}

/** A flag with its short form, its value and its alias, as in `-p, --port PORT  the port (also: --listen)`. */
const FLAG = /(?:(-[a-z]), )?(--[a-z-]+)( [A-Z]+\b| \w+\|\w+)?(?:.*\(also: (--[a-z-]+)\))?/g

function flagsIn(help: string): string[] {
  const values = new Map<string, string>()
  for (const [, short, long, value = '', alias] of help.matchAll(FLAG)) {
    // The prose of the help names flags without their values.
    for (const flag of [short, long, alias]) if (flag !== undefined && !values.get(flag)) values.set(flag, value)
  }
  return [...values].map(([flag, value]) => flag + value)
}
