/**
 * Estimates a value's memory by visiting everything that it refers to, and counting each object once. Only very large
 * collections are sampled, because a sample can miss one large item, or multiply one that's shared.
 */
import { layoutOf, type Measurement } from './heap-layout.js'
import { sizeOfLeaf } from './leaf-size.js'
import type { Shapes } from './shapes.js'
import { isGlobalObject, isProgramWide } from './shared-state.js'

/** The most children to measure in one object. Both are primes, so that a sample rarely lines up with a pattern. */
const LARGE_SAMPLE = 10_007
const SMALL_SAMPLE = 31
/** A value counts as a huge tree after this many children in a row, none of which had been found before. */
const HUGE_TREE = 200_000
/** The most objects to measure in one value. It ends the walk even if a `Proxy` invents children forever. */
const MOST_OBJECTS = 1_000_000
/** The bytes assumed for an object that can't be inspected, such as a revoked `Proxy`. */
const UNKNOWN_OBJECT = 64

/** Returns the estimated size in bytes of the value for a cache key. Never throws. */
export function sizeOfValue(key: string, value: unknown, shapes: Shapes): number {
  if (!isObject(value)) return sizeOfLeaf(value)
  // A class's internals usually hold its data, as in a DOM node. But in a value that leads to a connection, such as an
  // ORM's entity, they also lead to the whole ORM, so start over without them.
  return (
    new Walk(key, shapes, { skipsInternals: false }).measure(value) ??
    new Walk(key, shapes, { skipsInternals: true }).measure(value)!
  )
}

class Walk implements Measurement {
  readonly skipsInternals: boolean
  readonly countedText = new Set<string>()
  readonly #countedShapes = new Set<string>()
  /** The latest shape that starts with each name. */
  readonly #latestShapes = new Map<string | undefined, readonly string[]>()
  /** The objects found so far, and how many each one stands for: 1, unless a sample skipped others like it. */
  readonly #found = new Map<object, number>()
  /** The number of children read since the walk last reached an object for the second time. */
  #treeLength = 0

  constructor(
    private readonly key: string,
    private readonly shapes: Shapes,
    { skipsInternals }: { skipsInternals: boolean },
  ) {
    this.skipsInternals = skipsInternals
  }

  paysFor(names: readonly string[], bytes: number): boolean {
    // The rows of a list repeat their shapes, and comparing names is much faster than joining them.
    const latest = this.#latestShapes.get(names[0])
    if (latest?.length === names.length && latest.every((name, at) => name === names[at])) return false
    this.#latestShapes.set(names[0], names)
    const shape = names.join()
    if (this.#countedShapes.has(shape)) return false
    this.#countedShapes.add(shape)
    return this.shapes.isPaidBy(this.key, shape, bytes)
  }

  /** Returns the size, or `undefined` if the walk includes internals and finds a program-wide object. */
  measure(root: object): number | undefined {
    let total = 0
    this.#found.set(root, 1)
    // The loop also visits the objects that are added while it runs, so a deep value can't overflow the stack.
    for (const [node, standsFor] of this.#found) {
      try {
        if (node !== root && isGlobalObject(node)) continue
        if (node === root || !isProgramWide(node)) total += standsFor * this.#visit(node, standsFor)
        else if (!this.skipsInternals) return undefined
      } catch {
        total += UNKNOWN_OBJECT
      }
    }
    return total
  }

  /** Returns the size of an object and its primitives, and queues the objects that it holds. */
  #visit(node: object, standsFor: number): number {
    // Small samples keep a huge table or matrix quick to measure, but only suit a tree. In a graph, such as a DOM, the
    // sampled children lead to the skipped ones, which would then count many times.
    const mostChildren = this.#treeLength < HUGE_TREE ? LARGE_SAMPLE : SMALL_SAMPLE
    const { size, childCount, childAt } = layoutOf(node, mostChildren, this)
    // The step is 1 unless there are too many children. Each one that's read then stands for `step` of them.
    const step = Math.max(1, childCount / mostChildren)
    // Vary the start, so that the rows of a table don't all skip the same columns.
    const start = this.#treeLength % step
    let leaves = 0
    for (let position = start; position < childCount; position += step) {
      const child = childAt(Math.floor(position))
      this.#treeLength++
      if (!isObject(child)) leaves += sizeOfLeaf(child)
      else if (this.#found.has(child)) this.#treeLength = 0
      else if (this.#found.size < MOST_OBJECTS) this.#found.set(child, standsFor * step)
    }
    return size + leaves * step
  }
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
