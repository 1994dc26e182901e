/**
 * API Extractor fails on a type parameter that has the same name as a member, as in
 * `interface Queries<Client> { Client: Client }`, because the compiler merges both into one symbol. No program depends
 * on a type parameter's name, so it's safe to rename.
 */
import ts from 'typescript'

/** Returns the declarations with `TClient` in place of such a type parameter `Client`. */
export function renameClashingTypeParameters(declarations: string): string {
  const file = ts.createSourceFile('all.d.ts', declarations, ts.ScriptTarget.Latest, true)
  const starts: number[] = []
  const visit = (node: ts.Node, outer: readonly string[]): void => {
    const clashing = [...outer, ...clashingNamesOf(node)]
    const name = ts.isTypeParameterDeclaration(node)
      ? node.name
      : ts.isTypeReferenceNode(node)
        ? node.typeName
        : undefined
    if (name !== undefined && clashing.includes(name.getText())) starts.push(name.getStart())
    node.forEachChild((child) => visit(child, clashing))
  }
  visit(file, [])
  return [0, ...starts].map((start, index) => declarations.slice(start, starts[index])).join('T')
}

function clashingNamesOf(node: ts.Node): string[] {
  if (!ts.isInterfaceDeclaration(node) && !ts.isClassDeclaration(node)) return []
  const members = node.members.map(({ name }) => name?.getText())
  return (node.typeParameters ?? []).map(({ name }) => name.text).filter((name) => members.includes(name))
}
