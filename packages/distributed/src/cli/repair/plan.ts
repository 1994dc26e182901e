/**
 * Works out the `nodes` and `replicationFactor` that `mtaio repair` asks for. Servers must keep the IDs that the
 * application gave them, because IDs place the keys, and say which server needs a resync.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { StoredList } from '../../redis/format/server-list.js'
import { readListCopy, readPastUse } from '../../redis/per-server/documents/server-list.js'
import type { Server } from '../../redis/per-server/server.js'
import { type NodeAddress, parseNode, parseNodes } from '../../redis/transport/addresses/node-address.js'
import { type Connection, isAddress } from '../connection.js'
import { OpenRedis } from '../store/redis.js'
import { NoMatchError, quote } from '../terminal.js'

export interface RepairArguments {
  /** The values of `--id`. */
  readonly ids: readonly string[]
  /** The values of `--remove`. */
  readonly removals: readonly string[]
  readonly replicationFactor: number | undefined
}

export interface RepairPlan {
  /** The servers in `--url`, under the application's IDs. */
  readonly nodes: readonly NodeAddress[]
  readonly removedIds: readonly string[]
  readonly replicationFactor: number
}

/** What the servers know about the cache. */
interface Survey {
  readonly stored: StoredList | undefined
  /** The IDs of the servers that the cache uses, if they're known. */
  readonly usedIds: readonly string[]
  /** The IDs that clients have stored on the servers, by address. */
  readonly storedIds: ReadonlyMap<string, string>
}

/** @throws CacheConfigError if the arguments don't fit the cache. Nothing has been changed then. */
export async function planRepair(connection: Connection, given: RepairArguments): Promise<RepairPlan> {
  const addresses = parseNodes(connection.options.nodes, connection.options)
  const givenIds = new Map(given.ids.map((text) => parseId(text, addresses)))
  const { stored, usedIds, storedIds } = await survey(connection)
  const knownIdOf = (address: string): string | undefined =>
    givenIds.get(address) ?? (usedIds.includes(address) ? address : storedIds.get(address))
  const nodes = addresses.map((node) => ({ ...node, id: knownIdOf(node.id) ?? node.id }))
  const ids = nodes.map(({ id }) => id)
  const unidentified = addresses.find(({ id }) => knownIdOf(id) === undefined)?.id
  // The ID of a cache's only server doesn't place any keys.
  if (ids.length > 1 || usedIds.length > 1) checkIds(ids, usedIds, unidentified)
  const removedIds = given.removals.map((text) => {
    const id = ids.includes(text) ? text : ids[indexOf(text, addresses)]
    if (id !== undefined) return id
    throw new CacheConfigError(`--remove must name a server in --url (${ids.join(', ')}), not ${quote(text)}`)
  })
  const replicationFactor = given.replicationFactor ?? defaultFactor(stored, ids)
  return { nodes, removedIds: [...new Set(removedIds)], replicationFactor }
}

function parseId(text: string, addresses: readonly NodeAddress[]): [address: string, id: string] {
  const [, id, address = ''] = /^([^=]+)=(.+)$/.exec(text) ?? []
  const node = addresses[indexOf(address, addresses)]
  if (id !== undefined && node !== undefined) return [node.id, id]
  throw new CacheConfigError(`--id must be ID=HOST:PORT, with an address from --url, not ${quote(text)}`)
}

/** Returns the position of a `host:port` or URL in `--url`, or -1. */
function indexOf(text: string, addresses: readonly NodeAddress[]): number {
  const address = text.includes('://') ? parseNode(text).id : text
  return addresses.findIndex(({ id }) => id === address)
}

async function survey(connection: Connection): Promise<Survey> {
  const store = new OpenRedis(connection, 'read')
  const { serverSet } = store
  const read = async (server: Server) => {
    const [copy, pastUse] = await Promise.all([readListCopy(server), readPastUse(server)])
    return { address: server.id, id: copy instanceof Error ? undefined : copy?.self, pastUse }
  }
  try {
    await serverSet.readiness.wait(serverSet.call())
    const usedIds = (await store.nodesOfApplication()) ?? []
    const answers = await serverSet.timers.keptAlive(() => Promise.all(serverSet.wanted.map(read)))
    // With a mistyped namespace, a success would tell the operator to stop a server that the real cache still needs.
    if (usedIds.length === 0 && answers.every(({ pastUse }) => pastUse.kind === 'unused'))
      throw new NoMatchError(`no server has data for the cache ${quote(serverSet.deps.root)}: is --namespace right?`)
    const storedIds = new Map(answers.flatMap(({ address, id }) => (id === undefined ? [] : [[address, id] as const])))
    return { stored: serverSet.lists.stored, usedIds, storedIds }
  } finally {
    await store.close()
  }
}

/** @param unidentified - The address of a server whose ID isn't known, because it's down or empty. */
function checkIds(ids: readonly string[], usedIds: readonly string[], unidentified: string | undefined): void {
  const missing = usedIds.find((id) => !ids.includes(id))
  if (missing !== undefined) {
    const alias =
      unidentified === undefined ? '' : `; if that server is ${unidentified}, add --id ${missing}=${unidentified}`
    const text = `this cache uses ${missing}, so --url must list it, even if it is down or you pass it to --remove${alias}`
    throw new CacheConfigError(text, { code: 'OTHER_NODES' })
  }
  if (unidentified !== undefined && usedIds.length > 0 && !usedIds.some(isAddress))
    throw new CacheConfigError(`the application's ID for ${unidentified} is not known: add --id ID=${unidentified}`)
  const twice = ids.find((id, index) => ids.indexOf(id) < index)
  if (twice !== undefined)
    throw new CacheConfigError(`two servers in --url have the ID ${twice}: leave one out, or rename it with --id`)
}

/** Returns the factor that's in effect. A cache that grows from one server gets the library's default. */
function defaultFactor(stored: StoredList | undefined, ids: readonly string[]): number {
  const { list, wish } = stored ?? {}
  const factor = list !== undefined && list.ids.length > 1 ? list.replicationFactor : Math.min(2, ids.length)
  // That factor may come from a deploy or from a stray script, and only the operator knows which.
  if (wish?.ids.join() !== ids.toSorted().join() || wish.replicationFactor === factor) return factor
  throw new CacheConfigError(
    `a process was given a replicationFactor of ${wish.replicationFactor} instead of ${factor}: pass the right one as --replication-factor`,
  )
}
