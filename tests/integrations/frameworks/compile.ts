/** Compiles an application as users do, with `experimentalDecorators`: by tsc, esbuild and swc. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { transformSync } from 'esbuild'
import ts from 'typescript'

const folder = fileURLToPath(new URL('.', import.meta.url))
const require = createRequire(import.meta.url)

export const compilers = ['tsc', 'esbuild', 'swc'] as const

/**
 * @param file - a path in this folder
 * @returns the path of the CommonJS module
 * @throws with the complaints of the type checker, if `compiler` is tsc
 */
export function compile(file: string, compiler: (typeof compilers)[number]): string {
  if (!existsSync(join(folder, 'node_modules'))) {
    throw new Error('the frameworks are not installed: run `npm run test:deep -- tests/integrations/frameworks`')
  }
  const source = join(folder, file)
  const output = join(folder, 'dist', compiler, dirname(file))
  mkdirSync(output, { recursive: true })
  const path = join(output, `${basename(file, '.ts')}.js`)
  writeFileSync(path, compilations[compiler](source))
  return path
}

const compilations = {
  tsc(source: string): string {
    const program = ts.createProgram([source], {
      strict: true,
      target: ts.ScriptTarget.ES2022,
      lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
      // NestJS has only ES modules, which `node16` does not let CommonJS import.
      module: ts.ModuleKind.NodeNext,
      moduleResolution: ts.ModuleResolutionKind.NodeNext,
      types: ['node'],
      skipLibCheck: true,
      experimentalDecorators: true,
      emitDecoratorMetadata: true,
    })
    const complaints = ts.getPreEmitDiagnostics(program)
    if (complaints.length > 0) {
      throw new Error(
        ts.formatDiagnostics(complaints, {
          getCanonicalFileName: (name) => name,
          getCurrentDirectory: () => folder,
          getNewLine: () => '\n',
        }),
      )
    }
    let text = ''
    program.emit(program.getSourceFile(source), (_path, emitted) => {
      text = emitted
    })
    return text
  },

  esbuild(source: string): string {
    return transformSync(ts.sys.readFile(source)!, {
      loader: 'ts',
      format: 'cjs',
      target: 'es2022',
      tsconfigRaw: { compilerOptions: { experimentalDecorators: true } },
    }).code
  },

  swc(source: string): string {
    const { transformFileSync } = require('@swc/core')
    return transformFileSync(source, {
      swcrc: false,
      module: { type: 'commonjs' },
      jsc: {
        target: 'es2022',
        parser: { syntax: 'typescript', decorators: true },
        transform: { legacyDecorator: true, decoratorMetadata: true },
      },
    }).code
  },
}
