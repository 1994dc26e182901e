/**
 * `node scripts/policies-page.mjs TRACE…`: replays traces through every policy and writes benchmarks/hit-rates.md and the chart
 * of packages/policies/README.md. The traces stay where they are; only what was measured is kept.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { prepare, root } from './lib/run.mjs'
import { align } from './options-page.mjs'

const PAGE = `${root}benchmarks/hit-rates.md`
const CHART = 'assets/policies.svg'
const BEGIN = '<!-- measured: scripts/policies-page.mjs -->'
const END = '<!-- end of what was measured -->'
const SIZES = '0.1%,1%,10%,30%'

const traces = process.argv.slice(2)
if (traces.length === 0) {
  console.error('name the traces: node scripts/policies-page.mjs web.log.gz disk.csv')
  process.exit(2)
}
await prepare('@mtaio/distributed')
const cli = `${root}packages/distributed/dist/cli.js`
const options = ['--sizes', SIZES, '--json', '--svg', `${root}docs/${CHART}`]
const json = execFileSync(process.execPath, [cli, 'simulate', ...traces, ...options], {
  encoding: 'utf8',
  maxBuffer: 2 ** 26,
  stdio: ['ignore', 'pipe', 'inherit'],
})
const measured = JSON.parse(json)
const page = readFileSync(PAGE, 'utf8')
const begin = page.indexOf(BEGIN)
const end = page.indexOf(END)
if (begin < 0 || end < begin) throw new Error(`${PAGE} lacks its marks, ${BEGIN} and ${END}`)
writeFileSync(PAGE, `${page.slice(0, begin)}${BEGIN}\n\n${sectionOf(measured)}\n${page.slice(end)}`)
console.error(`benchmarks/hit-rates.md and docs/${CHART} are written`)

function sectionOf({ traces }) {
  return `![Hit rate against size, for each policy and trace](../docs/${CHART})\n\n${traces.map(tableOf).join('\n\n')}\n`
}

function tableOf({ trace, requests, uniqueKeys, sizes, rows }) {
  const cells = [
    ['', ...sizes.map(({ size, capacity }) => `${size} = ${capacity.toLocaleString('en')}`)],
    ...rows.map(({ policy, results }) => [policy, ...results.map(({ hitRatio }) => (100 * hitRatio).toFixed(2))]),
  ]
  const title = `**${trace.replace(/\.gz$/, '')}**: ${requests.toLocaleString('en')} requests for ${uniqueKeys.toLocaleString('en')} keys; hit rate, %`
  return `${title}\n\n${align(cells)}`
}
