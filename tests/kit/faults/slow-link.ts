/** Puts a server behind a network link with latency and limited bandwidth. */
import { FaultProxy } from './fault-proxy.js'

export interface LinkSpeed {
  /** In milliseconds. */
  readonly roundTrip?: number
  /** The bandwidth in each direction, in Mbit/s. */
  readonly megabits?: number
}

/** Sets a link's speed. Whatever `speed` omits is unlimited. */
export function setSpeed(link: FaultProxy, { roundTrip = 0, megabits = Number.POSITIVE_INFINITY }: LinkSpeed): void {
  link.delay = roundTrip / 2
  link.bytesPerSecond = (megabits * 1_000_000) / 8
}

/** Opens a proxy to the server. If it's opened within a test, it's closed after that test. */
export async function openLink(server: { readonly port: number }, speed: LinkSpeed = {}): Promise<FaultProxy> {
  const link = await FaultProxy.open(server.port)
  setSpeed(link, speed)
  return link
}
