/** `npm run example -- NAME`: installs what is missing, builds the packages, and starts the application in `examples/NAME`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { become, prepare, root } from './lib/run.mjs'

const [name, ...args] = process.argv.slice(2)
const names = readdirSync(join(root, 'examples')).filter(canStart)
if (!names.includes(name)) {
  console.error(`Usage: npm run example -- NAME, where NAME is one of: ${names.join(', ')}`)
  // Asking for the list isn't an error.
  process.exit(name === undefined ? 0 : 1)
}
const folder = `examples/${name}`
// An example with a lockfile of its own brings a framework that is no part of the workspace.
await prepare('./packages/*', existsSync(join(root, folder, 'pnpm-lock.yaml')) ? folder : undefined)
become('npm', ['start', '--silent', '--prefix', folder, '--', ...args])

function canStart(name) {
  const manifest = join(root, 'examples', name, 'package.json')
  return existsSync(manifest) && JSON.parse(readFileSync(manifest, 'utf8')).scripts?.start !== undefined
}
