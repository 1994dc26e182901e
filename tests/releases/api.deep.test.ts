/** Programs keep working: the built packages offer what every recorded release did. Needs `npm run build`. */
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { CacheNode } from '@mtaio/distributed'
import * as exceptions from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readPackages } from '../../scripts/lib/packages.mjs'
import { askDashboard } from './api/ask-dashboard.js'
import { breaksSince } from './api/breaks.js'
import { packageOf, readReleases, reportedPackages } from './recorded.js'

const root = fileURLToPath(new URL('../../', import.meta.url))
const command = join(root, 'packages/distributed/bin/mtaio.mjs')

/** The code of the packages, without the contracts, which name what they expect. */
const builtCode = readPackages(root)
  .flatMap(({ folder }) => readdirSync(join(folder, 'dist')).map((name) => ({ folder, name })))
  .filter(({ name }) => name.endsWith('.js') && !name.includes('testing'))
  .map(({ folder, name }) => readFileSync(join(folder, 'dist', name), 'utf8'))
  .join('\n')

const errorOutputs = new Map<string, string>()

/** Returns what the command writes to stderr. Most releases ask the same as the one before, so each call runs only once. */
function errorOutputOf(args: readonly string[], variables: Record<string, string> = {}): string {
  const call = JSON.stringify([args, variables])
  const options = { env: { ...process.env, ...variables }, encoding: 'utf8', timeout: 60_000 } as const
  const output = errorOutputs.get(call) ?? spawnSync(process.execPath, [command, ...args], options).stderr
  errorOutputs.set(call, output)
  return output
}

it('the latest release has all its reports, which stand in for those of earlier releases', () => {
  const latest = readReleases().at(-1)!
  expect(new Set(reportedPackages(latest))).toEqual(new Set(Object.keys(latest.api.entryPoints).map(packageOf)))
})

describe.each(readReleases())('of $version', (release) => {
  const { errors, errorCodes, commands, environmentVariables, dashboardRoutes } = release.api

  it('every declaration is published', () => {
    expect(breaksSince(release), 'keep it, and mark it @deprecated if it has a successor').toEqual([])
  })

  it.each(Object.entries(errors))('%s has its code and its parents', (name, { code, extends: parents }) => {
    const classes: Record<string, any> = exceptions
    const error = new classes[name]('message', {})
    expect(error).toMatchObject({ name, code })
    for (const parent of parents) expect(error).toBeInstanceOf(classes[parent])
  })

  it('every other error code is still in use', () => {
    expect(errorCodes.filter((code) => !builtCode.includes(`"${code}"`))).toEqual([])
  })

  it('every environment variable is still read', () => {
    // `mtaio node` builds the names of its variables from those of its flags, so it is asked with a value that it must refuse.
    const isReadByNode = (name: string) =>
      errorOutputOf(['node', '--port', '0'], { [name]: 'no-such-value' }).includes('no-such-value')
    const isRead = (name: string) => new RegExp(`[."]${name}\\b`).test(builtCode) || isReadByNode(name)
    expect(environmentVariables.filter((name) => !isRead(name))).toEqual([])
  })

  // The parser names the first flag that it does not know. If that is the last one, it knows the others; and nothing runs.
  it.each(Object.entries(commands))('mtaio %s takes its flags', (name, flags) => {
    const given = flags.flatMap((flag) => flag.replace(/ .+/, ' 1').split(' '))
    expect(errorOutputOf([name, ...given, '--no-such-flag'])).toContain('--no-such-flag')
  })

  it('the dashboard answers every route', async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    onTestFinished(() => node.stop())
    const routes = await askDashboard(command, node.address, Object.keys(dashboardRoutes))
    for (const [path, { type, fields }] of Object.entries(dashboardRoutes)) {
      expect(routes[path], path).toMatchObject({ type, ...(fields && { fields: expect.arrayContaining(fields) }) })
    }
  })
})
