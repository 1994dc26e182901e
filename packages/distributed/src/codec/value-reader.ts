/**
 * Decodes the output of value-writer.ts. MessagePack maps represent class instances and the types in special-values.ts.
 */
import { BY_ENCODE, BY_PROPERTIES, type ClassRegistry } from './classes.js'
import { MsgpackReader } from './msgpack/msgpack-reader.js'
import { restoreSpecial } from './special-values.js'

export class ValueReader extends MsgpackReader {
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
    const isInstance = kind === BY_PROPERTIES || kind === BY_ENCODE
    return isInstance ? this.classes.restore(kind, content) : restoreSpecial(kind, content)
  }
}
