/** Resolves a path or version to a Node.js binary. Versions are fetched from npm's `node` package. */
import { execFileSync } from 'node:child_process'

export function nodeBinary(pathOrVersion: string): string {
  if (!/^\d+(\.\d+)*$/.test(pathOrVersion)) return pathOrVersion
  const command = ['-y', '-p', `node@${pathOrVersion}`, 'node', '-p', 'process.execPath']
  return execFileSync('npx', command, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim()
}
