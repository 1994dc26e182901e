/** Reads server statistics with the Redis `INFO` command. */
import { command } from '../test-support.js'

export interface Server {
  readonly port: number
}

export type Info = Readonly<Record<string, string>>

export async function infoOf(server: Server): Promise<Info> {
  const text = Buffer.from((await command(server, 'INFO')) as Uint8Array).toString()
  return Object.fromEntries(text.split('\r\n').map((line) => line.split(':')))
}

/** Returns each of the numeric fields, summed over the servers. */
export async function totalsOf<F extends string>(
  servers: readonly Server[],
  fields: readonly F[],
): Promise<Record<F, number>> {
  const infos = await Promise.all(servers.map(infoOf))
  const totals = fields.map((field) => [field, infos.reduce((sum, info) => sum + Number(info[field]), 0)])
  return Object.fromEntries(totals)
}
