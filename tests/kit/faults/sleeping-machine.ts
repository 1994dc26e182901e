/**
 * Simulates a suspended machine: the wall clock and the servers' time advance, but the monotonic clock doesn't. This
 * affects the whole test process, so a cache that's opened after the suspend represents a client on another machine.
 *
 * https://fly.io/docs/reference/suspend-resume/
 */
import { onTestFinished, vi } from 'vitest'
import { FaultProxy } from './fault-proxy.js'

const TIME_AHEAD = `local time = redis.call('TIME') return {tostring(time[1] + ARGV[1]), time[2]}`

export class SleepingMachine {
  /** Seconds. */
  #dateAhead = 0
  #serversAhead = 0

  constructor() {
    const { now } = Date
    const date = vi.spyOn(Date, 'now').mockImplementation(() => now() + this.#dateAhead * 1000)
    onTestFinished(() => date.mockRestore())
  }

  /** Returns a proxy to a server whose time advances during a suspend. Its keys don't expire early. */
  async reach(server: { readonly port: number }): Promise<FaultProxy> {
    const proxy = await FaultProxy.open(server.port)
    proxy.refuse = () => undefined
    proxy.rewrite = (command) =>
      String(command[0]) === 'TIME' ? ['EVAL', TIME_AHEAD, '0', String(this.#serversAhead)] : command
    return proxy
  }

  suspend(seconds: number): void {
    this.#dateAhead += seconds
    this.#serversAhead += seconds
  }

  /** Changes this machine's date, and nothing else. */
  setDateAhead(seconds: number): void {
    this.#dateAhead += seconds
  }
}
