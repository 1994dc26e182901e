import { availableParallelism } from 'node:os'
import type { ViteUserConfig } from 'vitest/config'
import { workspaceAlias } from './scripts/lib/sources.mjs'
import { sqlitePool } from './scripts/lib/sqlite-node.mjs'
import { filesWithoutIsolation } from './scripts/lib/test-files.mjs'

export default async function config(): Promise<ViteUserConfig> {
  const resolve = { alias: workspaceAlias }
  const common = {
    pool: await sqlitePool(),
    setupFiles: ['tests/kit/random-cases.ts'],
    // For tests that hang, not for slow machines.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  }
  const shared = filesWithoutIsolation()
  const deep = '**/*.deep.test.ts'
  const generated = '**/{node_modules,dist}/**'
  return {
    test: {
      // Many tests wait for servers and sockets: one more worker than cores keeps the cores busy.
      maxWorkers: availableParallelism() + 1,
      projects: [
        {
          resolve,
          test: { ...common, name: 'isolated', include: ['**/*.test.ts'], exclude: [generated, deep, ...shared] },
        },
        // Vitest reuses a worker only if it has the name of its pool, which the workers of `sqlitePool` do not.
        { resolve, test: { ...common, name: 'shared', include: shared, isolate: false, pool: 'forks' } },
        { resolve, test: { ...common, name: 'deep', include: [deep], exclude: [generated] } },
      ],
    },
  }
}
