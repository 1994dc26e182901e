/** The thread that runs one instance, with its own event loop, copy of the library, and connections. */
import { parentPort, workerData } from 'node:worker_threads'
import { CLIENTS } from '../clients.js'
import type { Settings } from '../worker.js'
import { Versions } from './database.js'
import { Instance } from './instance.js'

export interface ThreadData {
  readonly settings: Settings
  readonly committed: Int32Array
  readonly invalidated: Int32Array
}

const { settings, committed, invalidated } = workerData as ThreadData
const database = { committed: new Versions(committed), invalidated: new Versions(invalidated) }
const instance = new Instance(await CLIENTS[settings.client](settings), database, settings.shape)

// A rejection is left unhandled, which reports it to the parent as the thread's error.
parentPort!.on('message', async ([method, ...args]: [keyof Instance, ...unknown[]]) => {
  parentPort!.postMessage(await Reflect.apply(instance[method], instance, args))
})
parentPort!.postMessage('ready')
