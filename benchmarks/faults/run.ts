/**
 * `npm run faults` injects failures into real servers and checks what the clients saw. The seed determines the schedule
 * but not the exact order of events, so a round that breaks a guarantee saves its history to a file. The exit code is
 * then 1.
 */
import { writeFileSync } from 'node:fs'
import { Option } from 'commander'
import { benchmarkCommand, hasDefaultOptions, positiveInteger, someOf } from '../measure/command-line.js'
import { resultPath, saveResult } from '../measure/result-file.js'
import { runCampaign } from './campaign.js'
import type { Engine } from './member.js'
import { ATTACKS, type Attack, PROFILES, WEAK } from './profile.js'
import { historyOf, linesOf } from './report.js'
import { faultTable, summarize } from './results.js'
import type { Round } from './round.js'

interface Options {
  readonly seconds: number
  readonly nodes: string
  readonly engine: Engine
  readonly seed: number
  readonly only: readonly string[]
  readonly attacks: readonly Attack[]
  readonly weak?: true
}

const NAMES = PROFILES.map(({ name }) => name)

const program = benchmarkCommand('faults', 'Kills, pauses, and disconnects servers, and checks what their clients saw.')
  .option('--seconds <n>', 'how long to keep starting new rounds', positiveInteger, 420)
  .addOption(new Option('--nodes <n>', 'processes').choices(['3', '5']).default('3'))
  .addOption(new Option('--engine <name>', 'type of server').choices(['redis', 'node']).default('redis'))
  .option('--seed <n>', 'seed for the fault schedule', positiveInteger, 1)
  .option('--only <a,b>', 'client settings to test', someOf(NAMES), NAMES)
  .option('--attacks <a,b>', 'faults to inject', someOf(ATTACKS), [...ATTACKS])
  .option('--weak', 'use weak settings to verify that the checkers find violations')
const { seconds, nodes, engine, seed, only, attacks, weak } = program.parse().opts<Options>()

const profiles = (weak ? [WEAK] : PROFILES.filter(({ name }) => only.includes(name)))
  .map((profile) => ({ ...profile, attacks: profile.attacks.filter((attack) => attacks.includes(attack)) }))
  .filter((profile) => profile.attacks.length > 0)
if (profiles.length === 0) program.error('error: these settings cannot be combined with these faults')

const rounds = await runCampaign({ engine, seconds, seed, profiles, nodes: Number(nodes), onRound })
const results = { summaries: summarize(rounds) }
console.log(`\n${engine}, ${nodes} processes, seed ${seed}, ${seconds} s\n\n${faultTable(results)}`)
saveResult('faults', results, { isComplete: hasDefaultOptions(), usesRedis: engine === 'redis' })

function onRound(round: Round): void {
  const lines = linesOf(round)
  console.error(lines.join('\n'))
  if (round.violations.length === 0) return
  process.exitCode = 1
  const file = resultPath(`faults-seed-${seed}-round-${round.number}.log`)
  writeFileSync(file, `${[...lines, ...historyOf(round)].join('\n')}\n`)
  console.error(`  its calls are in ${file}`)
}
