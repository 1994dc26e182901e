import { defineConfig } from 'tsup'
import { SHARED_MODULES } from '../../scripts/lib/shared-modules.mjs'

export default defineConfig({
  ...SHARED_MODULES,
  // The errors of clusters get a file of their own, which bundles of a local cache leave out.
  entry: ['src/index.ts', 'src/cache-errors.ts', 'src/cluster-errors.ts'],
  format: ['esm', 'cjs'],
  target: 'node26',
  dts: { compilerOptions: { noCheck: true } },
  clean: true,
})
