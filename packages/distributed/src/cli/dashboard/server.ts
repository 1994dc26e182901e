/** The dashboard's read-only HTTP server, which serves the page and the observer's state as JSON. */
import { createHash, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { CacheConfigError } from '@mtaio/exceptions'
import type { ClusterState } from './state.js'

export interface DashboardOptions {
  readonly host: string
  /** The port to listen on, or 0 for any free port. */
  readonly port: number
  /** The token that viewers need. Without it, only this machine has access. */
  readonly token: string | undefined
  /** The folder with the built page. */
  readonly page: string
  readonly state: () => ClusterState
}

const FILES: Readonly<Record<string, readonly [name: string, type: string]>> = {
  '/': ['index.html', 'text/html; charset=utf-8'],
  '/page.js': ['page.js', 'text/javascript; charset=utf-8'],
  '/page.css': ['page.css', 'text/css; charset=utf-8'],
}
const HEADERS = {
  'content-security-policy': "default-src 'self'; img-src data:; frame-ancestors 'none'; base-uri 'none'",
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cache-control': 'no-store',
}

/**
 * Starts the dashboard server, which runs until `close` is called.
 *
 * @throws CacheConfigError if the token is empty, a non-loopback host has no token, or the port is unavailable.
 */
export async function serveDashboard(options: DashboardOptions): Promise<{ url: string; close(): Promise<void> }> {
  const { host, port, token } = options
  if (token?.trim() === '') {
    throw new CacheConfigError('the dashboard token is empty, so anyone could log in: give --token a value')
  }
  if (token === undefined && !isLoopback(host)) {
    throw new CacheConfigError(
      `a dashboard on ${host} is reachable from other machines and needs a token: pass --token`,
    )
  }
  const server = createServer((request, response) => {
    reply(options, request, response).catch(() => response.destroy())
  })
  try {
    await once(server.listen(port, host), 'listening')
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    const reason = code === 'EADDRINUSE' ? 'the port is in use, so choose another with --port' : message
    throw new CacheConfigError(`the dashboard cannot listen on ${host}:${port}: ${reason}`, { cause })
  }
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${(server.address() as AddressInfo).port}/`,
    async close() {
      server.close()
      server.closeAllConnections()
    },
  }
}

async function reply({ token, page, state }: DashboardOptions, request: IncomingMessage, response: ServerResponse) {
  const { pathname } = new URL(`http://dashboard${request.url}`)
  const send = (status: number, type: string, body: string | Uint8Array, more = {}) => {
    response.writeHead(status, { ...HEADERS, 'content-type': type, ...more }).end(body)
  }
  const { host = '', authorization = '' } = request.headers
  if (token === undefined) {
    // Another site whose name resolves to this machine (DNS rebinding) must not read the state.
    if (!isLoopback(host.replace(/:\d+$/, '')))
      return send(403, 'text/plain', 'without a token, open the dashboard on localhost\n')
  } else {
    // Accept the token as a bearer token, or as the Basic authentication password that browsers prompt for.
    const [, bearer, basic = ''] = /^(?:Bearer (.+)|Basic (.+))$/i.exec(authorization) ?? []
    const login = Buffer.from(basic, 'base64').toString()
    const shown = bearer ?? login.slice(login.indexOf(':') + 1)
    const challenge = { 'www-authenticate': 'Basic realm="mtaio", charset="UTF-8"' }
    if (!isSame(shown, token))
      return send(401, 'text/plain', 'log in with any user name and the token as the password\n', challenge)
  }
  if (pathname === '/api/state') return send(200, 'application/json', JSON.stringify(state()))
  const file = Object.hasOwn(FILES, pathname) ? FILES[pathname] : undefined
  if (file === undefined) return send(404, 'text/plain', 'not found\n')
  send(200, file[1], await readFile(join(page, file[0])))
}

function isLoopback(host: string): boolean {
  return /^(localhost|\[?::1\]?|127(\.\d{1,3}){3})$/i.test(host)
}

function isSame(a: string, b: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(a), digest(b))
}
