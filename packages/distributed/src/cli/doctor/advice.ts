/** Builds the commands that `doctor` suggests. Each text ends with its command, so that it's easy to copy. */
import { splitNodeList, withoutUrlPasswords } from '../../redis/transport/addresses/node-url.js'
import type { Connection } from '../connection.js'
import { shellOption, shellWord } from '../shell.js'

/**
 * Returns the advice to run an `mtaio` command on the examined cache. It names the address and even the default
 * namespace, because `MTAIO_URL` and `MTAIO_NAMESPACE` may point to another cache.
 */
export function adviceToRun(command: string, connection: Connection): string {
  const { nodes, namespace } = connection.options
  const run = (address: string): string =>
    ['run mtaio', command, address, shellOption('namespace', namespace), ...connection.transportArguments].join(' ')
  if (connection.isFile) return run(shellOption('file', nodes))

  const given = splitNodeList(nodes)
  const shown = given.map(withoutUrlPasswords)
  const url = shellOption('url', shown.join(','))
  const hasPassword = shown.some((node, i) => node !== given[i])
  if (!hasPassword) return run(url)
  return `with the password in MTAIO_PASSWORD or added to the address, ${run(url)}`
}

export function adviceToClear(connection: Connection): string {
  return `clear this cache (including any sessions in it): ${adviceToRun('del --all', connection)}`
}

/** Returns the Redis command that adds ACL rules to a user. */
export function commandToGrant(user: string, ...rules: string[]): string {
  return `ACL SETUSER ${[user, ...rules].map(shellWord).join(' ')}`
}
