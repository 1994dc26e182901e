/** A process that runs timers and receives messages. It can be stopped for a while, and it can die. */
import type { Clock } from '@mtaio/core'
import type { VirtualTime } from '../virtual-time.js'

export class Process {
  private state: 'running' | 'stopped' | 'dead' = 'running'
  private stoppedAt = 0
  /** Events that arrived while it was stopped. */
  private held: (() => void)[] = []

  /** Its timers wait while it is stopped. */
  readonly clock: Required<Clock> = {
    now: () => this.time.now,
    setTimer: (fire, delay) => this.time.schedule(() => this.run(fire), delay),
  }

  constructor(private readonly time: VirtualTime) {}

  get isDead(): boolean {
    return this.state === 'dead'
  }

  get isStopped(): boolean {
    return this.state === 'stopped'
  }

  /** Runs `step` immediately. A stopped process defers it until it resumes, and a dead one drops it. */
  run(step: () => void): void {
    if (this.state === 'running') step()
    else if (this.state === 'stopped') this.held.push(step)
  }

  /** Pauses the process, like SIGSTOP. Its clocks keep running, and incoming events are queued. */
  stop(): void {
    if (this.state !== 'running') return
    this.state = 'stopped'
    this.stoppedAt = this.time.now
  }

  /**
   * Resumes the process, like SIGCONT, and runs the queued events in order, one per turn. Returns how long it was
   * stopped, in ms.
   */
  resume(): number {
    const stopped = this.stoppedFor
    if (this.state === 'stopped') this.state = 'running'
    for (const step of this.held.splice(0)) this.time.schedule(() => this.run(step), 0)
    return stopped
  }

  /** Kills the process, like SIGKILL. Returns how long it had been stopped, in ms. */
  die(): number {
    const stopped = this.stoppedFor
    this.state = 'dead'
    this.held = []
    return stopped
  }

  private get stoppedFor(): number {
    return this.state === 'stopped' ? this.time.now - this.stoppedAt : 0
  }
}
