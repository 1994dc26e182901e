import { defineConfig, type Options } from 'tsup'

/** Files that import sources from outside of this folder. */
const BUNDLED = ['test-support', 'measure/random', 'faults/history']
const COMMON: Options = { format: 'esm', target: 'node26', outDir: 'dist', silent: true }

/**
 * Node.js doesn't resolve the sources' `.js` imports to TypeScript files, so each file is compiled to JavaScript in
 * `dist/`. Packages aren't bundled, so that each library is measured as it's installed in `node_modules`.
 */
export default defineConfig([
  {
    ...COMMON,
    entry: ['*/**/*.ts', '!**/node_modules/**', '!**/*.test.ts', ...BUNDLED.map((name) => `!${name}.ts`)],
    bundle: false,
  },
  {
    ...COMMON,
    entry: Object.fromEntries(BUNDLED.map((name) => [name, `${name}.ts`])),
    external: ['vitest', 'esbuild'],
    splitting: false,
  },
])
