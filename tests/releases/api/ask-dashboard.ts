/** Starts the dashboard of an `mtaio` command, and reports its responses. */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { RecordedApi } from '../recorded.js'

type Routes = RecordedApi['dashboardRoutes']

/** Returns those of `paths` that the dashboard serves. */
export async function askDashboard(command: string, node: string, paths: readonly string[]): Promise<Routes> {
  const args = [command, 'dashboard', '--nodes', node, '--port', '0']
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    for await (const line of createInterface(child.stdout)) {
      const origin = /http:\/\/[^/\s]+/.exec(line)?.[0]
      if (origin !== undefined) return await routesOf(origin, paths)
    }
    throw new Error('the dashboard ended before it printed its address')
  } finally {
    child.kill('SIGKILL')
  }
}

async function routesOf(origin: string, paths: readonly string[]): Promise<Routes> {
  const routes: Routes = {}
  for (const path of paths) {
    const response = await fetch(origin + path)
    const body = await response.text()
    if (!response.ok) continue
    const [type] = (response.headers.get('content-type') ?? '').split(';')
    routes[path] = type === 'application/json' ? { type, fields: Object.keys(JSON.parse(body)) } : { type }
  }
  return routes
}
