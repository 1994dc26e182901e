/** Extracts the `@example` blocks from doc comments, and adds the declarations that they leave out for brevity. */
import ts from 'typescript'
import type { PublicExport } from './published-api.js'

/** Besides the public exports, an example can use these names without declaring them. */
const FIXTURES = {
  cache: "declare const cache: import('@mtaio/core').TTLCache",
  url: 'declare const url: string',
  User: 'interface User { id: number; name: string }',
  db: `declare const db: {
    findUser(id: number | string): Promise<User>
    findUsers(ids: readonly (number | string)[]): Promise<User[]>
    rename(id: number | string, name: string): Promise<User>
  }`,
}

export function examplesIn(source: string): string[] {
  const comments = source.match(/\/\*\*.*?\*\//gs) ?? []
  return comments.flatMap((comment) => {
    const text = comment.slice(3, -2).replace(/^ *\* ?/gm, '')
    const examples = text.matchAll(/@example\s+(.*?)(?=\n@|$)/gs)
    return Array.from(examples, ([, code]) => code!.trim())
  })
}

export function toModule(example: string, exports: readonly PublicExport[]): string {
  const words = new Set(example.match(/\w+/g))
  const declarations = new Map(Object.entries(FIXTURES))
  for (const { name, entryPoint } of exports) {
    if (name === 'default' || !words.has(name) || declarations.has(name)) continue
    declarations.set(name, `import { ${name} } from '${entryPoint}'`)
  }
  const source = ts.createSourceFile('example.ts', example, ts.ScriptTarget.Latest, true)
  for (const name of source.statements.flatMap(namesDeclaredBy)) declarations.delete(name)
  return [...declarations.values(), example].join('\n')
}

function namesDeclaredBy(node: ts.Node): string[] {
  if (ts.isIdentifier(node)) return [node.text]
  if (ts.isVariableStatement(node)) return node.declarationList.declarations.flatMap(namesDeclaredBy)
  if (ts.isObjectBindingPattern(node)) return node.elements.flatMap(namesDeclaredBy)
  if (ts.isImportDeclaration(node)) return node.importClause?.getText().match(/\w+/g) ?? []
  const { name } = node as ts.NamedDeclaration
  return name === undefined ? [] : namesDeclaredBy(name)
}
