/** Generates one round's failure schedule from a seed, within the limits of the round's attack type. */

import type { Fault, TimedFault } from './fault.js'
import type { SeededRandom } from './history.js'
import type { Engine } from './member.js'
import type { Attack } from './profile.js'

export interface RoundSetup {
  readonly nodes: number
  readonly engine: Engine
  /** How long the traffic runs, in ms. */
  readonly span: number
}

export function drawFaults(random: SeededRandom, attack: Attack, setup: RoundSetup): TimedFault[] {
  const faults: TimedFault[] = []
  const { nodes, span } = setup
  const lossNode = random.integer(nodes)
  if (attack === 'storm' || attack === 'storm-and-loss') {
    for (let left = 3 + random.integer(4); left > 0; left--) {
      const fault = drawFault(random, setup)
      // Process faults can't overlap on one server, and the server that restarts empty gets no other process faults.
      const node = random.integer(nodes)
      if (attack === 'storm-and-loss' && isProcessFault(fault) && node === lossNode) continue
      const share = isProcessFault(fault) || random.chance(0.5) ? 1 : random.between(0.3, 0.7)
      const [from, until] = drawTime(random, span)
      const overlaps = faults.some(
        (other) =>
          isProcessFault(fault) &&
          isProcessFault(other.fault) &&
          other.node === node &&
          other.from < until &&
          from < other.until,
      )
      if (!overlaps) faults.push({ fault, node, share, from, until })
    }
  }
  if (attack === 'loss' || attack === 'storm-and-loss') {
    const times = 1 + random.integer(2)
    for (let i = 0; i < times; i++) {
      const from = (span * (i + random.between(0.1, 0.4))) / times
      const until = from + (span / times) * random.between(0.05, 0.5)
      faults.push({ fault: { what: 'loss' }, node: lossNode, share: 1, from, until })
    }
  }
  if (attack === 'corruption') {
    const fault: Fault = { what: 'corruption', direction: drawDirection(random), chance: random.between(0.02, 0.3) }
    faults.push({ fault, node: lossNode, share: 1, from: span * 0.1, until: span * 0.8 })
    faults.push({ fault: { what: 'loss' }, node: lossNode, share: 1, from: span * 0.85, until: span * 0.9 })
  }
  return faults.sort((a, b) => a.from - b.from)
}

function isProcessFault({ what }: Fault): boolean {
  return what === 'pause' || what === 'crash' || what === 'loss'
}

function drawTime(random: SeededRandom, span: number): [from: number, until: number] {
  const from = random.between(0.05, 0.8) * span
  return [from, Math.min(from + random.between(100, 3000), span * 0.95)]
}

function drawDirection(random: SeededRandom): 'requests' | 'replies' | 'both' {
  return random.pick(['requests', 'replies', 'both'])
}

function drawFault(random: SeededRandom, { engine }: RoundSetup): Fault {
  const direction = drawDirection(random)
  const drawn: Fault[] = [
    { what: 'cut' },
    { what: 'silence', direction: random.pick(['requests', 'replies']) },
    { what: 'silence', direction: 'both' },
    { what: 'latency', direction, ms: random.between(5, 600) },
    { what: 'throttle', direction, bytesPerSecond: random.between(2000, 100_000) },
    { what: 'half-open' },
    { what: 'pause' },
  ]
  // A `CacheNode` has no persistence, so its crash would be a `loss` fault.
  if (engine === 'redis') drawn.push({ what: 'crash' })
  return random.pick(drawn)
}
