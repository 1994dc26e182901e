/** The faults of one history and their times, drawn from its seed within the limits of its scenario. */
import type { Quorums } from '../../packages/distributed/src/redis/server/quorums.js'
import type { SimulatedClient } from './client.js'
import type { Cut, NetworkConditions, SimulatedNetwork } from './network.js'
import type { SimulatedNode } from './node.js'
import type { Scenario } from './scenarios.js'
import type { SeededRandom } from './seeded-random.js'

/** The parts that faults affect. */
export interface Targets {
  readonly network: SimulatedNetwork
  readonly nodes: ReadonlyMap<string, SimulatedNode>
  client(place: number): SimulatedClient
  /** The client in this place dies, and another one starts. */
  replace(place: number): void
  /** A stopped client goes on. */
  resume(place: number): void
}

export interface Fault {
  readonly at: number
  readonly says: string
  readonly isTrouble: boolean
  apply(targets: Targets): void
}

/** The maximum error of a client's date, ms. */
export const SKEW = 3_600_000

export function drawFaults(
  random: SeededRandom,
  { faults, nodes: count, isFull = false, operations }: Scenario,
  { write }: Quorums,
  nodes: readonly string[],
  clients: number,
  span: number,
): Fault[] {
  const drawn: Fault[] = []
  const at = () => random.between(0, span)
  const add = (when: number, says: string, apply: Fault['apply'], isTrouble = true) =>
    drawn.push({ at: when, says, apply, isTrouble })

  for (let jumps = random.integer(3); jumps > 0; jumps--) {
    const [place, skew] = [random.integer(clients), random.between(-SKEW, SKEW)]
    add(at(), `the date of client ${place} jumps to ${Math.round(skew)} ms ahead`, (on) => {
      on.client(place).skew = skew
    })
  }
  if (faults !== 'one-node' && random.chance(0.3)) {
    const place = random.integer(clients)
    add(at(), `client ${place} dies, and another one starts`, (on) => on.replace(place))
  }

  const trouble = (from: number, until: number, canStop: boolean) => {
    const node = random.pick(nodes)
    const place = random.integer(clients)
    const times = random.between(20, 1000)
    const cut = random.pick<Cut>(['to', 'back', 'both'])
    const pairs: [string, Fault['apply'], Fault['apply']][] = [
      [`${node} is down`, (on) => on.nodes.get(node)!.goDown(), (on) => on.nodes.get(node)!.comeBack()],
      [
        `${node} is ${Math.round(times)} times slower`,
        (on) => on.nodes.get(node)!.slowDown(times),
        (on) => on.nodes.get(node)!.slowDown(1),
      ],
      [`${node} stops`, (on) => on.nodes.get(node)!.process.stop(), (on) => void on.nodes.get(node)!.process.goOn()],
      [
        `client ${place} is cut off (${cut}) from ${node}`,
        (on) => on.network.cut(on.client(place).name, node, cut),
        (on) => on.network.cut(on.client(place).name, node, undefined),
      ],
    ]
    if (canStop)
      pairs.push([`client ${place} stops`, (on) => on.client(place).process.stop(), (on) => on.resume(place)])
    const [says, begin, end] = random.pick(pairs)
    add(from, says, begin)
    add(until, `no more: ${says}`, end, false)
  }
  if (isStormy(faults)) {
    for (let more = random.integer(6); more > 0; more--) {
      const from = at()
      trouble(from, from + random.between(1, span / 2), true)
    }
  }
  for (let more = faults === 'shards' ? 1 + random.integer(2) : 0; more > 0; more--) {
    const [from, shard] = [at(), random.integer(3)]
    const setDown =
      (down: number | undefined): Fault['apply'] =>
      (on) => {
        on.nodes.get(nodes[0]!)!.downShard = down
      }
    add(from, `shard ${shard} is down`, setDown(shard))
    add(from + random.between(1, 4000), 'all shards are up', setDown(undefined), false)
  }
  if (faults === 'one-node') {
    let from = at() / 2
    for (let more = 1 + random.integer(2); more > 0; more--) {
      const until = from + random.between(10, 4000)
      trouble(from, until, false)
      // The next one only once this one has received what it missed.
      from = until + 25_000
    }
  }
  for (let more = isFull ? 2 + random.integer(6) : 0; more > 0; more--) {
    const node = random.pick(nodes)
    const [share, drawn] = [random.pick([0.3, 0.7, 1]), random.fork()]
    const evict: Fault['apply'] = (on) => on.nodes.get(node)!.evict(() => drawn.chance(share), 'getOrSet' in operations)
    add(at(), `${node} evicts ${share * 100} % of its keys`, evict)
  }
  const losses = faults === 'anything' ? count : faults === 'loss' || faults === 'snapshot' ? write - 1 : 0
  const losable = [...nodes].sort(() => random.next() - 0.5).slice(0, losses)
  if (losable.length > 0) {
    for (let more = 1 + random.integer(3); more > 0; more--) {
      const node = random.pick(losable)
      const when = at()
      add(when, `${node} is down`, (on) => on.nodes.get(node)!.goDown())
      const hasSnapshot = faults === 'snapshot'
      if (hasSnapshot)
        add(random.between(0, when), `${node} saves a snapshot`, (on) => on.nodes.get(node)!.takeSnapshot(), false)
      add(when + random.between(1, 1500), `${node} restarts ${hasSnapshot ? 'from it' : 'empty'}`, (on) => {
        if (hasSnapshot) on.nodes.get(node)!.restartFromSnapshot()
        else on.nodes.get(node)!.restartEmpty()
        on.nodes.get(node)!.comeBack()
      })
    }
  }
  return drawn
}

function isStormy(faults: Scenario['faults']): boolean {
  return faults === 'storm' || faults === 'shards' || faults === 'anything'
}

export function drawConditions(random: SeededRandom, { faults }: Scenario): NetworkConditions {
  const repetition = random.chance(0.5) ? 0.05 : 0
  const tail = random.chance(0.7) ? random.between(0, 0.4) : 0
  // Otherwise an answer is there before another node is asked in its place.
  if (!isStormy(faults)) return { loss: 0, repetition, tail, longest: 30 }
  const loss = random.chance(0.4) ? random.between(0, 0.1) : 0
  return { loss, repetition, tail, longest: random.pick([50, 300, 3000]) }
}
