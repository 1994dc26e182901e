import { defineConfig, type Options } from 'tsup'
import { sharedChunk } from '../../scripts/lib/shared-chunk.mjs'

const ENTRIES = {
  index: 'src/index.ts',
  engine: 'src/engine.ts',
  testing: 'src/testing/index.ts',
  otel: 'src/telemetry/otel.ts',
  prometheus: 'src/telemetry/prometheus.ts',
  keyv: 'src/adapters/keyv.ts',
  'express-session': 'src/adapters/express-session.ts',
  'rate-limit': 'src/adapters/rate-limit.ts',
  next: 'src/adapters/next.ts',
  unstorage: 'src/adapters/unstorage.ts',
  http: 'src/adapters/http.ts',
  postgres: 'src/postgres/index.ts',
  'compat-node': 'src/local/compat/node.ts',
}

/** A program loads one of each kind, and the shared chunk imports them, so each is a whole file. */
const RUNTIME_ENTRIES = {
  'compat-other': 'src/local/compat/other.ts',
  'runtime-node': 'src/runtime/node.ts',
  'runtime-edge': 'src/runtime/edge.ts',
  'runtime-other': 'src/runtime/other.ts',
}

const COMMON: Options = {
  // The first two are chosen by the runtime's conditions: package.json, `imports`. As CommonJS each entry has its own copy of
  // what it imports, so one that needs the very `TTLCache` of the application imports the package by its name.
  external: ['#compat', '#runtime', '@mtaio/core'],
  // Deno knows its modules by their full names only.
  removeNodeProtocol: false,
  format: ['esm', 'cjs'],
  target: 'node20',
  treeshake: true,
}

export default defineConfig([
  {
    ...COMMON,
    entry: ENTRIES,
    esbuildPlugins: [sharedChunk([ENTRIES.index, ENTRIES.engine], Object.values(ENTRIES))],
    dts: {
      entry: { ...ENTRIES, ...RUNTIME_ENTRIES },
      // For projects without skipLibCheck whose lib is older.
      banner: '/// <reference lib="esnext.disposable" />',
      // `npm test` checks the types. An installation from git lacks the packages' own development dependencies.
      compilerOptions: { noCheck: true },
    },
    clean: Object.keys(RUNTIME_ENTRIES).map((name) => `!${name}.{js,cjs}`),
  },
  { ...COMMON, entry: RUNTIME_ENTRIES, splitting: false },
])
