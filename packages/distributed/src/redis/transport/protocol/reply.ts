/** Types and helpers for Redis commands and replies. */

/**
 * An error reply: the text after `-`, such as `ERR unknown command 'FOO'`. The error is a value rather than an
 * exception, so that the other replies of a batch can still be used.
 */
export class ReplyError {
  constructor(readonly message: string) {}
}

/** One reply. Simple strings are `string`s, bulk strings are bytes, maps are arrays of keys and values. */
export type Reply = null | number | string | Uint8Array | ReplyError | Reply[]

/** A command name followed by its arguments. Strings are sent as UTF-8. */
export type Command = readonly (string | Uint8Array)[]

/** Returns a simple string or a bulk string as text. */
export function textOf(reply: Reply | undefined): string {
  if (!(reply instanceof Uint8Array)) return String(reply)
  return Buffer.from(reply.buffer, reply.byteOffset, reply.length).toString()
}

/**
 * Returns the byte strings of an array reply.
 *
 * @throws TypeError if the reply has any other shape, which can happen if it was corrupted in transit
 */
export function stringsOf(reply: Reply | undefined, count?: number): (Uint8Array | null)[] {
  const isString = (each: Reply) => each === null || each instanceof Uint8Array
  if (Array.isArray(reply) && reply.length === (count ?? reply.length) && reply.every(isString)) {
    return reply as (Uint8Array | null)[]
  }
  throw new TypeError('a node sent an unexpected reply')
}

/** Returns the names and values of a map reply as text. The result is empty if the reply is not an array. */
export function fieldsOf(reply: Reply | undefined): Map<string, string> {
  const fields = new Map<string, string>()
  if (Array.isArray(reply))
    for (let i = 0; i + 1 < reply.length; i += 2) fields.set(textOf(reply[i]), textOf(reply[i + 1]))
  return fields
}

/** Returns a field of the reply to INFO, or `undefined` if there's none with that name. */
export function infoFieldOf(info: string, name: string): string | undefined {
  return new RegExp(`^${name}:(\\w+)`, 'm').exec(info)?.[1]
}
