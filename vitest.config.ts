import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import type { ViteUserConfig } from 'vitest/config'
import { sqlitePool } from './scripts/lib/sqlite-node.mjs'
import { filesWithoutIsolation } from './scripts/lib/test-files.mjs'

const source = (path: string) => fileURLToPath(new URL(`./packages/${path}`, import.meta.url))

/** Tests run over the sources: no build is needed to change a line and see what it does. */
export const workspaceAlias = {
  '@mtaio/exceptions': source('exceptions/src/index.ts'),
  '@mtaio/policies/advice': source('policies/src/advice/index.ts'),
  '@mtaio/policies/simulator': source('policies/src/simulator/index.ts'),
  '@mtaio/policies/testing': source('policies/src/testing/index.ts'),
  '@mtaio/policies': source('policies/src/index.ts'),
  '#compat': source('core/src/local/compat/node.ts'),
  '#runtime': source('core/src/runtime/node.ts'),
  '@mtaio/core/engine': source('core/src/engine.ts'),
  '@mtaio/core/testing': source('core/src/testing/index.ts'),
  '@mtaio/core/otel': source('core/src/telemetry/otel.ts'),
  '@mtaio/core/prometheus': source('core/src/telemetry/prometheus.ts'),
  '@mtaio/core/keyv': source('core/src/adapters/keyv.ts'),
  '@mtaio/core/express-session': source('core/src/adapters/express-session.ts'),
  '@mtaio/core/rate-limit': source('core/src/adapters/rate-limit.ts'),
  '@mtaio/core/next': source('core/src/adapters/next.ts'),
  '@mtaio/core/unstorage': source('core/src/adapters/unstorage.ts'),
  '@mtaio/core/http': source('core/src/adapters/http.ts'),
  '@mtaio/core/postgres': source('core/src/postgres/index.ts'),
  '@mtaio/core': source('core/src/index.ts'),
  '@mtaio/distributed/node': source('distributed/src/embedded/index.ts'),
  '@mtaio/distributed/otel': source('distributed/src/deprecated/deprecated-otel.ts'),
  '@mtaio/distributed/prometheus': source('distributed/src/deprecated/deprecated-prometheus.ts'),
  '@mtaio/distributed/sqlite': source('distributed/src/sqlite/index.ts'),
  '@mtaio/distributed/testing': source('distributed/src/testing/index.ts'),
  '@mtaio/distributed': source('distributed/src/index.ts'),
  '@mtaio/decorators': source('decorators/src/index.ts'),
}

/** A function, because tests import this file for its aliases and should not pay for the rest. */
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
