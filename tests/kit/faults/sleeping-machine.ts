/**
 * A stand-in for a machine that is suspended: the date and the servers' time move on, and the monotonic clock does not. The whole test
 * process is that machine, so a cache that is opened after the suspend stands for a client on another one.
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
