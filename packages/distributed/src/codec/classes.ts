/** The option `classes`: which classes are known, under which names, and how their instances become data and come back. */
import { checkKnownOptions, privateStateOf, quoted, valid } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { copiedClass, messageOf, Refusal, unknownClass } from './refusal.js'

/** A class, also one with a private constructor, or a function whose `prototype` its results have, such as `dayjs`. */
export interface ClassOf<I = any> {
  readonly prototype: I
}

/** A class, with how its instances are stored. `I`: an instance; `D`: what is stored of it. */
export interface ClassCodec<I = any, D = any> {
  class: ClassOf<I>
  /** Returns what is stored: any value that the cache takes, other instances included. @defaultValue the own properties */
  encode?: ((instance: I) => D) | undefined
  /** Returns the instance. @defaultValue an object of the class with the stored properties; the constructor does not run */
  decode?: ((data: D) => I) | undefined
}

/** Classes by the names under which they are stored. The names are property keys, so minifiers keep them. */
export type Classes = Readonly<Record<string, ClassOf | ClassCodec>>

/** The kinds of special value for instances: stored by their properties, or as what `encode` returned. */
export const BY_PROPERTIES = 'instance'
export const BY_ENCODE = 'encoded'

const CONSTRUCTOR: string = 'constructor'
/** Names of one or two characters, as minifiers choose them, each with the space before it. */
const MINIFIED_NAMES = /\s*(?<![\w$])[\w$]{1,2}(?![\w$])/g

export class RegisteredClass {
  readonly class: ClassOf
  readonly kind: typeof BY_PROPERTIES | typeof BY_ENCODE
  readonly #codec: ClassCodec

  /** @throws CacheConfigError if it is no class, or its instances would lose state */
  constructor(
    readonly name: string,
    given: ClassOf | ClassCodec,
  ) {
    const option = `classes.${name}`
    const expected = 'a class, or { class, encode, decode }'
    valid(Object(given) === given, option, expected, given)
    const codec: ClassCodec = typeof given === 'function' ? { class: given } : (given as ClassCodec)
    checkKnownOptions(codec, ['class', 'encode', 'decode'], option)
    valid(
      typeof codec.class === 'function' && Object(codec.class.prototype) === codec.class.prototype,
      option,
      expected,
      given,
    )
    valid(codec.class !== Object && codec.class !== Array, option, 'a class other than Object and Array', name)
    for (const part of ['encode', 'decode'] as const) {
      valid(
        codec[part] === undefined || typeof codec[part] === 'function',
        `${option}.${part}`,
        'a function',
        codec[part],
      )
    }
    if (codec.decode === undefined && hasHiddenState(codec.class)) {
      throw new CacheConfigError(
        `${option} has private fields or extends a built-in class, so its properties do not restore it: ` +
          'register it as { class, encode, decode }',
      )
    }
    this.class = codec.class
    this.kind = codec.encode === undefined ? BY_PROPERTIES : BY_ENCODE
    this.#codec = codec
  }

  /** Returns what is stored of an instance. @throws Refusal if that would lose a part of it, or `encode` throws */
  encode(instance: object): unknown {
    const codec = this.#codec
    if (codec.encode === undefined) return this.#propertiesOf(instance)
    let data: unknown
    try {
      data = codec.encode(instance)
    } catch (cause) {
      throw new Refusal(`an instance of ${this.name}, whose \`encode\` failed: ${messageOf(cause)}`, { cause })
    }
    if (codec.decode !== undefined || isPlainObject(data)) return data
    throw new Refusal(
      `an instance of ${this.name}, whose \`encode\` returned no plain object: give it a \`decode\`, too`,
    )
  }

  /** Returns the instance, which may be `data` itself with another prototype. @throws Error if it cannot be restored */
  decode(kind: string, data: unknown): object {
    const codec = this.#codec
    if (kind !== this.kind || (codec.decode === undefined && !isPlainObject(data))) {
      throw new Error(`another client stored it with another \`encode\` for the class ${quoted(this.name)}`)
    }
    if (codec.decode === undefined) return this.#instanceOf(data as Record<string, unknown>)
    const instance = codec.decode(data)
    if (Object.prototype.isPrototypeOf.call(this.class.prototype, instance)) return instance
    throw new Error(`classes.${this.name}.decode returned ${quoted(instance)}, which is no instance of that class`)
  }

  #propertiesOf(instance: object): object {
    // A `decode` may set hidden properties again, as a constructor does.
    const hidden = this.#codec.decode === undefined ? hiddenPropertyOf(instance) : undefined
    if (hidden !== undefined) {
      throw new Refusal(
        `an instance of ${this.name}, whose hidden property ${String(hidden)} would be lost: make it enumerable`,
      )
    }
    const properties: Record<string, unknown> = { ...instance }
    // Instances of decimal.js and big.js have their class as an own property. It is stored as `undefined`.
    if (Object.hasOwn(properties, CONSTRUCTOR) && properties[CONSTRUCTOR] === this.class)
      properties[CONSTRUCTOR] = undefined
    return properties
  }

  /** Changes the prototype, because assignments would run the setters of the class. */
  #instanceOf(properties: Record<string, unknown>): object {
    if (properties[CONSTRUCTOR] === undefined) properties[CONSTRUCTOR] = this.class
    return Object.setPrototypeOf(properties, this.class.prototype)
  }
}

export class ClassRegistry {
  readonly #byName = new Map<string, RegisteredClass>()
  /** Several classes may share a prototype, as the clones of decimal.js do. */
  readonly #byPrototype = new Map<object, RegisteredClass[]>()

  /** @throws CacheConfigError for an invalid option */
  constructor(classes: Classes = {}) {
    const expected = 'an object such as { User, Money }, whose keys name the classes in stored values'
    valid(isPlainObject(classes), 'classes', expected, classes)
    for (const [name, given] of Object.entries(classes)) {
      const registered = new RegisteredClass(name, given)
      const { prototype } = registered.class
      this.#byName.set(name, registered)
      this.#byPrototype.set(prototype, [...(this.#byPrototype.get(prototype) ?? []), registered])
    }
  }

  get size(): number {
    return this.#byName.size
  }

  /** Returns the class of an instance, by the first of its names. A subclass is not its base class. */
  classOf(instance: object, prototype: object): RegisteredClass | undefined {
    const candidates = this.#byPrototype.get(prototype)
    if (candidates === undefined) return undefined
    const own = Object.hasOwn(instance, 'constructor') ? instance.constructor : undefined
    return typeof own === 'function' ? candidates.find((candidate) => candidate.class === own) : candidates[0]
  }

  /** Returns why an instance without a registered class cannot be stored. */
  refusalOf(instance: object): Refusal {
    const type: unknown = instance.constructor
    const similar =
      typeof type === 'function' && [...this.#byName.values()].find((each) => mayBeCopies(each.class, type))
    return similar ? copiedClass(similar.name) : unknownClass(instance)
  }

  /** Returns the instance that `[name, data]` stands for. @throws Error if this client cannot restore it */
  restore(kind: string, content: unknown): object {
    const [name, data] = content as [string, unknown]
    const registered = this.#byName.get(name)
    if (registered !== undefined) return registered.decode(kind, data)
    throw new Error(
      `it holds an instance of the class ${quoted(name)}, which is not in the option \`classes\` of this client`,
    )
  }
}

/** Whether two classes may come from one declaration. The answer only chooses a message, because it can be wrong. */
function mayBeCopies(one: ClassOf & { name?: string }, other: ClassOf & { name?: string }): boolean {
  if (one.prototype === other.prototype || Object.prototype.isPrototypeOf.call(one.prototype, other.prototype))
    return false
  const [name, otherName] = [one, other].map((type) => String(type.name).replace(MINIFIED_NAMES, ''))
  if (name && otherName) return name === otherName
  // A minifier gives a class and its variables other names in each bundle.
  const [source, otherSource] = [one, other].map((type) =>
    Function.prototype.toString.call(type).replace(MINIFIED_NAMES, ''),
  )
  return source === otherSource
}

/** Whether the class or one above it keeps state outside of properties, as far as its source shows. */
function hasHiddenState({ prototype }: ClassOf): boolean {
  for (let at = prototype; at !== null && Object.getPrototypeOf(at) !== null; at = Object.getPrototypeOf(at)) {
    if (!Object.hasOwn(at, 'constructor') || typeof at.constructor !== 'function') continue
    // Many classes pass `this` to a function and have no private state, so a doubt does not overrule the user who lists one.
    if (privateStateOf(at.constructor) === 'certain') return true
  }
  return false
}

/** Returns an own property that is not enumerable, or is named by a symbol. */
function hiddenPropertyOf(instance: object): string | symbol | undefined {
  const isEnumerable = (key: string): boolean => Object.prototype.propertyIsEnumerable.call(instance, key)
  return Reflect.ownKeys(instance).find((key) => typeof key === 'symbol' || !isEnumerable(key))
}

/** Whether it was made by `{}` or `Object.create(null)`, in this realm or in another one, as under Jest. */
export function isPlainObject(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false
  const prototype = Object.getPrototypeOf(value)
  return prototype === null || Object.getPrototypeOf(prototype) === null
}
