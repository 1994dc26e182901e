/** Tests scopes in new processes, in both module formats, and in bundles. Needs `npm run build`. */
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { describe, expect, it } from 'vitest'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
const TURN = 'const turn = () => new Promise((resolve) => setImmediate(resolve));'

/** Runs a module in a new process, and returns the JSON that it prints. */
async function run(code: string): Promise<unknown> {
  const running = promisify(execFile)(process.execPath, ['--input-type=module'], { cwd: root })
  // A bundle can exceed Linux's limit of 128 KiB for an argument.
  running.child.stdin!.end(TURN + code)
  return JSON.parse((await running).stdout)
}

it.each(['[esm, cjs]', '[cjs, esm]'])(
  'verifyHits, aroundTransaction, and nested loads work across the ESM and CommonJS builds: %s',
  async (builds) => {
    const result = await run(`
    import { createRequire } from 'node:module'
    import * as esm from '@mtaio/core'
    const cjs = createRequire(process.cwd() + '/')('@mtaio/core')
    const [one, other] = ${builds}
    const cache = new one.TTLCache({ inheritTags: true })
    await cache.getOrSet('page', () => turn().then(() => cache.getOrSet('user', () => 'old', { tags: ['u'] })))

    const found = []
    const stop = other.verifyHits(cache, { share: 1, onMismatch: ({ key, tags }) => found.push([key, tags]) })
    await cache.getOrSetMany(['page'], () => ({ page: 'new' }))
    await stop.flush()

    const inside = await other.aroundTransaction(cache.namespace('n'), () =>
      one.aroundTransaction(cache, () => turn().then(() => cache.expireByTag('u'))).then(() => cache.has('page')))

    const pages = new other.TTLCache()
    const stale = () => cache.getOrSet('user', () => Promise.reject(new Error('down')), { staleIfError: '1h' })
    await pages.getOrSet('page', () => turn().then(stale))
    console.log(JSON.stringify([found, inside, await cache.has('page'), await pages.has('page')]))`)
    expect(result).toEqual([[['page', ['u']]], true, false, false])
  },
)

it("a load doesn't enable promise hooks, which would slow down every await in the process", async () => {
  const tracked = await run(`
    import { executionAsyncId } from 'node:async_hooks'
    import { TTLCache } from '@mtaio/core'
    // While promise hooks are enabled, each promise has an id of its own.
    const areTracked = async () => {
      await turn()
      const id = executionAsyncId()
      await null
      return executionAsyncId() !== id
    }
    console.log(await new TTLCache({ inheritTags: true }).getOrSet('k', areTracked))`)
  expect(tracked).toBe(false)
})

describe('in a bundle', () => {
  const outcomes = async (conditions: string[]) => {
    const contents = `
      import { aroundTransaction, TTLCache } from '@mtaio/core'
      const inherit = async () => {
        const cache = new TTLCache({ inheritTags: true })
        await cache.getOrSet('page', () => turn().then(() => cache.getOrSet('user', () => 1, { tags: ['u'] })))
        return (await cache.getEntry('page')).tags
      }
      const calls = [inherit(), aroundTransaction(new TTLCache(), () => 'committed')]
      console.log(JSON.stringify(await Promise.all(calls.map((call) => call.catch(String)))))`
    const { outputFiles } = await build({
      stdin: { contents, resolveDir: root },
      bundle: true,
      minifyWhitespace: true,
      platform: 'browser',
      format: 'esm',
      conditions,
      write: false,
      // The workspace's tsconfig would map the packages to their sources.
      tsconfigRaw: {},
      logLevel: 'silent',
    })
    return run(outputFiles[0]!.text)
  }

  it('for browsers, inheritTags and aroundTransaction fail with a CacheConfigError', async () => {
    const refusal = expect.stringMatching(/^CacheConfigError: .*AsyncLocalStorage/)
    expect(await outcomes([])).toEqual([refusal, refusal])
  })

  it('for Cloudflare Workers, inheritTags and aroundTransaction work through nodejs_compat', async () => {
    expect(await outcomes(['workerd'])).toEqual([['u'], 'committed'])
  })
})
