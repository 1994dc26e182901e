/** npm reads the root manifest before it builds a git dependency, so that manifest must name what the packages need. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { readPackages, siblingsOf } from '../../../scripts/lib/packages.mjs'

const root = new URL('../../../', import.meta.url)
const { dependencies, devDependencies } = JSON.parse(readFileSync(new URL('package.json', root), 'utf8'))

it('the root package.json depends on every package and its third-party dependencies', () => {
  const needed: Record<string, string> = {}
  for (const each of readPackages(fileURLToPath(root))) {
    const { name, dependencies: own = {} } = each.manifest
    needed[name] = `file:dist/node_modules/${name}`
    for (const dependency of Object.keys(own)) {
      if (!siblingsOf(each).includes(dependency)) needed[dependency] = own[dependency]
    }
  }
  expect(dependencies, `set "dependencies" of the root package.json to ${JSON.stringify(needed)}`).toEqual(needed)
})

it("the root devDependencies don't use pnpm-only version protocols", () => {
  const ranges = Object.values<string>(devDependencies)
  expect(ranges.filter((range) => /^(workspace|catalog|link):/.test(range))).toEqual([])
})
