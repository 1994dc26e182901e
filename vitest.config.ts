import { availableParallelism } from 'node:os'
import type { ViteUserConfig } from 'vitest/config'
import { workspaceAlias } from './scripts/lib/sources.mjs'
import { filesByProject } from './scripts/lib/test-files.mjs'
import { fastNodePool, ownNodePool } from './scripts/lib/test-pools.mjs'

/** Vitest starts the projects in the order of their names, so the long files of `deep` do not run alone at the end. */
const PROJECTS = [
  { name: 'deep', pool: ownNodePool, isolate: true },
  { name: 'deep-isolated', pool: fastNodePool, isolate: true },
  { name: 'deep-shared', pool: fastNodePool, isolate: false },
  { name: 'isolated', pool: ownNodePool, isolate: true },
  { name: 'shared', pool: ownNodePool, isolate: false },
] as const

export default function config(): ViteUserConfig {
  const files = filesByProject()
  const common = {
    setupFiles: ['tests/kit/random-cases.ts'],
    // For tests that hang, not for slow machines.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  }
  return {
    test: {
      // Many tests wait for servers and sockets: one more worker than cores keeps the cores busy.
      maxWorkers: availableParallelism() + 1,
      projects: PROJECTS.map((project) => ({
        resolve: { alias: workspaceAlias },
        test: { ...common, ...project, include: files[project.name] },
      })),
    },
  }
}
