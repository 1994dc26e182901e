/** Compiles the examples and type tests with TypeScript 6, which writes the declarations. TypeScript 7 checks the other tests. */
import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { expect, it } from 'vitest'

const root = fileURLToPath(new URL('../../../', import.meta.url))

/** Matches the examples and the type tests. tsconfig.tests.json leaves the type tests for this test to check. */
const PATH_FOR_USERS = /^examples\/|types\.test\.ts$/
const STATES_TYPES = /expectTypeOf[(<]|^\s*\/\/ @ts-expect-error/m

it('the examples and type tests compile with TypeScript 6', () => {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile)
  const { options, fileNames } = ts.parseJsonConfigFileContent(config, ts.sys, root)
  const nameOf = (path: string) => relative(root, path).replaceAll('\\', '/')
  const files = fileNames.filter(
    (path) => PATH_FOR_USERS.test(nameOf(path)) || STATES_TYPES.test(readFileSync(path, 'utf8')),
  )
  expect(files.map(nameOf)).toEqual(
    expect.arrayContaining(['packages/decorators/src/types.test.ts', 'examples/snippets/decorators.ts']),
  )

  const program = ts.createProgram(files, options)
  const errors = files.flatMap((path) => ts.getPreEmitDiagnostics(program, program.getSourceFile(path)))
  expect(ts.formatDiagnostics(errors, ts.createCompilerHost(options))).toBe('')
})
