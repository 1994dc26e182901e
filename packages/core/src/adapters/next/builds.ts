/**
 * Keeps the pages of builds apart, because a page refers to the scripts of its build. Data and images are shared, and so are
 * tags: a revalidation reaches the pages of all builds.
 */
import type { NextFileSystem } from './build-output.js'

export interface BuildIdentity {
  readonly id: string
  /** When its files were written, ms since the epoch. */
  readonly writtenAt: number
}

/** Returns `undefined` without a finished build, as in development. */
export async function identifyBuild(fs: NextFileSystem, serverDistDir: string): Promise<BuildIdentity | undefined> {
  const path = serverDistDir.replace(/[^/\\]+[/\\]?$/, 'BUILD_ID')
  if (!fs.existsSync(path)) return undefined
  const [bytes, { mtime }] = await Promise.all([fs.readFile(path), fs.stat(path)])
  // With the option `deploymentId`, Next.js gives all builds the same `BUILD_ID`, and sets this variable.
  const { process } = globalThis as { process?: { env?: { NEXT_DEPLOYMENT_ID?: string } } }
  const ids = [new TextDecoder().decode(bytes).trim(), process?.env?.NEXT_DEPLOYMENT_ID ?? '']
  return { id: ids.filter(Boolean).map(encodeURIComponent).join(':'), writtenAt: mtime.getTime() }
}

export function keyInBuild(build: BuildIdentity | undefined, key: string): string {
  return build === undefined ? key : `build:${build.id}:${key}`
}

/** Returns whether a build has rendered a page that releases 1.0 and 1.1 have stored, without the build in its key. */
export function isFromBuild({ id, writtenAt }: BuildIdentity, html: unknown, timestamp: number): boolean {
  const hasScripts = typeof html === 'string' && html.includes('/_next/static/')
  return hasScripts ? id.split(':').every((part) => html.includes(decodeURIComponent(part))) : timestamp >= writtenAt
}
