/** Generates Prisma 7 clients for the tests. */
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { requireFramework } from './database.js'

/**
 * Generates the client for a schema, and returns its module.
 *
 * @param name - the output folder. Test files run in parallel, so each needs its own.
 */
export async function generatePrisma(name: string, schema: string): Promise<any> {
  const folder = fileURLToPath(new URL(`../frameworks/dist/${name}`, import.meta.url))
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'schema.prisma'), schema)
  // `prisma generate` doesn't need the schema engine, so a placeholder path keeps it from being downloaded.
  const env = { ...process.env, CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: process.execPath }
  const command = requireFramework.resolve('prisma/build/index.js')
  await promisify(execFile)(process.execPath, [command, 'generate'], { cwd: folder, env })
  return import(join(folder, 'client/client.ts'))
}
