/** Runs the snippets in docs/production.md against real servers that are configured as the page describes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, describe, expect, it } from 'vitest'
import { startBackend } from '#kit/clients/every-backend.js'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { makeCertificate, startSecureServer } from '../../../../packages/distributed/test-support/secure-server.js'
import { workspaceAlias } from '../../../../scripts/lib/sources.mjs'
import { runSnippet } from '../run-snippet.js'
import { type Snippet, snippetsOf } from '../snippets.js'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
const page = 'docs/production.md'
const snippets = snippetsOf(page, readFileSync(join(root, page), 'utf8'))
const closers: (() => unknown)[] = []

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

/** The snippet that contains `text`, with its example addresses and files replaced by those of the test. */
function snippetWith(text: string, own: readonly (readonly [string, string])[]): Snippet {
  const snippet = snippets.find(({ code }) => code.includes(text))
  let code = snippet?.code ?? ''
  for (const [written, here] of own) {
    expect(code).toContain(written)
    code = code.replaceAll(written, here)
  }
  return { ...snippet!, setup: '', code }
}

describe.runIf(requireRedis())('docs/production.md', () => {
  it.each([
    ['one server', 1, 'narrow'],
    ['standalone replicas', 2, 'replicated'],
  ])('the TLS example connects to %s with a certificate and a password', async (_name, length, user) => {
    const certificate = makeCertificate()
    const servers = await Promise.all(Array.from({ length }, () => startSecureServer(certificate)))
    closers.push(...servers.map((server) => () => server.stop()))
    const folder = mkdtempSync(join(tmpdir(), 'mtaio-production-'))
    closers.push(() => rmSync(folder, { recursive: true, force: true }))
    const users = servers.map((server) => server.user(user))
    const { ca, cert, key } = users[0]!.tls
    for (const [name, text] of Object.entries({ 'ca.pem': ca, 'app.pem': cert, 'app.key': key })) {
      writeFileSync(join(folder, name), `${text}`)
    }
    const snippet = snippetWith('rediss://', [
      ["'rediss://app:p%40ss@cache:6379'", JSON.stringify(users.map(({ url }) => url))],
      ["'ca.pem'", JSON.stringify(join(folder, 'ca.pem'))],
      ["'app.pem'", JSON.stringify(join(folder, 'app.pem'))],
      ["'app.key'", JSON.stringify(join(folder, 'app.key'))],
    ])
    const use = `const careful = cache.with({ consistency: 'all' })
      await careful.set('key', 'value')
      console.log(await careful.get('key'))`
    const code = `${snippet.code}\n${use}\n`
    expect(await runSnippet(root, { ...snippet, code }, workspaceAlias)).toEqual({ ok: true, output: 'value\n' })
  })

  it('builds with different fingerprints share invalidations, but not values', async () => {
    const connect = await startBackend('Redis')
    const [before, after] = [connect(), connect()]
    await before.getOrSet('user:7', () => 'old shape', { fingerprint: 'build-41' })
    const load = (value: string) => after.getOrSet('user:7', () => value, { fingerprint: 'build-42' })
    expect([await load('new shape'), await load('unused')]).toEqual(['new shape', 'new shape'])
    await before.delete('user:7')
    expect(await load('updated')).toBe('updated')
  })

  it('getOrSet calls the loader if the password function rejects', async () => {
    const password = () => Promise.reject(new Error('the secret store is down'))
    const cache = openCache([await startRedisServer()], { password })
    expect(await cache.getOrSet('k', () => 'loaded')).toBe('loaded')
  })
})
