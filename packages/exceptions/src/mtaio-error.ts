/** The base error class, with an `instanceof` check that works even if two copies of this package are loaded. */

/** Options that every mtaio error constructor accepts. */
export interface MTAIOErrorOptions {
  /** Stable, machine-readable reason, such as `'CONFLICT'`. Defaults to the class's own code. */
  code?: string | undefined
  /** The underlying error, exposed as the standard `Error.cause`. */
  cause?: unknown
}

/**
 * The base class of all mtaio errors. Match on `code`, which is stable across releases, rather than on the message,
 * which can change.
 */
export class MTAIOError extends Error {
  /** Stable, machine-readable reason. */
  readonly code: string

  /** Creates an error with an optional `code` and `cause`. */
  constructor(message: string, options: MTAIOErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause })
    this.code = options.code ?? (this as unknown as Brand).defaultCode
  }

  /**
   * Makes `instanceof` work when a process loads both the ESM and CommonJS copies of this package. Built-in error
   * classes recognize their instances by a `Symbol.for` property. Your own subclasses use the normal prototype check.
   */
  static override [Symbol.hasInstance](value: unknown): boolean {
    const { defaultCode, name } = this.prototype as unknown as Brand
    return Object.hasOwn(this.prototype, 'defaultCode')
      ? (value as Record<symbol, unknown> | null | undefined)?.[brandOf(name)] === defaultCode
      : Function.prototype[Symbol.hasInstance].call(this, value)
  }
}

/** The properties that `brandError` adds to each error class's prototype. */
interface Brand {
  readonly name: string
  readonly defaultCode: string
}

const brandOf = (name: string) => Symbol.for(`@mtaio/exceptions/${name}`)

/**
 * Sets an error class's name, its default code, and the symbol that other copies of this package use to recognize it.
 * Call it once per class. The name is passed explicitly because minifiers rename classes.
 */
export function brandError(
  type: abstract new (...args: never[]) => MTAIOError,
  name: string,
  defaultCode: string,
): void {
  Object.assign(type.prototype, { name, defaultCode, [brandOf(name)]: defaultCode })
}

brandError(MTAIOError, 'MTAIOError', 'MTAIO_ERROR')
