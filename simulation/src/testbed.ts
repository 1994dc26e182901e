/** Servers and clients in virtual time, for tests that script one failure instead of drawing random ones. */
import { setImmediate as turn } from 'node:timers/promises'
import { EPOCH, type Settings, SimulatedClient } from './deployments/client.js'
import { SimulatedNetwork } from './deployments/network.js'
import { SimulatedNode } from './deployments/node.js'
import { SeededRandom } from './seeded-random.js'
import { VirtualTime } from './virtual-time.js'

/** A call that outlasts this many events is stuck, for example in an endless retry loop. */
const MAX_EVENTS = 1_000_000

export interface TestbedOptions {
  /** Whether each server simulates a whole Redis Cluster. @defaultValue false */
  readonly isSlotted?: boolean
  /** Determines the message delays and the clients' random choices. @defaultValue 1 */
  readonly seed?: number
}

export interface ClientOptions {
  /** The IDs of the servers that the client uses. @defaultValue all of them */
  readonly nodes?: readonly string[]
  /** How far ahead the client's wall clock is, in ms. @defaultValue 0 */
  readonly skew?: number
  /** Whether the client acts like the CLI, which can use some of a cache's servers without removing the others. */
  readonly isVisitor?: boolean
}

export class Testbed {
  readonly time = new VirtualTime()
  /** The servers, whose IDs are `n1:1`, `n2:1`, and so on. */
  readonly nodes: readonly SimulatedNode[]
  readonly network: SimulatedNetwork
  readonly #random: SeededRandom
  readonly #clients: SimulatedClient[] = []

  constructor(servers: number, { isSlotted = false, seed = 1 }: TestbedOptions = {}) {
    const { time } = this
    const now = (): number => EPOCH + time.now
    this.#random = new SeededRandom(seed)
    this.nodes = Array.from({ length: servers }, (_, i) => new SimulatedNode(`n${i + 1}:1`, time, now, isSlotted))
    const byId = new Map(this.nodes.map((node) => [node.id, node]))
    this.network = new SimulatedNetwork(time, this.#random, byId, undefined)
  }

  node(id: string): SimulatedNode {
    return this.nodes.find((node) => node.id === id)!
  }

  /** Starts a client process. `network.cut` refers to it by its name. */
  client(name: string, settings: Settings = {}, options: ClientOptions = {}): SimulatedClient {
    const { nodes = this.nodes.map(({ id }) => id), skew = 0, isVisitor } = options
    const client = new SimulatedClient(name, settings, nodes, this.time, this.network, this.#random, skew, isVisitor)
    this.#clients.push(client)
    return client
  }

  /** Advances virtual time until the call settles. Only one `run` may be active at a time. */
  async run<R>(call: Promise<R>): Promise<R> {
    let isSettled = false
    const settle = (): void => {
      isSettled = true
    }
    call.then(settle, settle)
    for (let events = 0; events < MAX_EVENTS; events++) {
      await turn()
      if (isSettled) return call
      this.time.step()
    }
    throw new Error(`the call is still pending after ${Math.round(this.time.now)} ms of virtual time`)
  }

  /** Resolves once `run` has advanced virtual time by `ms`. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.time.schedule(resolve, ms))
  }

  /** Returns how many ms of virtual time pass until the call resolves. */
  async durationOf(call: Promise<unknown>): Promise<number> {
    const start = this.time.now
    await call
    return this.time.now - start
  }

  /** Heals the network and the servers, and stops intercepting their commands. */
  endFailures(): void {
    this.network.heal()
    for (const node of this.nodes) {
      node.intercept = undefined
      node.mishapOf = undefined
    }
  }

  /** Stops the only real timers, which belong to near caches. */
  close(): void {
    for (const client of this.#clients) client.end()
  }
}
