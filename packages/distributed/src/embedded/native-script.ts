import type { NodeEngine } from './engine.js'
import type { RequestReader } from './protocol.js'

/**
 * A TypeScript port of a Lua script, which writes its own reply. The script's keys start at index 3 of the request,
 * followed by its arguments.
 */
export type NativeScript = (request: RequestReader, keys: number, node: NodeEngine) => void
