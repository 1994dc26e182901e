/** `npm run docs` builds the documentation site, and `npm run docs -- dev` starts its development server. */
import { become, pnpm, prepare } from './lib/run.mjs'

await prepare()
become('npx', ['-y', pnpm, '--filter', '@mtaio-private/docs', 'run', process.argv[2] ?? 'build'])
