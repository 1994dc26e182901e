/** Runs `memoize` in a process whose global `Promise` is Bluebird, which calls back late. Needs `npm run build`. */
import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'

const REPLACE = "global.Promise = require('bluebird')"
const IMPORT = `
  const { TTLCache } = require('@mtaio/core')
  const { memoize } = require('@mtaio/decorators')`
const PROGRAM = `
  const ADMIN = { name: 'admin' }
  let runs = 0
  const isAdmin = memoize(new TTLCache(), async (query) => {
    runs++
    return query.role === ADMIN
  })
  async function main() {
    const results = []
    for (const id of [1, 2, 2]) results.push(await isAdmin({ id, role: ADMIN }))
    console.log(JSON.stringify({ results, runs }))
  }
  main()`

it.each([
  ['before', [REPLACE, IMPORT, PROGRAM]],
  ['after', [IMPORT, REPLACE, PROGRAM]],
])("a function runs once per key, with the caller's own objects, if Bluebird is loaded %s mtaio", (_order, parts) => {
  const { stdout, stderr } = spawnSync(process.execPath, ['-e', parts.join('\n')], {
    cwd: new URL('.', import.meta.url),
    encoding: 'utf8',
  })
  expect({ stdout, stderr }).toEqual({ stdout: '{"results":[true,true,true],"runs":2}\n', stderr: '' })
})
