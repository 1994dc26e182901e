/** Every export has a user: a package imports each name of the engine, and the manual names each public value. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { expect, it } from 'vitest'

const ENGINE = '@mtaio/core/engine'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile)
const { options } = ts.parseJsonConfigFileContent(config, ts.sys, root)
const entryPoints = new Map(
  Object.entries(options.paths!)
    .filter(([name]) => name.startsWith('@mtaio/'))
    .map(([name, [path]]) => [name, join(root, path!)]),
)
const packages = readdirSync(join(root, 'packages')).map((name) => join(root, 'packages', name))
const sources = packages.flatMap((folder) =>
  ts.sys.readDirectory(join(folder, 'src'), ['.ts'], ['**/*.test.ts', '**/*.test-d.ts']),
)
const program = ts.createProgram(sources, { ...options, types: [], noLib: true })
const checker = program.getTypeChecker()

function exportsOf(entryPoint: string): ts.Symbol[] {
  const file = program.getSourceFile(entryPoints.get(entryPoint)!)!
  return checker.getExportsOfModule(checker.getSymbolAtLocation(file)!)
}

function isValue(exported: ts.Symbol): boolean {
  if (exported.declarations?.some(ts.isTypeOnlyExportDeclaration)) return false
  const { flags } = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
  return (flags & ts.SymbolFlags.Value) !== 0
}

function engineImportsOf(path: string): string[] {
  const imports = program.getSourceFile(path)!.statements.filter(ts.isImportDeclaration)
  return imports.flatMap(({ moduleSpecifier, importClause }) => {
    const names = importClause?.namedBindings
    if ((moduleSpecifier as ts.StringLiteral).text !== ENGINE || !names || !ts.isNamedImports(names)) return []
    return names.elements.map(({ name, propertyName = name }) => propertyName.text)
  })
}

/** The pages for users. The upgrade guide doesn't count, because it also names what's gone. */
function readManual(): string {
  const guides = readdirSync(join(root, 'docs')).filter((name) => name.endsWith('.md') && name !== 'upgrading.md')
  const readmes = [root, ...packages].map((folder) => join(folder, 'README.md'))
  const pages = [...readmes, ...guides.map((name) => join(root, 'docs', name))]
  return pages.map((page) => readFileSync(page, 'utf8')).join('\n')
}

it('the engine exports only names that a package imports', () => {
  const imported = new Set(sources.flatMap(engineImportsOf))
  const exported = exportsOf(ENGINE).map(({ name }) => name)
  expect(exported).toContain('checkKnownOptions')
  expect(exported.filter((name) => !imported.has(name))).toEqual([])
})

it('the manual names every public value', () => {
  const words = new Set(readManual().match(/\w+/g))
  const publicEntryPoints = [...entryPoints.keys()].filter((name) => name !== ENGINE)
  const values = publicEntryPoints
    .flatMap(exportsOf)
    .filter(isValue)
    .map(({ name }) => name)
  expect(values).toContain('TTLCache')
  expect(values.filter((name) => !words.has(name))).toEqual([])
})
