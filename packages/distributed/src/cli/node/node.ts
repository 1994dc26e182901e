/** `mtaio node`: a cache node in a process of its own. */
import { setTimeout as pause } from 'node:timers/promises'
import { CacheNode } from '../../embedded/index.js'
import { POLICY_NAMES } from '../policy-names.js'
import { type Command, onStop, parseOptions, print, printJson } from '../terminal.js'
import { NODE_FLAGS, NODE_OPTIONS, settingsOf } from './settings.js'

export const node: Command = {
  help: `mtaio node                    runs a cache node until it is interrupted. Each option can also be set in the
                              environment: --max-memory in MTAIO_MAX_MEMORY
  -p, --port PORT             0 picks a free port (default: 5000)
  --host HOST                 default: 127.0.0.1; any other address needs a password
  --max-memory SIZE           limit for all entries, such as 64mb (default: 256mb)
  --max-size ENTRIES          limit for the number of entries
  --policy NAME               ${POLICY_NAMES.join(', ')} (default: lru)
  --password PASSWORD         safer in the environment: MTAIO_PASSWORD
  --tls-key FILE --tls-cert FILE
  --tls-client-ca FILE        lets in only clients with a certificate from this CA
  --drain DURATION            after a signal, serves for so long or until no client is left
  --config FILE               settings as JSON; options and the environment override them
  --json                      prints its address as JSON`,
  isServer: true,
  run: runNode,
}

/** Set for the nodes of `mtaio cluster`, which end with it. */
export const CLUSTER_MEMBER = 'MTAIO_CLUSTER_MEMBER'
/** How often a draining node looks for clients, ms. */
const DRAIN_CHECK = 50

async function runNode(args: string[]): Promise<void> {
  const { values } = parseOptions(args, NODE_OPTIONS, NODE_FLAGS)
  const settings = settingsOf(values)
  const running = new CacheNode(settings.node)
  onStop(async () => {
    const end = performance.now() + settings.drain
    while (running.getStats().clients > 0 && performance.now() < end) await pause(DRAIN_CHECK)
    await running.stop()
  })
  const isMember = process.env[CLUSTER_MEMBER] !== undefined
  if (isMember) process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'))
  await running.start()
  const { address } = running
  if (values.json) printJson({ address })
  else print(`mtaio node listening on ${address}`)
  if (process.connected) process.send?.({ address })
}
