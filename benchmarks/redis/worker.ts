/** The worker process that runs one client, as an application would. */
import { writeFile } from 'node:fs/promises'
import { Session } from 'node:inspector/promises'
import { serve } from '../measure/worker-process.js'
import { CLIENTS, type Client, type ClientName, type Target } from './clients.js'
import type { Shape } from './values.js'
import { type Operation, type Slice, Workload } from './workload.js'

export interface Settings extends Target {
  readonly client: ClientName
  readonly shape: Shape
}

export class Worker {
  readonly #workloads = new Map<Operation, Workload>()
  readonly #inspector = new Session()

  constructor(
    private readonly client: Client,
    private readonly shape: Shape,
  ) {}

  async prepare(operation: Operation, size: number): Promise<void> {
    const workload = new Workload(this.client, operation, size, this.shape)
    this.#workloads.set(operation, workload)
    await workload.fill()
  }

  run(operation: Operation, inFlight: number, ms: number, maxCalls: number): Promise<Slice> {
    return this.#workloads.get(operation)!.run(inFlight, ms, maxCalls)
  }

  verify(operation: Operation): Promise<void> {
    return this.#workloads.get(operation)!.verify()
  }

  async startProfile(): Promise<void> {
    this.#inspector.connect()
    await this.#inspector.post('Profiler.enable')
    await this.#inspector.post('Profiler.start')
  }

  async saveProfile(file: string): Promise<void> {
    const { profile } = await this.#inspector.post('Profiler.stop')
    this.#inspector.disconnect()
    await writeFile(file, JSON.stringify(profile))
  }
}

await serve(async (settings: Settings) => new Worker(await CLIENTS[settings.client](settings), settings.shape))
