/**
 * A *mark* identifies a class, instance, or function in a result's signature. Marks stay out of keys, so a write reaches
 * the results of every class and build.
 */
import { sourceOf } from '../keys/function-source.js'
import { Build, hasMinifiedName, shortDigest } from './builds.js'

let idOfProcess: string | undefined
let uniqueMarks = 0

/**
 * Returns a mark that nothing else has, even in another process that shares the cache or restores its dump. Call it
 * only during a call, because Cloudflare Workers don't allow random numbers at module scope.
 */
function uniqueMark(): string {
  idOfProcess ??= shortDigest(`${Math.random()} ${Math.random()} ${Date.now()}`)
  return `@${idOfProcess}.${++uniqueMarks};`
}

const objectMarks = new WeakMap<object, string>()

/** Returns the mark of an instance or a function, which no other object has. */
export function markOfObject(object: object): string {
  return objectMarks.getOrInsertComputed(object, () => uniqueMark())
}

/** Returns the marks in a fingerprint that could be from `markOfObject`. */
export function objectMarksIn(fingerprint: string): readonly string[] {
  return fingerprint.match(/@[\da-f]+\.\d+;/g) ?? []
}

/**
 * The marks of the classes that one function has seen. It's per function, so that calls to other functions can't make
 * the marks differ between processes. Create it when the function is wrapped, because `Build` reads the stack.
 */
export class ClassMarks {
  readonly #build = new Build()
  readonly #marks = new WeakMap<object, string>()
  readonly #taken = new Set<string>()
  readonly #portableMarks = new WeakMap<object, string>()

  /** Returns a class's mark. Other processes give it the same one, unless its name is missing, taken, or unreliable. */
  of(type: object): string {
    return this.#marks.get(type) ?? this.#assign(type, this.#derive(type))
  }

  /** Returns the mark of an argument's class. */
  ofArgument(instance: object): string {
    const type: object = Object.getPrototypeOf(instance).constructor
    const known = this.#marks.get(type)
    if (known !== undefined) return known
    // Day.js is published minified, so its class has a short name, and is outside the application's build.
    return '$isDayjsObject' in instance ? this.#assign(type, `@${shortDigest(sourceOf(type))};`) : this.of(type)
  }

  /** Returns the mark that a class gets in a process that hasn't seen another with its name. Call `of` first. */
  portableMarkOf(type: object): string | undefined {
    return this.#portableMarks.get(type)
  }

  #derive(type: object): string | undefined {
    const name = classNameOf(type)
    if (name === '') return undefined
    if (!hasMinifiedName(type)) return `@${JSON.stringify(name)}`
    const digest = this.#build.digestOf(type)
    // A bundler turns empty subclasses into the same text, `class extends t{}`, so only their names differ.
    return digest && `@${name}.${digest};`
  }

  #assign(type: object, portable: string | undefined): string {
    const mark = portable === undefined || this.#taken.has(portable) ? uniqueMark() : portable
    if (portable !== undefined) {
      this.#taken.add(portable)
      this.#portableMarks.set(type, portable)
    }
    this.#marks.set(type, mark)
    return mark
  }
}

/** Returns the name of a class or function, or `''` if it has none, or a static member shadows it. */
export function classNameOf(named: object): string {
  const { name } = named as { readonly name?: unknown }
  return typeof name === 'string' ? name : ''
}
