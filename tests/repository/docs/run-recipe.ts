/** Runs recipes that only need our own packages, with a small database and the test's Redis server. */
import { readFileSync } from 'node:fs'
import * as core from '@mtaio/core'
import * as decorators from '@mtaio/decorators'
import * as distributed from '@mtaio/distributed'
import { vi } from 'vitest'
import { closeAfterTest } from '#kit/servers/redis-server.js'
import { evaluate } from './printed.js'

/** The top-level declarations of a recipe, and its `console`. */
export type Declared = Record<string, any>

const ADDRESS = /'(?:rediss?:\/\/[^']*|(?:localhost|127\.0\.0\.1):\d+)'/g

/**
 * Runs a recipe, and leaves its caches open until the test ends.
 *
 * @param server - Replaces `CACHE_URL` and every printed address.
 */
export async function runRecipe(code: string, names: object = {}, server?: { port: number }): Promise<Declared> {
  const url = server && `redis://127.0.0.1:${server.port}`
  const body = code.replace(/^(?:import .*|await cache\.close\(\))$/gm, '').replace(ADDRESS, 'process.env.CACHE_URL')
  const own = Array.from(body.matchAll(/^(?:const|class|async function) (\w+)/gm), ([, name]) => name)
  const declared = await evaluate<Declared>(`${body}\nreturn { console, ${own} }`, {
    ...core,
    ...decorators,
    ...distributed,
    console: { log: vi.fn(), warn: vi.fn(), error: vi.fn() },
    process: { env: { CACHE_URL: url } },
    ...names,
  })
  for (const value of Object.values(declared)) {
    if (value instanceof core.TTLCache || value instanceof distributed.DistributedCache)
      closeAfterTest(() => value.close())
  }
  return declared
}

/** Returns the first code span in a page's prose that contains `text`. */
export function spanWith(page: string, text: string): string {
  const markdown = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), 'utf8')
  const span = Array.from(markdown.matchAll(/`([^`\n]+)`/g), ([, code]) => code!).find((code) => code.includes(text))
  if (span === undefined) throw new Error(`docs/${page} has no code span with ${text}`)
  return span
}

/** The `db` that the recipes assume. Reads return copies, as they do from a real database. */
export function userDatabase() {
  const rows = new Map([1, 2, 7].map((id) => [id, { id, name: `user ${id}`, team: id }]))
  const copyOf = (id: number) => ({ ...rows.get(id)! })
  return {
    findUser: vi.fn(async (id: number) => copyOf(id)),
    findUsers: vi.fn(async (ids: number[]) => ids.map(copyOf)),
    findMembers: vi.fn(async (team: number) => [...rows.keys()].map(copyOf).filter((row) => row.team === team)),
    async rename(id: number, name: string) {
      rows.get(id)!.name = name
      return copyOf(id)
    },
    async addMember(team: number, id: number) {
      const previous = copyOf(id)
      rows.get(id)!.team = team
      return previous.team
    },
  }
}
