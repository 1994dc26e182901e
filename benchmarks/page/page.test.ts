import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { generatedFiles } from './page.js'

const root = new URL('../../', import.meta.url)
const files = generatedFiles(root)

it.each(Object.entries(files))(
  '%s matches the stored benchmark results (regenerate with `npm run bench -- page`)',
  (path, content) => {
    expect(readFileSync(new URL(path, root), 'utf8')).toBe(content)
    // The prose only mentions these values in backticks, so any other occurrence is a formatting bug.
    expect(content).not.toMatch(/(?<!`)(NaN|undefined)/)
  },
)

it.each(['README.md', 'docs/performance.md'])('%s has a measured figure in every table cell', (path) => {
  expect(files[path].split('\n').filter((line) => /\| +– +\|/.test(line))).toEqual([])
})
