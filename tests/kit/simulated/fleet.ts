/** Many simulated clients that do the same thing, to reveal a cost that grows with the number of processes. */
import type { SimulatedClient, Testbed } from './virtual-time.js'

type Call = (cache: SimulatedClient['cache'], ownKey: string) => Promise<unknown>

export class Fleet {
  clients: SimulatedClient[] = []

  constructor(
    readonly testbed: Testbed,
    readonly size: number,
  ) {
    // Latency makes the clients' background work overlap.
    testbed.network.useLink({ roundTrip: 30, operationTimeout: 2000 })
  }

  /** Makes one call from every client, spread over `period` ms. A client starts with its first call. */
  async each(call: Call, period = 1000): Promise<void> {
    const calls = Array.from({ length: this.size }, async (_, i) => {
      await this.testbed.sleep((period * (i + 1)) / this.size)
      this.clients[i] ??= this.testbed.client(`client ${i}`)
      await call(this.clients[i].cache, `key ${i}`)
    })
    await Promise.all(calls)
  }

  /** Keeps reading, because background work only starts when a client is used. */
  async read(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second++) await this.each((cache, key) => cache.get(key))
  }

  /** Ends every process. The next calls start new ones. */
  async redeploy(how: 'closed' | 'killed'): Promise<void> {
    if (how === 'closed') await this.each((cache) => cache.close())
    else for (const { process } of this.clients) process.die()
    this.clients = []
  }

  /** Returns how many commands each client sends during `run`, on average. */
  async commandsPerClient(run: () => Promise<unknown>): Promise<number> {
    const { counts } = this.testbed.network
    const before = counts.commands
    await run()
    return (counts.commands - before) / this.size
  }
}
