/**
 * `npm run bench -- page` regenerates the Redis chart and the tables in the pages that `page.ts` lists. It reads
 * `results/` and doesn't measure anything.
 */
import { writeFileSync } from 'node:fs'
import { generatedFiles } from './page.js'

const root = new URL('../../../', import.meta.url)
for (const [path, content] of Object.entries(generatedFiles(root))) {
  writeFileSync(new URL(path, root), content)
  console.error(`wrote ${path}`)
}
