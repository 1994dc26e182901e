/** Runs `npm run demo`, which is often the first thing that a new user sees. */
import { expect, it } from 'vitest'
import { root, run } from '../packaging/application.js'

it('the demo introduces itself, has no stale reads or errors, and prints rows that add up to its total', async () => {
  const output = await run(root, process.execPath, 'scripts/demo.mjs')
  expect(output).toMatch(/^This demo .*^Disconnected .*^Reconnected /ms)

  const rows = [...output.matchAll(/^ +\d+ +(\d+) .* ms$/gm)]
  const total = rows.reduce((sum, [, requests]) => sum + Number(requests), 0)
  expect(rows).toHaveLength(12)
  expect(output.split('\n').slice(-2)).toEqual([
    `${total} requests: 0 stale reads, 0 errors.`,
    '0 of the 300 deleted entries have come back.',
  ])
})
