/**
 * `npm run bench -- NAME [options]` runs a benchmark: a folder of benchmarks/ (`local`), or one of its programs (`local/memoized`).
 * Without a name it lists them.
 */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { removeDeveloperSettings } from './lib/environment.mjs'
import { become, prepare, root } from './lib/run.mjs'

const [name = '', ...options] = process.argv.slice(2)
const program = name.includes('/') ? name : `${name}/run`
if (existsSync(join(root, 'benchmarks', `${program}.ts`))) {
  const peers = `benchmarks/${name.split('/')[0]}/peers`
  await prepare('@mtaio-private/benchmarks', existsSync(join(root, peers)) ? peers : undefined)
  removeDeveloperSettings()
  become(process.execPath, ['--expose-gc', `benchmarks/dist/${program}.js`, ...options])
} else {
  const names = readdirSync(join(root, 'benchmarks')).filter((each) =>
    existsSync(join(root, 'benchmarks', each, 'run.ts')),
  )
  console.error(`npm run bench -- NAME, one of: ${names.join(', ')}; benchmarks/README.md describes them`)
  // Asking for the list isn't an error.
  if (name !== '') process.exitCode = 2
}
