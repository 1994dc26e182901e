/** `npm run record-release -- COMMIT` records the data that a release stores, in tests/releases/VERSION. */
import { become, prepare } from './lib/run.mjs'

await prepare()
become('npx', ['-y', 'tsx@4.23.16', 'tests/releases/record/main.ts', ...process.argv.slice(2)])
