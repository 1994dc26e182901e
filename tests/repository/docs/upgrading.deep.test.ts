/**
 * The examples that release 0.1 documents compile and run, or fail as docs/upgrading.md says. They are read from
 * the history, so a shallow clone needs `git fetch --unshallow`.
 */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { beforeAll, describe, expect, it } from 'vitest'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { COMMITS } from '../../releases/versions.js'
import { runSnippet } from './run-snippet.js'
import { withNodes } from './snippet-nodes.js'
import { type Snippet, snippetsOf } from './snippets.js'
import { typeCheck } from './type-check.js'

const COMMIT = COMMITS['0.1']
const root = fileURLToPath(new URL('../../..', import.meta.url))
const git = (...args: string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8' })

const PAGE = /^(README|docs\/[\w-]+|packages\/\w+\/README)\.md$/
const EXAMPLE = /^examples\/[\w-]+(?<!\.test)\.ts$/

/** Examples that use removed APIs, with the expected compiler error and runtime error, if any. */
const BROKEN: Record<string, { compiler: RegExp; run?: RegExp }> = {
  'docs/distributed.md:64': { compiler: /'replicas' does not exist/, run: /TypeError/ },
  'docs/membership.md:6': { compiler: /'"rebalance"'/, run: /in every process, then repair\(\)/ },
  'docs/near-cache.md:7': { compiler: /'listening' does not exist/ },
  'docs/node.md:47': { compiler: /'users' does not exist/, run: /CacheConfigError.*users/ },
  'docs/operations.md:34': { compiler: /'snapshot' does not exist/, run: /CacheConfigError.*snapshot/ },
  'docs/repair.md:27': { compiler: /'failures' does not exist/, run: /TypeError/ },
  'docs/simulation.md:22': { compiler: /'never'/, run: /npm run simulate/ },
  'packages/decorators/README.md:89': { compiler: /'maxItems' does not exist/, run: /no option 'maxItems'/ },
}

/** That release compiled its examples without `noUncheckedIndexedAccess`. */
const UNCHECKED_INDEX = /TS2532/

/**
 * One example uses port 1 for a server that's down. This gives it the port of a stopped server instead: `withNodes`
 * stops its servers if the code mentions `new CacheNode`.
 */
function withOwnPorts(code: string): string {
  return code.replace("'127.0.0.1:1'", "'127.0.0.1:5000' /* new CacheNode */")
}

const snippets = git('ls-tree', '-r', '--name-only', COMMIT)
  .split('\n')
  .filter((path) => PAGE.test(path) || EXAMPLE.test(path))
  .flatMap((page): Snippet[] => {
    const text = withOwnPorts(git('show', `${COMMIT}:${page}`))
    return PAGE.test(page) ? snippetsOf(page, text) : [{ page, line: 1, setup: '', code: text, runs: true }]
  })
const named = snippets.map((snippet) => [`${snippet.page}:${snippet.line}`, snippet] as const)

it("finds release 0.1's examples in the git history, including those known to break", () => {
  expect(snippets.length).toBeGreaterThan(60)
  expect(named.map(([name]) => name)).toEqual(expect.arrayContaining(Object.keys(BROKEN)))
})

describe("release 0.1's examples compile, apart from documented breaking changes", () => {
  let complaints: Map<Snippet, string[]>
  beforeAll(() => {
    complaints = typeCheck(root, snippets)
  })

  it.each(named)('%s', (name, snippet) => {
    const found = complaints.get(snippet)!.filter((complaint) => !UNCHECKED_INDEX.test(complaint))
    if (name in BROKEN) expect(found.join('\n')).toMatch(BROKEN[name].compiler)
    else expect(found).toEqual([])
  })
})

describe("release 0.1's examples print their expected output, apart from documented breaking changes", () => {
  it.each(named.filter(([, { runs }]) => runs))('%s', async (name, snippet) => {
    const { ok, output } = await withNodes(snippet, (here) => runSnippet(root, here, workspaceAlias))
    const failure = BROKEN[name]?.run
    expect(ok, output).toBe(failure === undefined)
    if (failure !== undefined) expect(output).toMatch(failure)
    for (const [, line] of snippet.code.matchAll(/\/\/ → ([^…\n]*)/g)) expect(output).toContain(line)
  })
})
