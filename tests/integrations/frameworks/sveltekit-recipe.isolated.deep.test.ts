/** The recipe for SvelteKit in docs/frameworks.md, in a production build. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { blockWith } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { type DistantRedis, KINDS, startDistantRedis } from '../adapters/shared-cache.js'
import { deploy, expectByteLimit } from './deployment.js'
import { keepBusy, startServer } from './server.js'

const folder = fileURLToPath(new URL('dist/sveltekit-recipe', import.meta.url))
const vite = fileURLToPath(new URL('node_modules/vite/bin/vite.js', import.meta.url))
const RECIPE = blockWith('frameworks.md', 'export const getPost')

/** Returns the files of a page whose `load` function runs `body`. */
const page = (route: string, body: string): Record<string, string> => ({
  [`src/routes/${route}/+page.svelte`]: '<script>let { data } = $props()</script><h1>{data.title} {data.queryId}</h1>',
  [`src/routes/${route}/+page.server.js`]: `import { error } from '@sveltejs/kit'
    import { getByParams, getPost, getProfile, search } from '/src/posts.server'
    export async function load({ cookies, params, url }) { ${body} }`,
})

const FILES = {
  // The adapter leaves dependencies out of its bundle, and Vite does the same for packages that aren't linked.
  'package.json': '{ "type": "module", "dependencies": { "@mtaio/decorators": "*", "@mtaio/distributed": "*" } }',
  'vite.config.js': `import adapter from '@sveltejs/adapter-node'
    import { sveltekit } from '@sveltejs/kit/vite'
    export default {
      plugins: [sveltekit({ adapter: adapter() })],
      ssr: { external: ['@mtaio/decorators', '@mtaio/distributed'] },
    }`,
  'src/app.html': '<html><head>%sveltekit.head%</head><body><div>%sveltekit.body%</div></body></html>',
  // Servers share this database. A repeated `queryId` shows that a response came from the cache.
  'src/db.js': `import { readFile, writeFile } from 'node:fs/promises'
    export const row = (title) => ({ title, queryId: crypto.randomUUID() })
    export const db = {
      findPost: (slug) => readFile(slug + '.txt', 'utf8').then(row, () => undefined),
      renamePost: (slug, title) => writeFile(slug + '.txt', title),
    }`,
  'src/posts.server.ts': `import { db, row } from './db'
    ${RECIPE}
    export const getProfile = memoize(cache, async (user) => row(user), { namespace: 'getProfile', keyThis: null })
    export const getByParams = memoize(cache, ({ slug }) => db.findPost(slug), { namespace: 'getByParams', keyThis: null })
    export const search = memoize(cache, async (query) => row(query), { namespace: 'search', keyThis: null })`,
  'src/routes/rename/[slug]/+server.js': `import { getByParams, renamePost } from '/src/posts.server'
    export async function POST({ params: { slug }, request }) {
      await renamePost(slug, await request.json())
      await getByParams.invalidate({ slug }).catch(console.error)
      return new Response()
    }`,
  ...page('posts/[slug]', `return (${spanWith('frameworks.md', 'await getPost(')}) ?? error(404)`),
  ...page('by-params/[slug]', 'return getByParams(params)'),
  ...page('me', "return getProfile(cookies.get('user') ?? 'anonymous')"),
  ...page('search', `return search(${spanWith('frameworks.md', 'url.search')})`),
  ...page('by-url', 'return search(url).catch(({ message }) => ({ title: message }))'),
}

const env = { ...process.env, NODE_ENV: 'production' as const, HOST: '127.0.0.1', PORT: '0' }

beforeAll(() => {
  rmSync(folder, { recursive: true, force: true })
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  execFileSync(process.execPath, [vite, 'build'], { cwd: folder, env, stdio: 'pipe' })
}, 240_000)

beforeEach(() => writeFileSync(join(folder, 'tea.txt'), 'Tea'))

async function startRedis(): Promise<DistantRedis> {
  const redis = await startDistantRedis()
  onTestFinished(() => redis.stop())
  return redis
}

async function startApplication(redis?: DistantRedis) {
  const CACHE_URL = redis && `redis://${redis.address}`
  const server = startServer(process.execPath, ['build'], { cwd: folder, env: { ...env, CACHE_URL } })
  onTestFinished(server.stop)
  const url = await server.url
  return {
    ...server,
    url,
    /** Loads a full page, and returns its heading, or its status if that's an error. */
    async read(path: string, cookie = ''): Promise<string | number> {
      const response = await fetch(url + path, { headers: { cookie } })
      const html = await response.text()
      return response.ok ? /<h1>(.*?)<\/h1>/s.exec(html)![1]! : response.status
    },
    async rename(slug: string, title: string): Promise<number> {
      const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(title) }
      return (await fetch(`${url}/rename/${slug}`, init)).status
    },
  }
}

describe.each(KINDS)('SvelteKit with %s', (kind) => {
  /** Returns two servers on Redis, or the same server twice in memory. */
  async function startServers() {
    const redis = kind === 'Redis' ? await startRedis() : undefined
    const first = startApplication(redis)
    return Promise.all([first, redis ? startApplication(redis) : first])
  }

  it('the recipe keeps visitors and functions separate, and renamePost invalidates only the posts', async () => {
    const [reader, writer] = await startServers()
    const readOtherPages = () =>
      Promise.all([
        ...['user=ada', 'user=tea', ''].map((cookie) => reader.read('/me', cookie)),
        ...['/search?q=a', '/search?q=b'].map((path) => reader.read(path)),
      ])
    const post = await reader.read('/posts/tea')
    expect(post).toMatch(/^Tea /)
    expect(await reader.read('/posts/tea')).toBe(post)
    expect(await reader.read('/posts/missing')).toBe(404)
    const others = await readOtherPages()
    expect(others.map((heading) => String(heading).split(' ')[0])).toEqual(['ada', 'tea', 'anonymous', '?q=a', '?q=b'])

    expect(await writer.rename('tea', 'Chai')).toBe(200)
    expect(await reader.read('/posts/tea')).toMatch(/^Chai /)
    expect(await readOtherPages()).toEqual(others)
    expect(reader.output() + writer.output()).not.toContain('MTAIOWarning')
  })

  it('a call with params is cached on a full page load, and a literal invalidates it', async () => {
    const [reader, writer] = await startServers()
    const post = await reader.read('/by-params/tea')
    expect(post).toEqual(expect.stringMatching(/^Tea /))
    expect(await reader.read('/by-params/tea')).toBe(post)
    await writer.rename('tea', 'Chai')
    expect(await reader.read('/by-params/tea')).toMatch(/^Chai /)
  })
})

it("a call with SvelteKit's url is rejected, with the advice to pass strings", async () => {
  const message = await (await startApplication()).read('/by-url?q=a')
  expect(message).toContain('strings')
  expect(message).not.toContain('session')
})

it.runIf(KINDS.includes('Redis'))('SvelteKit exits on SIGTERM under load, and survives a Redis outage', async () => {
  const redis = await startRedis()
  const first = await startApplication(redis)
  const post = await first.read('/posts/tea')
  await keepBusy(`${first.url}/posts/tea`)
  expect(await first.terminate()).toBe(0)

  const { read, rename } = await startApplication(redis)
  expect(await read('/posts/tea')).toBe(post)
  await redis.stop()
  expect(await rename('tea', 'Chai')).toBe(200)
  expect(await read('/posts/tea')).toMatch(/^Chai /)
})

it('the recipe keeps at most 100 MB in memory', async () => {
  const cache = await (await deploy('TTLCache')).run(`${RECIPE}return cache`)
  await expectByteLimit(
    (key, value) => cache.set(key, value),
    (key) => cache.get(key),
  )
})

it("the recipe doesn't cache in development", async () => {
  let queries = 0
  const names = { db: { findPost: async () => ++queries }, process: { env: { NODE_ENV: 'development' } } }
  const getPost = await (await deploy('TTLCache')).run(`${RECIPE}return getPost`, names)
  expect([await getPost('tea'), await getPost('tea')]).toEqual([1, 2])
})
