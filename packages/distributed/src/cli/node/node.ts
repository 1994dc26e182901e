/** `mtaio node`: runs the embedded cache server as its own process. */
import { setTimeout as pause } from 'node:timers/promises'
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { CacheNode } from '../../embedded/index.js'
import { POLICY_NAMES } from '../policy-names.js'
import { type Command, onStop, parseOptions, print, printJson } from '../terminal.js'
import { NODE_FLAGS, NODE_OPTIONS, settingsOf } from './settings.js'

export const node: Command = {
  help: `mtaio node                    Run a cache server until interrupted. Each setting also has an environment variable,
                              such as MTAIO_MAX_MEMORY for --max-memory
  -p, --port PORT             Port to listen on, or 0 for any free port (default: 5000)
  --host HOST                 Address to listen on (default: 127.0.0.1). Non-loopback addresses require a password or
                              --tls-client-ca
  --max-memory SIZE           Maximum total size of all entries, such as 64mb (default: 256mb)
  --max-size ENTRIES          Maximum number of entries
  --policy NAME               Eviction policy: ${POLICY_NAMES.join(', ')} (default: lru)
  --password PASSWORD         Password that clients must send. Setting MTAIO_PASSWORD instead is safer
  --tls-key FILE --tls-cert FILE
                              Private key and certificate for TLS, in PEM format
  --tls-client-ca FILE        Accept only clients with a certificate issued by this CA
  --drain DURATION            Maximum time to keep serving connected clients after SIGINT or SIGTERM
  --config FILE               JSON file with settings. Options and environment variables override it
  --json                      Print the server's address as JSON`,
  isServer: true,
  run: runNode,
}

/** The environment variable that `mtaio cluster` sets for its child processes, so that they exit when it does. */
export const CLUSTER_MEMBER = 'MTAIO_CLUSTER_MEMBER'
/** How often a draining server checks for remaining clients, in milliseconds. */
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
  await running.start().catch((cause: CacheError) => {
    if (cause.code !== 'PORT_IN_USE') throw cause
    const { address, port } = cause.cause as { address: string; port: number }
    throw new CacheConfigError(`port ${port} on ${address} is in use, so choose another with --port`, { cause })
  })
  const { address } = running
  if (values.json) printJson({ address })
  else print(`mtaio node listening on ${address}`)
  if (process.connected) process.send?.({ address })
}
