/** Calls a cache handler the way Next.js does, without running Next.js. */
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Cache } from '@mtaio/core'
import { createCacheHandler } from '@mtaio/core/next'
import { onTestFinished } from 'vitest'

export const page = (html: string, ...tags: string[]) => ({
  kind: 'APP_PAGE',
  html,
  headers: { 'x-next-cache-tags': tags.join(',') },
})
export const PAGE = { kind: 'APP_PAGE' }
export const DATA = { kind: 'FETCH', data: {}, revalidate: 60 }
export const many = (count: number, prefix: string) => Array.from({ length: count }, (_, at) => `${prefix}${at}`)
export const stateOf = (found: { lastModified: number } | null) =>
  !found ? 'miss' : found.lastModified < 0 ? 'stale' : 'hit'

/** Simulates a server. Each call to the returned function creates the handler for one request. */
export function serverOver(cache: Cache, context: object = {}, create = createCacheHandler, options = {}) {
  const Handler = create(cache, options)
  return (more: object = {}) => new Handler({ ...context, ...more })
}

/** The files of a build with one page, `/built`, and what Next.js passes to a handler to find them. */
export async function build(id = 'first', tags = 'built') {
  const distDir = await mkdtemp(join(tmpdir(), 'mtaio-next-'))
  onTestFinished(() => rm(distDir, { recursive: true }))
  const serverDistDir = join(distDir, 'server')
  await mkdir(join(serverDistDir, 'app'), { recursive: true })
  await writeFile(join(distDir, 'BUILD_ID'), id)
  const meta = JSON.stringify({ headers: { 'x-next-cache-tags': tags } })
  for (const [name, text] of Object.entries({ html: 'of the build', rsc: '', meta })) {
    await writeFile(join(serverDistDir, `app/built.${name}`), text)
  }
  const fs = { existsSync, readFile, stat, writeFile, mkdir: (path: string) => mkdir(path, { recursive: true }) }
  return { fs, serverDistDir, flushToDisk: true }
}
