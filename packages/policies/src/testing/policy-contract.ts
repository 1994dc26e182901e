/**
 * Checks the rules that every eviction policy must follow. Testing which entry a policy chooses to evict is left to its
 * own tests.
 */
import type { Policy, PolicyFactory } from '../policy.js'
import { seededRandom } from './seeded-random.js'

/** A test case for one rule of the `Policy` interface. `run` throws if the policy violates it. */
export interface PolicyCase {
  readonly name: string
  /** Runs the test case, and throws if the policy violates the contract. */
  run(): void
}

const CAPACITY = 64
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8]
const STEPS = 600

/**
 * Returns deterministic test cases that check an implementation of {@link Policy}. They work with any test runner:
 *
 * `for (const { name, run } of policyContract(factory)) it(name, run)`
 *
 * @param factory - Creates the policy. Each case calls it with a capacity of 64, 128, or 10,000.
 */
export function policyContract(factory: PolicyFactory): readonly PolicyCase[] {
  const fresh = (capacity = CAPACITY) => new CheckedPolicy(factory(capacity), capacity)
  return [
    {
      name: 'an empty policy has no victim and an empty order',
      run() {
        fresh().check('at first')
      },
    },
    {
      name: 'a single entry is the victim, and there is none after it was removed',
      run() {
        for (const evicted of [false, true]) {
          const policy = fresh()
          policy.insert(0)
          policy.check('after one insertion')
          policy.remove(0, evicted)
          policy.check('after its removal')
        }
      },
    },
    {
      name: 'the order has every entry once, and begins with the victim',
      run() {
        everyRun(fresh, () => {})
      },
    },
    {
      name: 'reading the order changes nothing',
      run() {
        const [read, unread] = [fresh(), fresh()]
        const random = seededRandom(9)
        for (let step = 0; step < STEPS; step++) {
          const operation = read.draw(random)
          const [one, other] = [read.apply(operation), unread.apply(operation)]
          demand(one === other, `it evicts ${one} after its order was read, and ${other} if it was not`)
          read.order()
        }
        demand(same(read.order(), unread.order()), 'two policies have different orders after the same calls')
      },
    },
    {
      name: 'the same calls give the same order',
      run() {
        const [one, other] = [fresh(), fresh()]
        const random = seededRandom(10)
        for (let step = 0; step < STEPS; step++) {
          const operation = one.draw(random)
          one.apply(operation)
          other.apply(operation)
          demand(same(one.order(), other.order()), `two policies have different orders at step ${step}`)
        }
      },
    },
    {
      name: 'evicting one victim after another removes each entry once',
      run() {
        everyRun(fresh, (policy) => {
          while (policy.slots.size > 0) policy.evict()
          policy.check('after the last eviction')
        })
      },
    },
    {
      name: 'an entry other than the victim can be evicted, as when a transaction commits',
      run() {
        everyRun(fresh, (policy) => {
          while (policy.slots.size > 0) {
            policy.remove(policy.order().at(-1)!, true)
            policy.check('after the eviction of the last entry in the order')
          }
        })
      },
    },
    {
      name: 'a slot can be used again',
      run() {
        const used = fresh()
        for (let round = 0; round < 50; round++) {
          used.insert(0)
          used.hit(0)
          used.update(0)
          used.remove(0, round % 2 === 0)
        }
        used.check('after fifty entries in one slot')
        for (const slot of [2, 0, 1]) used.insert(slot)
        used.check('after the slot was used again')
      },
    },
    {
      name: 'slots can come in any order, with gaps, and far beyond the capacity',
      run() {
        const policy = fresh()
        for (const slot of [1_000, 3, 70_000, 0, 64, 63, 65, 4_095, 4_096]) {
          policy.insert(slot)
          policy.check(`after slot ${slot}`)
        }
        for (const slot of [70_000, 0, 64]) policy.hit(slot)
        policy.check('after hits')
        for (const slot of [3, 70_000, 4_096]) policy.remove(slot, false)
        policy.check('after removals')
      },
    },
    {
      name: 'weights from 0 to millions are accepted by insertions and updates',
      run() {
        const policy = fresh()
        for (const [slot, weight] of [0, 0.5, 1, 1_000_000].entries()) policy.insert(slot, weight)
        for (const [slot, weight] of [1_000_000, 0, 0.5, 1].entries()) policy.update(slot, weight)
        policy.check('after updates')
      },
    },
    {
      name: 'ten thousand entries can be inserted, read and evicted',
      run() {
        const policy = fresh(10_000)
        for (let slot = 0; slot < 10_000; slot++) policy.insert(slot)
        for (let slot = 0; slot < 10_000; slot += 3) policy.hit(slot)
        policy.check('when full')
        while (policy.slots.size > 0) policy.evict()
        policy.check('when empty')
      },
    },
  ]
}

type Operation = { kind: 'insert' | 'hit' | 'update' | 'remove' | 'evict'; slot: number }

/** Wraps a policy and independently tracks which slots are occupied, so that its results can be checked. */
class CheckedPolicy {
  readonly slots = new Set<number>()

  constructor(
    readonly policy: Policy,
    private readonly capacity: number,
  ) {}

  insert(slot: number, weight = 1, hash = hashOf(slot)): void {
    this.slots.add(slot)
    this.policy.onInsert(slot, hash, weight)
  }

  hit(slot: number): void {
    this.policy.onHit(slot)
  }

  update(slot: number, weight = 1): void {
    this.policy.onUpdate(slot, weight)
  }

  remove(slot: number, evicted: boolean): void {
    demand(this.slots.delete(slot), `slot ${slot} is the victim, and has no entry`)
    this.policy.onRemove(slot, evicted)
  }

  /** Removes the victim and returns it. */
  evict(): number {
    const victim = this.policy.victim()
    this.remove(victim, true)
    return victim
  }

  /** Picks a random operation that's valid in the current state. New entries take the lowest free slot. */
  draw(random: (bound: number) => number): Operation {
    const { slots } = this
    const dice = random(10)
    if (slots.size === 0 || (dice < 3 && slots.size < this.capacity)) {
      return { kind: 'insert', slot: this.freeSlot() }
    }
    const slot = [...slots][random(slots.size)]!
    if (dice < 7) return { kind: 'hit', slot }
    if (dice < 8) return { kind: 'update', slot }
    return dice < 9 ? { kind: 'remove', slot } : { kind: 'evict', slot: -1 }
  }

  freeSlot(): number {
    let slot = 0
    while (this.slots.has(slot)) slot++
    return slot
  }

  /** Applies an operation and returns the slot that it affected. */
  apply({ kind, slot }: Operation): number {
    if (kind === 'evict') return this.evict()
    if (kind === 'insert') this.insert(slot)
    else if (kind === 'hit') this.hit(slot)
    else if (kind === 'update') this.update(slot)
    else this.remove(slot, false)
    return slot
  }

  /**
   * Collects the eviction order. It stops once there are too many slots, because a corrupted list could loop forever.
   */
  order(): number[] {
    const order: number[] = []
    for (const slot of this.policy.order()) if (order.push(slot) > this.slots.size) break
    return order
  }

  check(when: string): void {
    const order = this.order()
    demand(
      order.length === this.slots.size,
      `${when}, there are ${this.slots.size} entries, and the order has ${order.length}`,
    )
    const ordered = new Set(order)
    demand(ordered.size === order.length, `${when}, the order names a slot twice: ${order.join(' ')}`)
    for (const slot of order) demand(this.slots.has(slot), `${when}, the order names slot ${slot}, which has no entry`)
    const victim = this.policy.victim()
    demand(
      order.length === 0 ? victim < 0 : victim === order[0],
      `${when}, the victim is ${victim}, and the order begins with ${order[0]}`,
    )
  }
}

/**
 * For each seed, applies random operations, checks the policy after every step, and then calls `end`. Alternate runs
 * have twice the capacity and start nearly half full, to make the policy's typed arrays grow.
 */
function everyRun(fresh: (capacity?: number) => CheckedPolicy, end: (policy: CheckedPolicy) => void): void {
  for (const seed of SEEDS) {
    const wide = seed % 2 === 0
    const policy = fresh(wide ? 2 * CAPACITY : CAPACITY)
    for (let slot = 0; wide && slot < CAPACITY - 4; slot++) policy.insert(slot)
    const random = seededRandom(seed)
    for (let step = 0; step < STEPS; step++) {
      const operation = policy.draw(random)
      policy.apply(operation)
      policy.check(`seed ${seed}, step ${step} (${operation.kind} ${operation.slot})`)
    }
    end(policy)
  }
}

function hashOf(slot: number): number {
  return Math.imul(slot + 1, 0x9e3779b1)
}

function same(one: readonly number[], other: readonly number[]): boolean {
  return one.length === other.length && one.every((slot, index) => slot === other[index])
}

function demand(holds: boolean, otherwise: string): asserts holds {
  if (!holds) throw new Error(`the policy breaks its contract: ${otherwise}`)
}
