/** `npm run record-release -- COMMIT` records the data that a release stores, in tests/releases/VERSION. */
import { delimiter, dirname } from 'node:path'
import { become, prepare } from './lib/run.mjs'
import { sqliteNode } from './lib/sqlite-node.mjs'

await prepare()
// The release writes an SQLite file, which Node 20 cannot do.
process.env.PATH = [dirname(sqliteNode()), process.env.PATH].join(delimiter)
become('npx', ['-y', 'tsx@4.23.16', 'tests/releases/record/main.ts', ...process.argv.slice(2)])
