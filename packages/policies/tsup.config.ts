import { defineConfig } from 'tsup'
import { SHARED_MODULES } from '../../scripts/lib/shared-modules.mjs'

export default defineConfig({
  ...SHARED_MODULES,
  entry: {
    index: 'src/index.ts',
    advice: 'src/advice/index.ts',
    simulator: 'src/simulator/index.ts',
    testing: 'src/testing/index.ts',
  },
  format: ['esm', 'cjs'],
  target: 'node20',
  dts: { compilerOptions: { noCheck: true } },
  clean: true,
})
