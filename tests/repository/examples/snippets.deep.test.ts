/** Every file of examples/snippets runs, and prints what its comments say it prints. `npm run lint` checks that they compile. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeAll, describe, expect, it } from 'vitest'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { runSnippet } from '../docs/run-snippet.js'
import type { Snippet } from '../docs/snippets.js'
import { keeps, promisesOf } from './promises.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const folder = fileURLToPath(new URL('../../../examples/snippets', import.meta.url))
const names = readdirSync(folder).filter((name) => name.endsWith('.ts'))

const example = (page: string, code: string): Snippet => ({ page, line: 1, setup: '', code, runs: true })

describe('the examples', () => {
  it.each(names)('%s prints the output shown in its comments', async (name) => {
    const code = readFileSync(join(folder, name), 'utf8')
    const promises = promisesOf(code)
    expect(promises.length).toBeGreaterThan(0)
    const { ok, output } = await runSnippet(root, example(`examples/snippets/${name}`, code), workspaceAlias)
    expect(ok, output).toBe(true)
    const lines = output.trimEnd().split('\n')
    if (!keeps(lines, promises)) expect(lines).toEqual(promises)
  })
})

describe("the matcher for an example's expected output", () => {
  let printed: string[]
  beforeAll(async () => {
    const { output } = await runSnippet(root, example('made-up.ts', `console.log('one')\nconsole.log('two')`), {})
    printed = output.trimEnd().split('\n')
  })

  it.each([
    [['one', 'two'], true],
    [['one', 't…'], true],
    [['one', 'three'], false],
    [['one'], false],
    [['one', 'two', 'three'], false],
    [['one', 'x…'], false],
  ])('comparing %j with the lines "one" and "two" returns %s', (promises, kept) => {
    expect(keeps(printed, promises)).toBe(kept)
  })
})
