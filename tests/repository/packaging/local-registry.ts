/** An empty npm registry on loopback. It knows no other registry, and takes packages from anybody. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import { freePort } from '#kit/servers/redis-server.js'
import { run } from './application.js'

/** npx fetches it, so that working on mtaio does not install it. */
const VERDACCIO = 'verdaccio@6.10.4'

export interface LocalRegistry {
  readonly url: string
  stop(): Promise<void>
}

/** Starts a registry that keeps its packages in `folder`. */
export async function startRegistry(folder: string): Promise<LocalRegistry> {
  const program = await run(folder, 'npx', '-y', '-p', VERDACCIO, '-c', 'command -v verdaccio')
  const url = `http://127.0.0.1:${await freePort()}/`
  const config = {
    listen: url,
    storage: join(folder, 'storage'),
    packages: { '@mtaio/*': { access: '$all', publish: '$all' } },
    web: { enable: false },
    log: { type: 'stdout', level: 'error' },
  }
  // JSON is YAML, too.
  writeFileSync(join(folder, 'verdaccio.yaml'), JSON.stringify(config))
  const server = spawn(process.execPath, [program, '--config', 'verdaccio.yaml'], { cwd: folder, stdio: 'inherit' })
  const exited = once(server, 'exit')
  const stop = async (): Promise<void> => {
    server.kill('SIGKILL')
    await exited
  }
  try {
    await vi.waitFor(() => fetch(new URL('-/ping', url)), { timeout: 120_000, interval: 200 })
  } catch (error) {
    await stop()
    throw error
  }
  return { url, stop }
}
