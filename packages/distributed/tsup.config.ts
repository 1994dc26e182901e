import { copyFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { defineConfig } from 'tsup'
import { withDeclarations } from '../../scripts/lib/declarations.mjs'
import { sharedChunk } from '../../scripts/lib/shared-chunk.mjs'
import { SHARED_MODULES } from '../../scripts/lib/shared-modules.mjs'

const { resolve } = createRequire(import.meta.url)

/** The entries other than the command, which is only run, and so needs neither declarations nor a CommonJS build. */
const LIBRARY = {
  index: 'src/index.ts',
  node: 'src/embedded/index.ts',
  sqlite: 'src/sqlite/index.ts',
  testing: 'src/testing/index.ts',
  edge: 'src/edge.ts',
}

export default defineConfig([
  withDeclarations({
    ...SHARED_MODULES,
    entry: { ...LIBRARY, cli: 'src/cli/index.ts' },
    // The entries that are left out load nothing of Redis.
    esbuildPlugins: [sharedChunk(['src/index.ts'], ['node', 'sqlite', 'edge'])],
    format: ['esm', 'cjs'],
    target: 'node26',
    dts: { entry: LIBRARY },
    clean: ['**/*', '!dashboard/**'],
    esbuildOptions: (options, { format }) => {
      if (format === 'cjs') options.entryPoints = LIBRARY
      // The command bundles papaparse. Its main file calls `require`, and the shim for that would end up in a chunk that every
      // entry imports, where the bundlers of applications warn of it.
      options.alias = { papaparse: 'papaparse/papaparse.min.js' }
    },
    onSuccess: async () => copyFile(resolve('papaparse/LICENSE'), 'dist/papaparse.LICENSE'),
  }),
  {
    // The dashboard's page: three files, which need nothing from anywhere else.
    entry: { page: 'page/page.ts' },
    outDir: 'dist/dashboard',
    format: 'iife',
    platform: 'browser',
    target: 'es2022',
    tsconfig: 'page/tsconfig.json',
    clean: true,
    minify: true,
    dts: false,
    noExternal: [/.*/],
    outExtension: () => ({ js: '.js' }),
    onSuccess: async () => copyFile('page/index.html', 'dist/dashboard/index.html'),
  },
])
