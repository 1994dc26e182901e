/** Compares the exports of released modules with the current ones, in a single TypeScript program. */
import ts from 'typescript'
import { type Demand, TypeComparison } from './type-comparison.js'

export interface Modules {
  /** Path → text, of files that exist only in this program. */
  readonly files: ReadonlyMap<string, string>
  /** Whether a file is part of the release. */
  isReleased(path: string): boolean
  readonly options: ts.CompilerOptions
  readonly demand: Demand
}

/** The programs of all releases have the same libraries and built declarations, which are parsed only once. */
const parsedFiles = new Map<string, ts.SourceFile | undefined>()

export class ModuleComparison {
  readonly #program: ts.Program
  readonly #checker: ts.TypeChecker
  readonly #types: TypeComparison

  constructor({ files, isReleased, options, demand }: Modules) {
    const host = ts.createCompilerHost(options)
    const { readFile, fileExists, getSourceFile } = host
    host.readFile = (path) => files.get(path) ?? readFile(path)
    host.fileExists = (path) => files.has(path) || fileExists(path)
    host.getSourceFile = (path, ...rest) => {
      if (files.has(path)) return getSourceFile(path, ...rest)
      const key = JSON.stringify([path, options])
      if (!parsedFiles.has(key)) parsedFiles.set(key, getSourceFile(path, ...rest))
      return parsedFiles.get(key)
    }
    host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone
    this.#program = ts.createProgram([...files.keys()], options, host)
    this.#checker = this.#program.getTypeChecker()
    this.#types = new TypeComparison(this.#checker, ({ fileName }) => isReleased(fileName), demand)
  }

  /** Returns what a file exports, by name. */
  exportsOf(path: string): Map<string, ts.Symbol> {
    const checker = this.#checker
    const module = checker.getSymbolAtLocation(this.#program.getSourceFile(path)!)!
    return new Map(checker.getExportsOfModule(module).map((symbol) => [symbol.name, symbol]))
  }

  /** Returns a message for each breaking change between two files. */
  breaks(oldPath: string, newPath: string, specifier: string): string[] {
    const nows = this.exportsOf(newPath)
    const olds = [...this.exportsOf(oldPath)]
    const gone = olds.filter(([name]) => !nows.has(name)).map(([name]) => `${specifier} no longer exports ${name}`)
    const kept = olds.filter(([name]) => nows.has(name))
    // Compare exported values first, because they reveal whether each type is used as an input or an output.
    const ofValues = kept.flatMap(([name, old]) => this.#valueBreaks(name, old, nows.get(name)!))
    const ofTypes = kept.flatMap(([name, old]) => this.#typeBreaks(name, old, nows.get(name)!))
    return [...new Set([...gone, ...ofValues, ...ofTypes])]
  }

  #valueBreaks(name: string, oldExport: ts.Symbol, newExport: ts.Symbol): string[] {
    const [old, now] = [oldExport, newExport].map((symbol) => this.#targetOf(symbol))
    if (!(old.flags & ts.SymbolFlags.Value) || isTypeOnly(oldExport)) return []
    if (!(now.flags & ts.SymbolFlags.Value) || isTypeOnly(newExport)) return [`${name} is no longer a value`]
    const [before, after] = [old, now].map((symbol) => this.#checker.getTypeOfSymbol(symbol))
    return this.#types.breaks(before, after, 'out', name)
  }

  #typeBreaks(name: string, oldExport: ts.Symbol, newExport: ts.Symbol): string[] {
    const [old, now] = [oldExport, newExport].map((symbol) => this.#targetOf(symbol))
    if (!(old.flags & ts.SymbolFlags.Type)) return []
    if (!(now.flags & ts.SymbolFlags.Type)) return [`${name} is no longer a type`]
    const [before, after] = [old, now].map((symbol) => this.#checker.getDeclaredTypeOfSymbol(symbol))
    // A type alone doesn't show whether it's an input or an output. That's checked where a function or class uses it.
    return this.#types.breaks(before, after, 'unknown', name)
  }

  #targetOf(symbol: ts.Symbol): ts.Symbol {
    return symbol.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(symbol) : symbol
  }
}

function isTypeOnly({ declarations = [] }: ts.Symbol): boolean {
  return declarations.some(ts.isTypeOnlyImportOrExportDeclaration)
}
