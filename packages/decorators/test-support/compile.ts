/** Runs decorators as their users do: compiled by tsc, esbuild and swc, in both conventions. */
import { createRequire } from 'node:module'
import { transformSync } from 'esbuild'

// An `import` would make Node.js scan the whole compiler for its exports, which takes longer than loading it.
const ts: typeof import('typescript') = createRequire(import.meta.url)('typescript')

type Compile = (source: string, isLegacy: boolean) => string

const compilers: Record<string, Compile> = {
  tsc: (source, isLegacy) =>
    ts.transpileModule(source, {
      compilerOptions: {
        target: ts.ScriptTarget.ES2022,
        module: ts.ModuleKind.CommonJS,
        experimentalDecorators: isLegacy,
        emitDecoratorMetadata: isLegacy,
      },
    }).outputText,
  esbuild: (source, isLegacy) =>
    transformSync(source, {
      loader: 'ts',
      target: 'es2022',
      tsconfigRaw: { compilerOptions: { experimentalDecorators: isLegacy } },
    }).code,
}

try {
  // Only the deep run installs it.
  const swc = createRequire(new URL('../../../tests/integrations/frameworks/', import.meta.url))('@swc/core')
  compilers.swc = (source, isLegacy) =>
    swc.transformSync(source, {
      swcrc: false,
      jsc: {
        target: 'es2022',
        parser: { syntax: 'typescript', decorators: true },
        transform: isLegacy ? { legacyDecorator: true, decoratorMetadata: true } : { decoratorVersion: '2022-03' },
      },
    }).code
} catch (error) {
  if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error
}

/** Each compiler with each convention, for `describe.each`. */
export const conventions = Object.entries(compilers).flatMap(([compiler, compile]) =>
  [false, true].map((isLegacy) => ({
    name: `${isLegacy ? 'experimentalDecorators' : 'standard decorators'}, compiled by ${compiler}`,
    isLegacy,
    /** Runs the body of a function that sees `names`, and returns what it returns. */
    run<R>(body: string, names: Record<string, unknown>): R {
      const code = compile(`function run() {${body}}`, isLegacy)
      return new Function(...Object.keys(names), `${code}; return run()`)(...Object.values(names))
    },
  })),
)
