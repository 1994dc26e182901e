/** `mtaio top` and `mtaio dashboard`, which show the same live statistics in the terminal and in a browser. */
import { emitKeypressEvents } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { parseDuration } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { parseNodes } from '../redis/transport/addresses/node-address.js'
import { CONNECTION_NOTE, CONNECTION_OPTIONS, type Connection, connectionOf } from './connection.js'
import { Observer } from './dashboard/observer.js'
import { serveDashboard } from './dashboard/server.js'
import { type ClusterState, COLUMNS, notesOf, rowOf, totalsOf } from './dashboard/state.js'
import {
  type Command,
  EXIT,
  formatTable,
  numberOf,
  onStop,
  parseOptions,
  print,
  printable,
  printJson,
} from './terminal.js'

const ALTERNATE_SCREEN = '\x1b[?1049h\x1b[?25l'
const MAIN_SCREEN = '\x1b[?25h\x1b[?1049l'

export const top: Command = {
  help: `mtaio top                     Show the application's hit rate and live statistics for Redis, Valkey, and mtaio
                              servers. Press q to quit
  --interval SECONDS          Refresh interval, in seconds or with a unit such as 500ms (default: 1)
  --once                      Print one interval and exit. The exit code is 1 if every server is down
  --json                      Print one line of JSON per interval`,
  note: CONNECTION_NOTE,
  run: runTop,
}

export const dashboard: Command = {
  help: `mtaio dashboard               Serve the statistics from mtaio top as a web page
  -p, --port PORT             Port to listen on (default: 5080)
  --host HOST                 Address to listen on (default: 127.0.0.1). Non-loopback addresses require a token
  --token TOKEN               Password for viewing the dashboard (or set MTAIO_DASHBOARD_TOKEN)
  --interval SECONDS          Refresh interval, in seconds or with a unit such as 500ms (default: 1)
  --json                      Print the dashboard's URL as JSON`,
  note: CONNECTION_NOTE,
  isServer: true,
  run: runDashboard,
}

async function runTop(args: string[]): Promise<void> {
  const parsed = parseOptions(args, [...CONNECTION_OPTIONS, 'interval'], ['once', 'json'])
  const { once, json, interval } = parsed.values
  const observer = observe(connectionOf(parsed), interval)
  const isLive = !once && !json && process.stdout.isTTY
  const show = () => {
    const state = observer.state()
    if (json) print(JSON.stringify(state, (name, value) => (name === 'intervals' ? value.slice(-1) : value)))
    else if (isLive) process.stdout.write(`\x1b[H${screenOf(state).join('\x1b[K\n')}\x1b[J`)
    else print(screenOf(state).join('\n'))
  }
  if (once) {
    // Poll twice, because rates are computed from the difference between two samples.
    await observer.poll()
    await new Promise((resolve) => setTimeout(resolve, observer.interval))
    await observer.poll()
    show()
    await observer.stop()
    if (observer.state().nodes.every(({ sample }) => sample === undefined)) process.exitCode = EXIT.error
    return
  }
  if (isLive) {
    process.stdout.write(ALTERNATE_SCREEN)
    process.on('exit', () => process.stdout.write(MAIN_SCREEN))
  }
  onStop(() => observer.stop())
  if (isLive && process.stdin.isTTY) {
    emitKeypressEvents(process.stdin)
    process.stdin.setRawMode(true).on('keypress', (_text, { name, ctrl }: { name?: string; ctrl?: boolean }) => {
      // On Windows, `process.kill` would end the process at once, and leave the terminal on the alternate screen.
      if (name === 'q' || (ctrl && name === 'c')) process.emit('SIGINT')
    })
  }
  void observer.start(show)
}

async function runDashboard(args: string[]): Promise<void> {
  const options = [...CONNECTION_OPTIONS, 'interval', 'port', 'host', 'token'] as const
  const parsed = parseOptions(args, options, ['json'])
  const { values } = parsed
  const observer = observe(connectionOf(parsed), values.interval)
  const server = await serveDashboard({
    host: values.host ?? '127.0.0.1',
    port: numberOf(values.port, '--port') ?? 5080,
    token: values.token || process.env.MTAIO_DASHBOARD_TOKEN || values.token,
    page: fileURLToPath(new URL('./dashboard/', import.meta.url)),
    state: () => observer.state(),
  })
  onStop(async () => {
    await server.close()
    await observer.stop()
  })
  void observer.start()
  if (values.json) printJson({ url: server.url })
  else print(`mtaio dashboard on ${server.url}`)
}

function observe({ isFile, options, hasNamespace }: Connection, interval = '1'): Observer {
  if (isFile) {
    throw new CacheConfigError(
      'a SQLite cache has no server to monitor: use mtaio doctor, or call getStats() in the application',
    )
  }
  const ms = Number.isNaN(Number(interval)) ? parseDuration(interval, '--interval') : 1000 * Number(interval)
  if (!(ms >= 100 && ms <= 3_600_000))
    throw new CacheConfigError(`--interval must be 0.1 to 3600 seconds, not ${interval}`)
  return new Observer(parseNodes(options.nodes, options), ms, Date.now, hasNamespace ? options.namespace : undefined)
}

/** Renders the state as lines of text, cropped to the terminal's size. */
function screenOf(state: ClusterState, { columns, rows } = process.stdout): string[] {
  const totals = totalsOf(state).map(([name, figure]) => `${name}: ${figure}`)
  const lines = [
    `mtaio top  ${new Date(state.at).toISOString().slice(11, 19)} UTC`,
    totals.join('   '),
    '',
    ...formatTable([COLUMNS, ...state.nodes.map(rowOf)], 2),
    '',
    ...notesOf(state),
  ]
  // Some terminals don't report their size, or report 0. Don't crop in that case.
  return lines.slice(0, rows || undefined).map((line) => printable(line.trimEnd()).slice(0, columns || undefined))
}
