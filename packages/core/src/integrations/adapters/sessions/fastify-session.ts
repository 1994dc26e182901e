/** Connects the data that the store loads to the session object that `@fastify/session` builds from it. */

/** The properties that `@fastify/session` adds to its session objects. */
export interface FastifySession {
  sessionId?: string
  isModified?: () => boolean
  /** In 11.2 and later, `regenerate()` keeps a session's key and changes its generation. */
  __fastifySessionMetadata?: { generation?: string }
}

/**
 * Calls `onCreate` with the session that Fastify builds from `data`, before the application sees it.
 *
 * Fastify has no `createSession`. Its constructor copies the data's properties, including inherited ones, and then
 * serializes the copy to detect changes later. That calls this `toJSON`, which removes itself, so the application finds
 * nothing of ours to copy or return.
 */
export function onFastifySession(data: object, onCreate: (session: object) => void): void {
  function toJSON(this: FastifySession): object {
    if (typeof this.isModified === 'function') {
      Reflect.deleteProperty(this, 'toJSON')
      onCreate(this)
    }
    return this
  }
  Object.setPrototypeOf(data, { toJSON })
}

/** Returns the request that a session belongs to, or `undefined` if this version of the plugin keeps it elsewhere. */
export function requestOf(session: object): { session?: FastifySession | null } | undefined {
  const key = Object.getOwnPropertySymbols(session).find(({ description }) => description === 'request')
  return key && Reflect.get(session, key)
}
