/** `npm run unit -- FILE` runs test files without the other checks. It installs first in a fresh clone, and takes vitest's flags. */
import { become, prepare } from './lib/run.mjs'

await prepare()
become('vitest', ['run', ...process.argv.slice(2)])
