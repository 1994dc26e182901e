import { existsSync, globSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'

const root = fileURLToPath(new URL('../../../', import.meta.url))

it("a package's test has the name of a source file beside it, or belongs in tests/features", () => {
  const tests = globSync('packages/*/src/**/*.test.ts', { cwd: root })
  const sourceOf = (test: string) => join(root, dirname(test), `${basename(test).split('.')[0]}.ts`)
  expect(tests).not.toEqual([])
  expect(tests.filter((test) => !existsSync(sourceOf(test)))).toEqual([])
})
