/** Opens the built packages in TypeScript's language service, as a user's editor does. Needs `npm run build`. */
import { join } from 'node:path'
import ts from 'typescript'
import { entryPointsOf } from '../../../scripts/lib/packages.mjs'
import { packages, root } from '../packaging/application.js'

export interface PublicExport {
  readonly entryPoint: string
  readonly name: string
  readonly symbol: ts.Symbol
}

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  skipLibCheck: true,
  module: ts.ModuleKind.NodeNext,
  moduleDetection: ts.ModuleDetectionKind.Force,
  target: ts.ScriptTarget.ES2022,
  types: ['node'],
}

/** The engine is only for mtaio's own packages. */
const ENTRY_POINTS = packages.flatMap(entryPointsOf).filter((name) => name !== '@mtaio/core/engine')

const openFiles = new Map<string, string>()

export const service = ts.createLanguageService({
  ...ts.sys,
  useCaseSensitiveFileNames: () => ts.sys.useCaseSensitiveFileNames,
  getCompilationSettings: () => OPTIONS,
  getCurrentDirectory: () => root,
  getDefaultLibFileName: ts.getDefaultLibFilePath,
  getScriptFileNames: () => [...openFiles.keys()],
  getScriptVersion: () => '1',
  getScriptSnapshot(path) {
    const text = openFiles.get(path) ?? ts.sys.readFile(path)
    return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text)
  },
})

/** Adds an in-memory file in the folder where the frameworks are installed, and returns its path. */
export function openFile(code: string): string {
  const path = join(root, 'tests/integrations/frameworks', `editor-${openFiles.size}.mts`).replaceAll('\\', '/')
  openFiles.set(path, code)
  return path
}

export function readPublicApi(): { program: ts.Program; exports: PublicExport[] } {
  const path = openFile(ENTRY_POINTS.map((name) => `import {} from '${name}'`).join('\n'))
  const program = service.getProgram()!
  const checker = program.getTypeChecker()
  const imports = program.getSourceFile(path)!.statements.filter(ts.isImportDeclaration)
  const exports = imports.flatMap(({ moduleSpecifier }, index) =>
    checker.getExportsOfModule(checker.getSymbolAtLocation(moduleSpecifier)!).map((exported) => ({
      entryPoint: ENTRY_POINTS[index]!,
      name: exported.name,
      symbol: exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported,
    })),
  )
  return { program, exports }
}

export function isPublished(node: ts.Node): boolean {
  return /\/packages\/\w+\/dist\//.test(node.getSourceFile().fileName)
}
