import { defineConfig } from 'tsup'

export default defineConfig({
  entry: { index: 'src/index.ts' },
  format: ['esm', 'cjs'],
  target: 'node26',
  dts: { compilerOptions: { noCheck: true } },
  clean: true,
  treeshake: true,
})
