/**
 * Records when a build started, so that older revalidations, or gaps in the revalidation log, don't invalidate its
 * pages. Next.js doesn't record this time, and file timestamps can change when a build is copied. However, Next.js also
 * instantiates the cache handler during `next build`, which lets the handler write the time to a file.
 */
import type { NextFileSystem } from './build-output.js'
import { now } from './history.js'

const FILE = 'mtaio-build-time'
/** The build time file goes in these server folders because `output: 'standalone'` copies all of their contents. */
const FOLDERS = ['app', 'pages']

/**
 * Writes the build's start time to disk, but only during `next build`. It never rejects, because without the file,
 * every revalidation simply applies to the prerendered pages.
 */
export async function noteBuildTime(fs: NextFileSystem, serverDistDir: string): Promise<void> {
  const { process } = globalThis as { process?: { env?: { NEXT_PHASE?: string } } }
  if (process?.env?.NEXT_PHASE !== 'phase-production-build') return
  const folders = FOLDERS.map((name) => `${serverDistDir}/${name}`).filter((folder) => fs.existsSync(folder))
  // Keep the time that the first worker wrote. Use the process's start time, because modules may load data before the
  // handler is created.
  const paths = folders.map((folder) => `${folder}/${FILE}`).filter((path) => !fs.existsSync(path))
  await Promise.allSettled(paths.map(async (path) => fs.writeFile(path, String(Math.floor(performance.timeOrigin)))))
}

/** Returns the build's start time in milliseconds since the epoch, or 0 if it's missing, invalid, or in the future. */
export async function buildTimeOf(fs: NextFileSystem, serverDistDir: string): Promise<number> {
  const path = FOLDERS.map((name) => `${serverDistDir}/${name}/${FILE}`).find((each) => fs.existsSync(each))
  const time = path === undefined ? 0 : Number(new TextDecoder().decode(await fs.readFile(path)))
  return time <= now() ? time : 0
}
