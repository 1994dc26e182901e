/** The declarations are bundled without a type check, and `skipLibCheck` hides their errors from other tests. Needs `npm run build`. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { expect, it } from 'vitest'
import { packages, root } from './application.js'

it('the published declarations compile', () => {
  const files = packages
    .flatMap(({ folder }) => readdirSync(join(folder, 'dist')).map((name) => join(folder, 'dist', name)))
    .filter((path) => /\.d\.c?ts$/.test(path))
  const program = ts.createProgram(files, {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
  })
  const errors = files.flatMap((path) =>
    program
      .getSemanticDiagnostics(program.getSourceFile(path))
      .map(({ messageText }) => `${path}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`),
  )
  expect(files).not.toEqual([])
  expect(errors).toEqual([])
})
