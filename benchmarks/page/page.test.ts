import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { generatedFiles } from './page.js'

const root = new URL('../../', import.meta.url)

it.each(Object.entries(generatedFiles(root)))(
  '%s matches the stored benchmark results (regenerate with `npm run bench -- page`)',
  (path, content) => {
    expect(readFileSync(new URL(path, root), 'utf8')).toBe(content)
    // Prose names these values in backquotes.
    expect(content).not.toMatch(/(?<!`)(NaN|undefined)/)
  },
)
