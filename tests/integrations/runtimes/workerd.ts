/** Runs a Worker in the newest workerd, the Cloudflare Workers runtime, which is installed from npm. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { builtinModules, createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

export interface Worker {
  /** Returns the response's JSON, or its status if the request failed. */
  ask(path: string): Promise<unknown>
  stop(): Promise<void>
}

/** Installs workerd, and returns the path of its executable. */
export function installWorkerd(folder: string): string {
  writeFileSync(join(folder, 'package.json'), '{"private":true}')
  execFileSync('npm', ['install', '--no-audit', '--no-fund', 'workerd@latest'], { cwd: folder, stdio: 'pipe' })
  return createRequire(join(folder, 'package.json'))('workerd').default
}

interface WorkerOptions {
  /** A file beside this one. */
  readonly file: string
  readonly date: string
  /** Bindings by name, each in workerd's configuration syntax, such as `text = "a"`. */
  readonly bindings: Readonly<Record<string, string>>
  /** Further fields of the Worker in workerd's configuration. */
  readonly fields?: string
}

/** The Worker can reach this machine only. */
export async function startWorker(program: string, parent: string, options: WorkerOptions): Promise<Worker> {
  const folder = mkdtempSync(join(parent, 'worker-'))
  await build({
    entryPoints: [fileURLToPath(new URL(options.file, import.meta.url))],
    outfile: join(folder, 'worker.mjs'),
    bundle: true,
    format: 'esm',
    target: 'es2022',
    conditions: ['workerd', 'worker', 'browser'],
    // The built files import Node.js modules with and without the `node:` prefix. Keep both forms external, as wrangler
    // does with `nodejs_compat`.
    external: ['node:*', ...builtinModules],
    // Ignore the workspace's `paths`, which point to the sources.
    tsconfigRaw: '{}',
  })
  writeFileSync(join(folder, 'config.capnp'), configOf(options))
  const child = spawn(program, ['serve', 'config.capnp', '--control-fd=3'], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  })
  let log = ''
  child.stderr!.on('data', (chunk) => {
    log += chunk
  })
  const closed = once(child, 'close')
  const [message] = await Promise.race([once(child.stdio[3]!, 'data'), closed])
  if (child.exitCode !== null) throw new Error(`workerd did not start: ${log}`)
  const { port } = JSON.parse(String(message))
  return {
    async ask(path) {
      const response = await fetch(`http://127.0.0.1:${port}${path}`)
      return response.ok ? response.json() : response.status
    },
    async stop() {
      child.kill('SIGKILL')
      await closed
    },
  }
}

function configOf({ date, bindings, fields = '' }: WorkerOptions): string {
  const texts = Object.entries(bindings).map(([name, text]) => `(name = "${name}", ${text})`)
  return `using Workerd = import "/workerd/workerd.capnp";
    const config :Workerd.Config = (
      services = [
        (name = "internet", network = (allow = ["local"])),
        (name = "main", worker = (
          modules = [(name = "worker.mjs", esModule = embed "worker.mjs")],
          compatibilityDate = "${date}",
          bindings = [${texts.join(', ')}],
          ${fields}
        )),
      ],
      sockets = [(name = "http", address = "127.0.0.1:0", http = (), service = "main")],
    );`
}
