/** `npm run unit -- FILE` runs test files without the other checks. It installs first in a fresh clone, and takes vitest's flags. */
import { deepSetupHint } from './lib/deep-setup.mjs'
import { become, prepare, root } from './lib/run.mjs'

const args = process.argv.slice(2)
await prepare()
process.once('exit', (code) => {
  const hint = code === 0 ? undefined : deepSetupHint(args, root)
  if (hint !== undefined) console.error(hint)
})
become('vitest', ['run', ...args])
