/**
 * Emits a package's declarations with a single TypeScript program, so that tsup only has to bundle them. Otherwise,
 * tsup creates a program for each folder with an entry point, and each one parses the sources and Node.js types again.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, relative, resolve } from 'node:path'

/**
 * `import` would first search the compiler's 9 MB for the names of its exports, which takes most of a second.
 *
 * @type {typeof import('typescript')}
 */
const ts = createRequire(import.meta.url)('typescript')

/**
 * Gives tsup declarations instead of sources as the entries of `dts`. The current folder is that of the package.
 *
 * @param {import('tsup').Options} options whose entries are an object
 * @returns {import('tsup').Options}
 * @throws Error if a declaration cannot be written
 */
export function withDeclarations(options) {
  const dts = typeof options.dts === 'object' ? options.dts : {}
  const entries = Object.entries(dts.entry ?? options.entry ?? {})
  const sources = entries.map(([, source]) => resolve(source))
  // In an installation from git, pnpm moves the temporary folder into node_modules, and tsup bundles no file from there.
  const folder = mkdtempSync(resolve('.declarations-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))

  // tsup compiles nothing if all entries end in `.d.ts`. The other files keep `.ts`, or their chunks would be named `cache.d-HASH`.
  /** @type {(source: string) => string} */
  const pathOf = (source) =>
    join(folder, relative('.', source).replace(/\.ts$/, sources.includes(source) ? '.d.ts' : '.ts'))
  for (const [source, text] of declarationsOf(sources)) {
    mkdirSync(dirname(pathOf(source)), { recursive: true })
    writeFileSync(pathOf(source), text)
  }
  const entry = Object.fromEntries(entries.map(([name, source]) => [name, pathOf(resolve(source))]))
  return { ...options, dts: { ...dts, entry } }
}

/**
 * @param {readonly string[]} sources absolute paths
 * @returns {Map<string, string>} source → declarations, for these sources and for all that their declarations import
 */
function declarationsOf(sources) {
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile)
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, resolve('.'))
  // `npm test` checks the types. An installation from git lacks the packages' own development dependencies.
  const program = ts.createProgram(sources, { ...options, noCheck: true, emitDeclarationOnly: true })
  const declarations = new Map()
  const found = new Set(sources)
  for (const source of found) {
    const text = emit(program, source)
    declarations.set(source, text)
    for (const { fileName } of ts.preProcessFile(text).importedFiles) {
      if (fileName.startsWith('.')) found.add(resolve(dirname(source), fileName.replace(/\.js$/, '.ts')))
    }
  }
  return declarations
}

/**
 * @param {import('typescript').Program} program
 * @param {string} source
 * @returns {string} its declarations
 */
function emit(program, source) {
  const file = program.getSourceFile(source)
  if (file === undefined) throw new Error(`${source} is imported, but does not exist`)
  let declarations = ''
  const { diagnostics } = program.emit(file, (_, text) => {
    declarations = text
  })
  const errors = [...program.getSyntacticDiagnostics(file), ...diagnostics]
  if (errors.length > 0) throw new Error(ts.formatDiagnostics(errors, ts.createCompilerHost({})))
  return declarations
}
