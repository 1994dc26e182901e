import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { afterEach, expect, it } from 'vitest'
import { findChromium } from '#kit/servers/chromium.js'
import { serveDashboard } from '../../../packages/distributed/src/cli/dashboard/server.js'
import { buildPage } from '../../../packages/distributed/test-support/build-page.js'
import { observed } from '../../../packages/distributed/test-support/observed-node.js'

const closers: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

it.runIf(findChromium() !== undefined)(
  'the dashboard renders its metrics accessibly in light and dark mode, at phone and desktop widths',
  async () => {
    const page = await mkdtemp(join(tmpdir(), 'mtaio-page-'))
    closers.push(() => rm(page, { recursive: true, force: true }))
    await buildPage(page)
    const { node, observer, poll } = await observed(closers)
    await poll()
    await poll(['SET', 'a', '1'], ['GET', 'a'], ['GET', 'b'])
    const { url, close } = await serveDashboard({
      host: '127.0.0.1',
      port: 0,
      token: undefined,
      page,
      state() {
        const state = observer.state()
        const [up, down] = state.nodes
        return {
          ...state,
          nodes: [up, { ...down, node: 'long-host-name.'.repeat(6), error: 'a long reason '.repeat(30) }],
        }
      },
    })
    closers.push(close)
    const args = ['--no-sandbox', '--disable-background-networking', '--disable-component-update', '--no-first-run']
    const browser = await chromium.launch({ executablePath: findChromium()!, args })
    closers.push(() => browser.close())
    const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
    for (const colorScheme of ['light', 'dark'] as const) {
      const tab = await browser.newPage({ colorScheme })
      const errors: string[] = []
      tab.on('pageerror', (error) => errors.push(error.message))
      await tab.goto(url)
      await tab.getByText('1 node is down').waitFor()
      expect(await tab.locator('#totals').textContent()).toMatch(/nodes up1 of 2.*lookups\/s2keys/)
      expect(await tab.locator('body').textContent()).not.toMatch(/hit rate/i)
      expect(await tab.locator('h1').textContent()).toBe('mtaio')
      expect(await tab.locator('.y-axis').nth(1).locator('span').allTextContents()).toEqual(['2', '1', '0'])
      expect(await tab.locator('.x-axis').first().textContent()).toMatch(/^(\d\d:\d\d:\d\d){3}$/)
      expect(await tab.locator('#nodes tbody tr').first().textContent()).toContain(node.address)
      await tab.evaluate(axe)
      for (const width of [390, 1280]) {
        await tab.setViewportSize({ width, height: 800 })
        const overflowing = await tab.evaluate(
          "['html', '#scrolls'].filter((name) => document.querySelector(name).scrollWidth > document.querySelector(name).clientWidth)",
        )
        const violations = await tab.evaluate('axe.run().then(({ violations }) => violations.map(({ id }) => id))')
        expect([width, overflowing, violations, errors]).toEqual([width, [], [], []])
      }
    }
  },
)
