/**
 * Caches each build's pages separately, because a page references the scripts from its build. Data, images, and tags
 * are shared, so a revalidation applies to the pages of every build.
 */
import type { NextFileSystem } from './build-output.js'
import { buildTimeOf } from './build-time.js'

export interface BuildIdentity {
  /** The build's `BUILD_ID` and any deployment IDs, separated by colons. */
  readonly id: string
  /** When the build's files were written, in milliseconds since the epoch. */
  readonly writtenAt: number
  /**
   * When the build started, in milliseconds since the epoch, or 0 if unknown. Prerendered pages loaded their data after
   * this time.
   */
  readonly beganAt: number
}

/**
 * Next.js only gives the build's location to the `cacheHandler`, which uses this symbol to share it with the
 * `'use cache'` handler. It's global because each handler may be bundled with its own copy of this module.
 */
const SERVED_BUILD = Symbol.for('@mtaio/next-build')
const host = globalThis as {
  [SERVED_BUILD]?: () => Promise<BuildIdentity | undefined>
  process?: { env?: { NEXT_DEPLOYMENT_ID?: string } }
}

/** Reads the build's identity from disk. Returns `undefined` if there's no finished build, as in development mode. */
export async function identifyBuild(fs: NextFileSystem, serverDistDir: string): Promise<BuildIdentity | undefined> {
  const besideServer = (name: string): string => serverDistDir.replace(/[^/\\]+[/\\]?$/, name)
  const path = besideServer('BUILD_ID')
  if (!fs.existsSync(path)) return undefined
  const [bytes, { mtime }, deploymentId, beganAt] = await Promise.all([
    fs.readFile(path),
    fs.stat(path),
    deploymentIdIn(fs, besideServer('routes-manifest.json')),
    buildTimeOf(fs, serverDistDir),
  ])
  // With a `deploymentId`, Next.js may give every build the same `BUILD_ID`. The manifest contains the build-time
  // deployment ID, and the environment variable contains the runtime one. Either can be missing.
  const deploymentIds = new Set([deploymentId, host.process?.env?.NEXT_DEPLOYMENT_ID ?? ''])
  const ids = [new TextDecoder().decode(bytes).trim(), ...deploymentIds]
  return { id: ids.filter(Boolean).map(encodeURIComponent).join(':'), writtenAt: mtime.getTime(), beganAt }
}

async function deploymentIdIn(fs: NextFileSystem, manifest: string): Promise<string> {
  if (!fs.existsSync(manifest)) return ''
  const { deploymentId }: { deploymentId?: string } = JSON.parse(new TextDecoder().decode(await fs.readFile(manifest)))
  return deploymentId ?? ''
}

export function announceBuild(identify: () => Promise<BuildIdentity | undefined>): void {
  host[SERVED_BUILD] = identify
}

/**
 * Returns the current build if a `'use cache'` key needs it as a prefix to be unique across deployments. That's the
 * case if the key relies on `BUILD_ID` and the build has a `deploymentId`, because Next.js may give all such builds the
 * same `BUILD_ID`.
 */
export async function buildMissingFrom(key: string): Promise<BuildIdentity | undefined> {
  const build = await host[SERVED_BUILD]?.()
  const [buildId, deploymentId] = build ? idsOf(build) : []
  return deploymentId !== undefined && key.includes(JSON.stringify(buildId)) ? build : undefined
}

function idsOf({ id }: BuildIdentity): string[] {
  return id.split(':').map(decodeURIComponent)
}

export function keyInBuild(build: BuildIdentity | undefined, key: string): string {
  return build === undefined ? key : `build:${build.id}:${key}`
}

/** Guesses whether `build` rendered a page that an older mtaio version cached without a build ID in its key. */
export function isFromBuild(build: BuildIdentity, html: unknown, timestamp: number): boolean {
  const hasScripts = typeof html === 'string' && html.includes('/_next/static/')
  return hasScripts ? idsOf(build).every((id) => html.includes(id)) : timestamp >= build.writtenAt
}
