/**
 * Compiles the decorator examples as users do, with TypeScript against the built packages, using both standard and
 * legacy decorators. Needs `npm run build`.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { describe, expect, it } from 'vitest'
import { keeps, promisesOf } from './promises.js'

const folder = fileURLToPath(new URL('../../../examples/snippets', import.meta.url))

function compilerOptions(directory: string): ts.CompilerOptions {
  const { config } = ts.readConfigFile(join(directory, 'tsconfig.json'), ts.sys.readFile)
  return ts.parseJsonConfigFileContent(config, ts.sys, directory).options
}

function complaintsOf(program: ts.Program): string[] {
  const diagnostics = [...ts.getPreEmitDiagnostics(program), ...program.emit().diagnostics]
  return diagnostics.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))
}

/** Compiles one file by the tsconfig.json of its folder. */
function compile(directory: string, file: string): { complaints: string[]; path: string; options: ts.CompilerOptions } {
  const options = compilerOptions(directory)
  const complaints = complaintsOf(ts.createProgram([join(directory, file)], options))
  return { complaints, path: join(options.outDir!, file.replace('.ts', '.js')), options }
}

describe.each([
  ['standard decorators', folder, 'decorators.ts', false],
  ['experimentalDecorators', join(folder, 'legacy-decorators'), 'users.ts', true],
])('the decorator example compiled with %s', (_convention, directory, file, legacy) => {
  it('prints the output shown in its comments', () => {
    const { complaints, path, options } = compile(directory, file)
    expect(options.experimentalDecorators === true).toBe(legacy)
    expect(complaints).toEqual([])
    const lines = execFileSync(process.execPath, [path], { encoding: 'utf8', timeout: 20_000 }).trimEnd().split('\n')
    const promises = promisesOf(readFileSync(join(directory, file), 'utf8'))
    expect(promises.length).toBeGreaterThan(0)
    if (!keeps(lines, promises)) expect(lines).toEqual(promises)
  })
})

it('a library that exports caches and namespaces compiles with `declaration: true`', () => {
  const file = fileURLToPath(new URL('library.ts', import.meta.url))
  const options = {
    ...compilerOptions(folder),
    declaration: true,
    rootDir: join(folder, '../..'),
    outDir: join(folder, 'dist/library'),
  }
  expect(complaintsOf(ts.createProgram([file], options))).toEqual([])
})
