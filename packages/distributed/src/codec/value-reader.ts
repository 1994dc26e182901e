/**
 * Decodes the output of value-writer.ts. MessagePack maps represent class instances and the types in special-values.ts.
 */
import { BY_ENCODE, BY_PROPERTIES, type ClassRegistry } from './classes.js'
import { MsgpackReader } from './msgpack/msgpack-reader.js'
import { FIRST, restoreSpecial, SAME } from './special-values.js'

export class ValueReader extends MsgpackReader {
  /** The objects that `SAME` can refer to. Each is added once it's complete, so there can't be a cycle. */
  private firsts: unknown[] | undefined

  constructor(
    payload: Uint8Array,
    private readonly classes: ClassRegistry,
  ) {
    super(payload)
  }

  protected map(entries: number, level: number): unknown {
    const kind = entries === 1 ? this.value(level) : undefined
    if (typeof kind !== 'string') throw new Error('it has an unknown kind of value')
    const content = this.value(level)
    if (kind === FIRST) return this.remember(content)
    if (kind === SAME) return this.recall(content)
    const isInstance = kind === BY_PROPERTIES || kind === BY_ENCODE
    return isInstance ? this.classes.restore(kind, content) : restoreSpecial(kind, content)
  }

  private remember(object: unknown): unknown {
    this.firsts ??= []
    this.firsts.push(object)
    return object
  }

  private recall(index: unknown): unknown {
    const object = typeof index === 'number' ? this.firsts?.[index] : undefined
    if (object === undefined) throw new Error('it refers to a missing object')
    return object
  }
}
