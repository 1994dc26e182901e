/**
 * Reads the pages that `next build` prerendered. Next.js writes these files without going through a cache handler, and
 * only its default handler (`file-system-cache.ts`) reads them, so this module follows that handler's file layout.
 */
import { hashOfTag } from './history.js'

/** The file system methods that Next.js passes to a cache handler. They aren't available in the edge runtime. */
export interface NextFileSystem {
  existsSync(path: string): boolean
  readFile(path: string): Promise<Uint8Array>
  writeFile(path: string, content: string): Promise<unknown>
  mkdir(path: string): Promise<unknown>
  stat(path: string): Promise<{ mtime: Date }>
}

export interface CacheControl {
  revalidate: number | false
  expire?: number | undefined
}

/** The route information that Next.js passes to a cache handler's `get` and `set`. */
export interface RouteContext {
  kind?: string | undefined
  isFallback?: boolean | undefined
  isRoutePPREnabled?: boolean | undefined
}

export interface PrerenderedPage {
  value: { kind: string; headers?: Record<string, unknown> | undefined }
  lastModified: number
  cacheControl: CacheControl | undefined
}

/** The content of a `.meta` file. */
interface Meta {
  headers?: Record<string, unknown>
  status?: number
  postponed?: string
  segmentPaths?: string[]
  cacheControl?: CacheControl
  routeCache?: { key: string; isFallback: boolean }
  routeCacheLastModified?: number
}

const FOLDERS: Readonly<Record<string, string>> = { APP_PAGE: 'app', APP_ROUTE: 'app', PAGES: 'pages' }
/** Matches a cache key that's prefixed with its route, and captures the request path. */
const ROUTE_KEY = /^\/route-cache\/[^/]+\/[^/]+\/\$(\/.*)$/s
/**
 * A revalidated tag is recorded on disk as an empty file named after its hash. This limits the number of files. If two
 * tags share one, the only cost is an extra render.
 */
const MAX_MARKS = 4096

export class BuildOutput {
  readonly #fs: NextFileSystem
  readonly #directory: string
  readonly #ownMarks: Set<string>

  /**
   * @param ownMarks - The paths of the files that this process wrote to record revalidated tags. All requests share
   *   this set.
   */
  constructor(fs: NextFileSystem, serverDistDir: string, ownMarks: Set<string>) {
    this.#fs = fs
    this.#directory = serverDistDir
    this.#ownMarks = ownMarks
  }

  async has(key: string, { kind }: RouteContext): Promise<boolean> {
    // Some versions of Next.js don't pass `kind` to `set`, so try both routers.
    for (const each of kind === undefined ? ['APP_PAGE', 'PAGES'] : [kind]) {
      if (await this.#locate(key, each)) return true
    }
    return false
  }

  /** Reads a prerendered page. Returns `undefined` if the build doesn't include it or any of its files are missing. */
  async read(key: string, context: RouteContext): Promise<PrerenderedPage | undefined> {
    const { kind = '', isFallback = false, isRoutePPREnabled } = context
    const found = await this.#locate(key, kind)
    if (found === undefined) return undefined
    const { base, meta } = found
    const isShell = kind === 'APP_PAGE' && isRoutePPREnabled === true && meta.postponed != null
    // Don't serve a fallback as a regular page, or vice versa. The static shell of a partially prerendered page is an
    // exception, because Next.js requests it as both.
    if (meta.routeCache && meta.routeCache.isFallback !== isFallback && !isShell) return undefined
    try {
      const { mtime } = await this.#fs.stat(base + (kind === 'APP_ROUTE' ? '.body' : '.html'))
      const content = await this.#contentOf(base, kind, meta, !isFallback && !isShell)
      return {
        value: { kind, ...content, headers: meta.headers, status: meta.status } as PrerenderedPage['value'],
        lastModified: meta.routeCacheLastModified ?? mtime.getTime(),
        cacheControl: meta.cacheControl,
      }
    } catch {
      return undefined
    }
  }

  /** Writes an empty file per tag, so that processes that start later know that it was revalidated. Never rejects. */
  async mark(tags: readonly string[]): Promise<void> {
    try {
      for (const path of tags.map((tag) => this.#markOf(tag))) {
        if (this.#fs.existsSync(path)) continue
        this.#ownMarks.add(path)
        await this.#fs.mkdir(this.#marks)
        await this.#fs.writeFile(path, '')
      }
    } catch {
      // The disk is probably read-only. Prerendered pages will then reappear after a restart, as they do with the
      // default Next.js handler.
    }
  }

  /** Returns whether another process has recorded on disk that any of these tags was revalidated. */
  isMarked(tags: readonly string[]): boolean {
    return tags.map((tag) => this.#markOf(tag)).some((path) => !this.#ownMarks.has(path) && this.#fs.existsSync(path))
  }

  /**
   * The directory of files that record revalidated tags. `next build` empties its parent, so each build starts with
   * none.
   */
  get #marks(): string {
    return `${this.#directory}/mtaio-revalidated`
  }

  #markOf(tag: string): string {
    return `${this.#marks}/${hashOfTag(tag) % MAX_MARKS}`
  }

  /** Returns the path of a page's files without their extension. */
  async #locate(key: string, kind: string): Promise<{ base: string; meta: Meta } | undefined> {
    const folder = FOLDERS[kind]
    // The key contains a client-supplied request path, so guard against path traversal.
    if (folder === undefined || !key.startsWith('/') || key.split(/[/\\]/).includes('..')) return undefined
    const path = ROUTE_KEY.exec(key)?.[1]
    const byPath = `${this.#directory}/${folder}${path ?? key}`
    // Builds that use a deployment adapter name their files after the full cache key instead of the request path.
    for (const base of path === undefined ? [byPath] : [this.#directory + key, byPath]) {
      if (!this.#fs.existsSync(`${base}.meta`)) continue
      const meta: Meta = JSON.parse(await this.#text(`${base}.meta`))
      // Another route may have prerendered the same path.
      if (base !== byPath || path === undefined || meta.routeCache?.key === key) return { base, meta }
    }
    return undefined
  }

  /**
   * @param isComplete - `false` for fallbacks and partial prerender shells, which have no data file for client-side
   *   navigation.
   */
  async #contentOf(base: string, kind: string, meta: Meta, isComplete: boolean): Promise<object> {
    if (kind === 'APP_ROUTE') return { body: await this.#fs.readFile(`${base}.body`) }
    const html = await this.#text(`${base}.html`)
    if (kind === 'PAGES') return { html, pageData: isComplete ? JSON.parse(await this.#text(`${base}.json`)) : {} }
    const segments = meta.segmentPaths?.map(
      async (path) => [path, await this.#fs.readFile(`${base}.segments${path}.segment.rsc`)] as const,
    )
    const segmentData = segments && new Map(await Promise.all(segments))
    const rscData = isComplete ? await this.#fs.readFile(`${base}.rsc`) : undefined
    return { html, rscData, postponed: meta.postponed, segmentData }
  }

  async #text(path: string): Promise<string> {
    return new TextDecoder().decode(await this.#fs.readFile(path))
  }
}
