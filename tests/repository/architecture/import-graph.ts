/** Builds the import graph from the source files. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, posix, relative, sep } from 'node:path'
import ts from 'typescript'

/** A source file as the rules see it. */
export interface SourceFile {
  /** The path from the workspace root, with forward slashes, such as `packages/core/src/local/store.ts`. */
  readonly path: string
  /**
   * The file's imports and re-exports, including types. Each is a path in the graph, or else a specifier such as
   * `node:net` or `msgpackr`.
   */
  readonly imports: readonly string[]
  /** Identifiers that the file uses without declaring or importing them. This is only as precise as the rules need. */
  readonly globals: ReadonlySet<string>
  /** The properties that it reads, each with the name of its object: `transport.isSlotted` for `this.transport.isSlotted`. */
  readonly members: ReadonlySet<string>
}

export type Graph = ReadonlyMap<string, SourceFile>

/** Builds the graph of all non-test sources in `folders`, which defaults to the packages' source folders. */
export function readGraph(root: string, folders = shippedFolders(root)): Graph {
  const entries = packageEntries(root)
  const paths = folders.flatMap((folder) => walk(join(root, folder)))
  const known = new Set(paths.map((path) => slashed(relative(root, path))))
  const graph = new Map<string, SourceFile>()
  for (const path of paths) {
    const at = slashed(relative(root, path))
    const text = readFileSync(path, 'utf8')
    graph.set(
      at,
      parseSource(at, text, (specifier) => resolveImport(at, specifier, known, entries)),
    )
  }
  return graph
}

function shippedFolders(root: string): string[] {
  return readdirSync(join(root, 'packages')).map((name) => `packages/${name}/src`)
}

/** Parses one file. `resolve` converts a specifier to a path in the graph, if it refers to one. */
export function parseSource(path: string, text: string, resolve: (specifier: string) => string): SourceFile {
  const options = { languageVersion: ts.ScriptTarget.ES2022, jsDocParsingMode: ts.JSDocParsingMode.ParseNone }
  const source = ts.createSourceFile(path, text, options, true)
  const imports = new Set<string>()
  const used = new Set<string>()
  const declared = new Set<string>()
  const members = new Set<string>()
  const visit = (node: ts.Node): void => {
    for (const member of membersReadBy(node)) members.add(member)
    const specifier = specifierOf(node)
    if (specifier !== undefined) imports.add(resolve(specifier))
    if (ts.isPropertyAccessExpression(node)) {
      if (ts.isIdentifier(node.expression)) used.add(`${node.expression.text}.${node.name.text}`)
      visit(node.expression)
      return
    }
    if (ts.isIdentifier(node)) (isDeclaration(node) ? declared : used).add(node.text)
    ts.forEachChild(node, visit)
  }
  visit(source)
  const globals = new Set([...used].filter((name) => !declared.has(name.split('.')[0]!)))
  return { path, imports: [...imports], globals, members }
}

/** Returns the properties that a node reads, either as `object.name` or as `const { name } = object`. */
function membersReadBy(node: ts.Node): string[] {
  const memberOf = (object: ts.Node, name: ts.Node): string => {
    const owner = ts.isPropertyAccessExpression(object) ? object.name : object
    return `${ts.isMemberName(owner) ? owner.text.replace('#', '') : ''}.${name.getText()}`
  }
  if (ts.isPropertyAccessExpression(node)) return [memberOf(node.expression, node.name)]
  if (!ts.isVariableDeclaration(node) || !ts.isObjectBindingPattern(node.name) || !node.initializer) return []
  const object = node.initializer
  return node.name.elements.map(({ name, propertyName }) => memberOf(object, propertyName ?? name))
}

/** The specifier of an import, re-export, `import()`, `require()`, `builtin()` or `import('…')` type. */
function specifierOf(node: ts.Node): string | undefined {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
    return node.moduleSpecifier && ts.isStringLiteral(node.moduleSpecifier) ? node.moduleSpecifier.text : undefined
  }
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument) && ts.isStringLiteral(node.argument.literal)) {
    return node.argument.literal.text
  }
  if (!ts.isCallExpression(node)) return undefined
  const isImport = node.expression.kind === ts.SyntaxKind.ImportKeyword
  const isRequire = ts.isIdentifier(node.expression) && ['require', 'builtin'].includes(node.expression.text)
  const argument = node.arguments[0]
  return (isImport || isRequire) && argument && ts.isStringLiteralLike(argument) ? argument.text : undefined
}

// Whether the identifier declares a name, or isn't a variable at all, such as a property key.
function isDeclaration(name: ts.Identifier): boolean {
  const { parent } = name
  if (ts.isPropertyAssignment(parent) || ts.isBindingElement(parent)) return parent.name === name
  return 'name' in parent && parent.name === name
}

function resolveImport(
  from: string,
  specifier: string,
  known: ReadonlySet<string>,
  entries: ReadonlyMap<string, string>,
): string {
  const entry = entries.get(specifier)
  if (entry !== undefined) return entry
  if (!specifier.startsWith('.')) return specifier
  const path = posix.join(posix.dirname(from), specifier).replace(/\.js$/, '.ts')
  return known.has(path) ? path : posix.join(posix.dirname(from), specifier)
}

/** `@mtaio/core/engine` → its source, as the workspace's tsconfig maps it. */
function packageEntries(root: string): ReadonlyMap<string, string> {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile)
  const paths: Record<string, string[]> = config.compilerOptions.paths
  return new Map(Object.entries(paths).map(([name, [path]]) => [name, posix.normalize(path!)]))
}

function walk(folder: string): string[] {
  if (!statSync(dirname(folder)).isDirectory() || !ts.sys.directoryExists(folder)) return []
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return walk(path)
    return path.endsWith('.ts') && !/\.test(-d)?\.ts$/.test(path) ? [path] : []
  })
}

function slashed(path: string): string {
  return path.split(sep).join('/')
}
