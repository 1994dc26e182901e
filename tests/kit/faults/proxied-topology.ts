/**
 * Puts a `FaultProxy` in front of each server of a topology, and replaces the addresses that the servers announce, so
 * that a client reaches every server through its proxy. The servers' settings don't change, so several clients can
 * share them, each with its own proxies and faults.
 */
import { FaultProxy } from './fault-proxy.js'

/** An error to reply with, or a reset of the connections to the server. */
export type CommandFault = { readonly error: string } | 'reset'

/** Matches a port in a redirect, a slot map, or a Sentinel's reply. */
const ANNOUNCED_PORT = /(?<=127\.0\.0\.1(?::|\r\n:|\r\n(?:\$4\r\nport\r\n)?\$5\r\n))\d{5}/g
/**
 * `FaultProxy.refuse` runs a script, which Sentinels and subscribed connections can't. So we send an unknown command
 * that's named after the error, and replace the server's complaint. That keeps the replies in order too.
 */
const STAND_IN = /ERR unknown command [`']fail:(.*?)[`'].*/g

export class ProxiedTopology {
  /** Returns the fault that replaces a command, or `undefined` to forward it. `address` is the receiving proxy's. */
  intercept: (command: readonly string[], address: string) => CommandFault | undefined = () => undefined

  private constructor(private readonly proxies: readonly FaultProxy[]) {
    for (const proxy of proxies) {
      // The proxy only parses commands if `refuse` is set.
      proxy.refuse = () => undefined
      proxy.rewrite = (command) => {
        const fault = this.intercept(command.map(String), addressOf(proxy))
        if (fault === 'reset') proxy.reset()
        return typeof fault === 'object' ? [`fail:${fault.error}`] : command
      }
      proxy.rewriteReplies = (data) => this.translate(data)
    }
  }

  static async open(servers: readonly { readonly port: number }[]): Promise<ProxiedTopology> {
    return new ProxiedTopology(await Promise.all(servers.map(({ port }) => FaultProxy.open(port))))
  }

  /** The proxies' addresses, in the order of their servers. */
  get addresses(): string[] {
    return this.proxies.map(addressOf)
  }

  /** Sets each server's one-way latency, in ms. */
  delay(latencies: readonly number[]): void {
    for (const [index, proxy] of this.proxies.entries()) proxy.delay = latencies[index] ?? 0
  }

  /** Resets every open connection. New ones work. */
  reset(): void {
    for (const proxy of this.proxies) proxy.reset()
  }

  async close(): Promise<void> {
    await Promise.all(this.proxies.map((proxy) => proxy.close()))
  }

  /** The ports of servers and proxies all have five digits, so the lengths in the replies stay correct. */
  private translate(data: Buffer): Buffer {
    const proxyPortOf = (port: string): string =>
      String(this.proxies.find(({ target }) => target === Number(port))?.port ?? port)
    return Buffer.from(data.toString('latin1').replace(ANNOUNCED_PORT, proxyPortOf).replace(STAND_IN, '$1'), 'latin1')
  }
}

function addressOf({ port }: FaultProxy): string {
  return `127.0.0.1:${port}`
}
