/** Opens both sides of a comparison on an empty backend, so that no row inherits another's entries. */
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Server } from '../measure/server-info.js'
import { startRedisServer } from '../test-support.js'
import type { Client } from './client.js'
import { mtaioInMemory, mtaioInSqlite, mtaioOnRedis } from './mtaio.js'
import { plainMap, plainRedis, plainSqlite } from './plain.js'
import type { Shape } from './values.js'

export const BACKENDS = ['redis', 'near', 'memory', 'sqlite'] as const
export type BackendName = (typeof BACKENDS)[number]

export interface Backend {
  readonly mtaio: Client
  readonly plain: Client
  /** Empty for a backend inside this process. */
  readonly servers: readonly Server[]
}

/** @param resources - receives everything that has to be closed afterward */
export async function openBackend(name: BackendName, shape: Shape, resources: AsyncDisposableStack): Promise<Backend> {
  if (name === 'memory') {
    return { mtaio: resources.use(mtaioInMemory()), plain: plainMap(shape), servers: [] }
  }
  if (name === 'sqlite') {
    const { path } = resources.use(mkdtempDisposableSync(join(tmpdir(), 'mtaio-bench-')))
    return { mtaio: resources.use(mtaioInSqlite(path)), plain: resources.use(plainSqlite(path, shape)), servers: [] }
  }
  const server = resources.adopt(await startRedisServer(), (each) => each.kill())
  const url = `redis://127.0.0.1:${server.port}`
  return {
    mtaio: resources.use(mtaioOnRedis(url, name === 'near')),
    plain: resources.use(await plainRedis(url, shape)),
    servers: [server],
  }
}
