/** The contenders by name. Each is imported only by the process that runs it. */
import type { Backends, Contender } from './contender.js'

interface Entry {
  readonly title: string
  /** Whether its database needs the triggers of `postgresSetup`. */
  readonly followsPostgres: boolean
  open(backends: Backends): Promise<Contender>
}

export const CONTENDERS = {
  mtaio: {
    title: 'mtaio',
    followsPostgres: true,
    open: async (backends) => (await import('./mtaio.js')).mtaio(backends, 'own connection'),
  },
  'mtaio-shared-pool': {
    title: 'mtaio, polls in the pool',
    followsPostgres: true,
    open: async (backends) => (await import('./mtaio.js')).mtaio(backends, 'shared pool'),
  },
  ioredis: {
    title: 'ioredis cache-aside',
    followsPostgres: false,
    open: async (backends) => (await import('./ioredis.js')).handWritten(backends),
  },
  bentocache: {
    title: 'BentoCache',
    followsPostgres: false,
    open: async (backends) => (await import('./bentocache.js')).bentoCache(backends),
  },
} satisfies Record<string, Entry>

export type ContenderName = keyof typeof CONTENDERS
