/** Builds the site and opens it in a real browser. */
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { extname, join, normalize } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Browser, chromium, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { findChromium } from '../tests/kit/servers/chromium.js'

const root = fileURLToPath(new URL('..', import.meta.url))
const dist = join(root, 'docs/.vitepress/dist')
const executablePath = findChromium()
// Without these, the browser contacts other hosts at every start.
const QUIET = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run']
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
}

it('the site builds, and all of its links work', { timeout: 600_000 }, () => {
  execFileSync(process.execPath, [join(root, 'scripts/docs.mjs'), 'build'], { stdio: 'pipe' })
  expect(existsSync(join(dist, 'index.html'))).toBe(true)
})

describe.runIf(executablePath !== undefined)('the site in a browser', () => {
  let server: Server
  let browser: Browser
  let page: Page
  let url: string
  const foreign: string[] = []
  const failures: string[] = []

  beforeAll(async () => {
    server = createServer(async ({ url = '/' }, response) => {
      const path = normalize(decodeURIComponent(new URL(url, 'http://site').pathname))
      const file = join(dist, path.endsWith('/') ? `${path}index.html` : path)
      try {
        const bytes = await readFile(extname(file) === '' ? `${file}.html` : file)
        response.writeHead(200, { 'content-type': TYPES[extname(file) || '.html'] ?? 'application/octet-stream' })
        response.end(bytes)
      } catch {
        response.writeHead(404).end()
      }
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    browser = await chromium.launch({ executablePath: executablePath!, args: ['--no-sandbox', ...QUIET] })
    page = await browser.newPage()
    page.on('request', (request) => {
      if (!request.url().startsWith(url) && !request.url().startsWith('data:')) foreign.push(request.url())
    })
    page.on('pageerror', ({ message }) => failures.push(message))
    page.on('response', (response) => {
      if (response.status() >= 400) failures.push(`${response.status()} ${response.url()}`)
    })
  })
  afterAll(async () => {
    await browser?.close()
    server?.close()
  })

  it('finds and opens a page with client-side search', async () => {
    await page.goto(`${url}/getting-started.html`)
    await page.locator('#local-search button').click()
    await page.locator('.VPLocalSearchBox input').fill('production checklist')
    const first = page.locator('.VPLocalSearchBox .result').first()
    await first.waitFor()
    expect(await first.getAttribute('href')).toContain('/production.html')
    await first.click()
    await page.waitForURL(/\/production\.html/)
    await page.locator('h1', { hasText: 'Production checklist' }).waitFor()
  })

  it.each([
    ['memoize', '/packages/decorators.html'],
    ['memoizee', '/migration.html'],
  ])('a search for %s finds %s first', async (word, path) => {
    await page.goto(`${url}/getting-started.html`)
    // Otherwise, the search box would open with the previous results.
    await page.evaluate('sessionStorage.clear()')
    await page.locator('#local-search button').click()
    await page.locator('.VPLocalSearchBox input').fill(word)
    expect(await page.locator('.VPLocalSearchBox .result').first().getAttribute('href')).toContain(path)
  })

  it.each([
    ['quickstart', '/getting-started.html'],
    ['cache stampede', '/loading.html'],
    ['clear entire cache', '/invalidation.html'],
    ['rate limiting', '/counters.html'],
    ['distributed lock', '/sessions.html'],
    ['redis is down', '/when-the-cache-is-down.html'],
    ['memory leak', '/debugging.html'],
    ['persist cache to disk', '/sqlite.html'],
  ])('a search for %s finds %s in the top three results', async (query, path) => {
    await page.goto(`${url}/getting-started.html`)
    await page.evaluate('sessionStorage.clear()')
    await page.locator('#local-search button').click()
    await page.locator('.VPLocalSearchBox input').fill(query)
    const results = page.locator('.VPLocalSearchBox .result')
    await results.first().waitFor()
    const topThree = (await results.all()).slice(0, 3)
    const links = await Promise.all(topThree.map((result) => result.getAttribute('href')))
    expect(links.map((link) => link?.split('#')[0])).toContain(path)
  })

  it.each(['light', 'dark'] as const)('has no serious accessibility problems in %s mode', async (colorScheme) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
    const against: Record<string, string[]> = {}
    for (const path of ['/', '/getting-started.html', '/monitoring.html', '/api/@mtaio/core/otel.html']) {
      await page.goto(url + path)
      await page.locator('main, .VPHome').first().waitFor()
      expect(await page.locator('html').evaluate((html) => html.className.includes('dark'))).toBe(
        colorScheme === 'dark',
      )
      await page.evaluate(axe)
      const found = await page.evaluate(async () => {
        const { axe } = globalThis as unknown as {
          axe: { run(): Promise<{ violations: { id: string; impact: string; nodes: { html: string }[] }[] }> }
        }
        const { violations } = await axe.run()
        return violations
          .filter(({ impact }) => impact === 'serious' || impact === 'critical')
          .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`)
      })
      if (found.length > 0) against[path] = found
    }
    expect(against).toEqual({})
  })

  it.each([390, 1280])(
    'fits the options and limits tables on a %i-pixel screen without horizontal scrolling',
    async (width) => {
      await page.setViewportSize({ width, height: 720 })
      for (const path of ['/options.html', '/limits.html']) {
        await page.goto(url + path)
        const hiddenWidths = await page
          .locator('main table')
          .evaluateAll((tables) => tables.map((table) => table.scrollWidth - table.clientWidth))
        expect(new Set(hiddenWidths), path).toEqual(new Set([0]))
      }
    },
  )

  it('fits code blocks on a 1280-pixel screen without horizontal scrolling', async () => {
    await page.setViewportSize({ width: 1280, height: 720 })
    const guides = ['getting-started', 'tutorial', 'web-apps', 'frameworks', 'nestjs', 'nextjs']
    for (const path of [...guides.map((name) => `/${name}.html`), '/api/@mtaio/core/postgres.html']) {
      await page.goto(url + path)
      const hiddenWidths = await page
        .locator('.vp-doc pre')
        .evaluateAll((blocks) => blocks.map((block) => block.scrollWidth - block.clientWidth))
      expect(new Set(hiddenWidths), path).toEqual(new Set([0]))
    }
  })

  it('makes no third-party requests, and has no script or HTTP errors', () => {
    expect(foreign).toEqual([])
    expect(failures).toEqual([])
  })
})
