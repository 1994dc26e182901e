/**
 * Checks that every snippet in the READMEs and docs/ compiles and runs. Snippets that need servers get embedded ones.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeAll, describe, expect, it } from 'vitest'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { runSnippet, sourceOf } from './run-snippet.js'
import { withNodes } from './snippet-nodes.js'
import { type Snippet, snippetsOf } from './snippets.js'
import { typeCheck } from './type-check.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const snippets = pages().flatMap((page) => snippetsOf(page, readFileSync(join(root, page), 'utf8')))
const nameOf = ({ page, line }: Snippet) => `${page}:${line}`

function pages(): string[] {
  const readmes = ['README.md', ...readdirSync(join(root, 'packages')).map((name) => `packages/${name}/README.md`)]
  const docs = ['docs', 'docs/contributing', 'examples/followers'].flatMap((folder) =>
    readdirSync(join(root, folder)).flatMap((name) => (name.endsWith('.md') ? [`${folder}/${name}`] : [])),
  )
  return [...readmes, ...docs].filter((page) => existsSync(join(root, page)))
}

it('finds code snippets in the documentation', () => {
  expect(new Set(snippets.map(({ page }) => page))).toContain('packages/core/README.md')
})

describe('documentation snippets compile', () => {
  let complaints: Map<Snippet, string[]>
  beforeAll(() => {
    complaints = typeCheck(root, snippets)
  }, 120_000)

  it.each(snippets.map((snippet) => [nameOf(snippet), snippet] as const))('%s', (_name, snippet) => {
    expect(complaints.get(snippet)).toEqual([])
    // This also covers the snippets that don't run.
    expect(() => sourceOf(snippet)).not.toThrow()
  })
})

describe('documentation snippets run without errors', () => {
  const running = snippets.filter(({ runs }) => runs)
  it.each(running.map((snippet) => [nameOf(snippet), snippet] as const))('%s', async (_name, snippet) => {
    const { ok, output } = await withNodes(snippet, (here) => runSnippet(root, here, workspaceAlias))
    expect(ok, output).toBe(true)
  })
})

describe('the snippet test harness', () => {
  const snippet = (code: string, setup = ''): Snippet => ({ page: 'made-up.md', line: 7, setup, code, runs: true })

  it("ignores code blocks that aren't TypeScript", () => {
    expect(snippetsOf('a.md', '```js\n1\n```\n\n```\n2\n```\n')).toEqual([])
  })

  it("extracts a snippet's line number, hidden setup code, and no-run flag", () => {
    const page =
      '# A\n\n<!-- snippet\ndeclare const a: number\n-->\n\n```ts no-run\na\n```\n\n- b\n\n  ```ts\n  {\n    1\n  }\n  ```\n'
    expect(snippetsOf('a.md', page)).toEqual([
      { page: 'a.md', line: 8, setup: 'declare const a: number\n', code: 'a\n', runs: false },
      { page: 'a.md', line: 14, setup: '', code: '{\n  1\n}\n', runs: true },
    ])
  })

  it('uses the preceding snippets as setup for a snippet marked "continued"', () => {
    const [, second, third] = snippetsOf(
      'a.md',
      '```ts\n1\n```\n\n```ts continued\n2\n```\n\n```ts continued no-run\n3\n```',
    )
    expect(second).toEqual({ page: 'a.md', line: 6, setup: '1\n', code: '2\n', runs: true })
    expect(third).toEqual({ page: 'a.md', line: 10, setup: '1\n2\n', code: '3\n', runs: false })
  })

  it('throws on an unclosed code block or an unknown flag', () => {
    expect(() => snippetsOf('a.md', 'x\n```ts\n1\n')).toThrow('a.md:2')
    expect(() => snippetsOf('a.md', '```ts norun\n1\n```\n')).toThrow('"norun"')
  })

  it('reports compile errors with their line numbers on the page', () => {
    const broken = snippet('const one = 1\nconst two: string = one\n', 'const zero = 0\n')
    const wrongSetup = snippet('await 1\n', 'nothing\n')
    const lost = snippet(`import { TTLCash } from '@mtaio/core'\n`)
    const good = snippet(`import { TTLCache } from '@mtaio/core'\nawait new TTLCache<number>().get('a')\n`)
    const complaints = typeCheck(root, [broken, wrongSetup, lost, good])
    expect(complaints.get(broken)).toEqual([expect.stringMatching(/^made-up\.md:8: TS2322 /)])
    expect(complaints.get(wrongSetup)).toEqual([expect.stringMatching(/^made-up\.md:7 \(setup\): TS2304 /)])
    expect(complaints.get(lost)).toEqual([expect.stringMatching(/^made-up\.md:7: TS2305 /)])
    expect(complaints.get(good)).toEqual([])
  }, 120_000)

  it('fails a snippet that throws or has an unhandled rejection', async () => {
    const thrown = await runSnippet(root, snippet(`throw new Error('as it must')\n`), workspaceAlias)
    expect(thrown).toEqual({ ok: false, output: expect.stringContaining('as it must') })
    const left = await runSnippet(root, snippet(`Promise.reject(new Error('left alone'))\n`), workspaceAlias)
    expect(left).toEqual({ ok: false, output: expect.stringContaining('left alone') })
  })

  it("rejects syntax that Node.js can't strip, unless the snippet has a decorator", async () => {
    const withMethod = (method: string) => snippet(`class Link {\n constructor(readonly url: URL) {}\n ${method}\n}\n`)
    await expect(runSnippet(root, withMethod('open() {}'), workspaceAlias)).rejects.toThrow('parameter property')
    const decorated = { ...withMethod('@keep open() {}'), setup: 'const keep = () => {}\n' }
    expect(await runSnippet(root, decorated, workspaceAlias)).toEqual({ ok: true, output: '' })
  })

  it('fails a snippet that never finishes', async () => {
    const { ok } = await runSnippet(root, snippet('await new Promise(() => {})\n'), workspaceAlias)
    expect(ok).toBe(false)
  })

  it("replaces a snippet's ports with free ones, and releases them afterward", async () => {
    const client = snippet(`import { CacheClient } from '@mtaio/distributed'\nconst at = ['localhost', 5001]\n`)
    const { code } = await withNodes(client, async (here) => here)
    const [port] = /\d+/.exec(code)!
    expect(port).not.toBe('5001')
    const own = `import { CacheNode } from '@mtaio/distributed/node'\nawait new CacheNode({ port: ${port} }).start()\n`
    expect(await runSnippet(root, snippet(own), workspaceAlias)).toEqual({ ok: true, output: '' })
    expect(
      await withNodes(snippet(own.replace(port, '5000')), (here) => runSnippet(root, here, workspaceAlias)),
    ).toEqual({ ok: true, output: '' })
  })

  it('passes a valid snippet that imports mtaio, uses modern syntax, and leaves a server running', async () => {
    const code = `
      import { createServer } from 'node:net'
      import { TTLCache } from '@mtaio/core'
      import { ManualClock } from '@mtaio/core/testing'
      await using cache = new TTLCache<string>({ clock: new ManualClock() })
      await cache.set('a', 'b')
      createServer().listen(0)
      console.log(await cache.get('a'))`
    expect(await runSnippet(root, snippet(code), workspaceAlias)).toEqual({ ok: true, output: 'b\n' })
  })
})
