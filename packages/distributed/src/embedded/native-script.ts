import type { NodeEngine } from './engine.js'
import type { RequestReader } from './protocol.js'

/** Does what a Lua script does, and writes its reply. The keys are parts 3 to 2 + `keys` of the request; the arguments follow. */
export type NativeScript = (request: RequestReader, keys: number, node: NodeEngine) => void
