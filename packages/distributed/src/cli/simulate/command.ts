/** `mtaio simulate`: replays request traces to compare each eviction policy's hit rate with the optimum. */
import { writeFile } from 'node:fs/promises'
import { CacheConfigError } from '@mtaio/exceptions'
import type { PolicyName } from '@mtaio/policies'
import { POLICY_NAMES, parsePolicy } from '../policy-names.js'
import { type Command, parseOptions, print } from '../terminal.js'
import { parseCacheSizes } from './cache-sizes.js'
import { drawChart } from './chart.js'
import { type Experiment, OPTIMUM, runExperiment } from './experiment.js'
import { Progress } from './progress.js'
import { formatReport } from './report.js'
import { parseDelimiter } from './trace/csv.js'
import { FORMAT_NAMES, parseFormat } from './trace/formats.js'
import type { TraceOptions } from './trace/layout.js'
import { STDIN } from './trace/lines.js'
import { readTrace } from './trace/read-trace.js'

export const simulate: Command = {
  help: `mtaio simulate TRACE...       Replay requests and show each eviction policy's hit rate. A trace can be a list of keys,
                              CSV, JSON Lines, an access log, or redis-cli monitor output, in UTF-8. A .gz file is
                              decompressed. Use - to read from standard input
  --policies NAMES            Comma-separated policies to compare (default: all):
                              ${POLICY_NAMES.join(', ')}
  --sizes SIZES               Cache sizes, as a percentage of all keys (1%), in entries (5000), or in bytes (64mb).
                              With --size-column, plain numbers are bytes (default: 0.1%,1%,10%)
  --key-column COLUMN         Column or JSON field that holds the key, by name or 1-based position
  --size-column COLUMN        Column or JSON field that holds the size in bytes (also: --size-of-entries)
  --delimiter CHARACTER       Column separator: a character, "tab", or "space" (default: auto-detect)
  --format FORMAT             Trace format: ${FORMAT_NAMES.join(', ')} (default: auto-detect)
  --json                      Print the results as JSON
  --svg FILE                  Also save the results as an SVG chart`,
  run: runSimulate,
}

const OPTIONS = [
  'policies',
  'sizes',
  'key-column',
  'size-column',
  'size-of-entries',
  'delimiter',
  'format',
  'svg',
] as const

async function runSimulate(args: string[]): Promise<void> {
  const { values, positionals: sources } = parseOptions(args, OPTIONS, ['json'], true)
  if (sources.length === 0) throw new CacheConfigError('specify a trace file, or - for standard input')
  if (sources.indexOf(STDIN) !== sources.lastIndexOf(STDIN)) {
    throw new CacheConfigError('standard input can be read only once: remove the extra -')
  }
  // Validate the options first, because reading a trace can take minutes.
  const policies = parsePolicies(values.policies ?? 'all')
  const sizes = parseCacheSizes(values.sizes ?? '0.1%,1%,10%')
  const options: TraceOptions = {
    format: values.format === undefined ? undefined : parseFormat(values.format),
    delimiter: values.delimiter === undefined ? undefined : parseDelimiter(values.delimiter),
    keyColumn: values['key-column'],
    sizeColumn: values['size-column'] ?? values['size-of-entries'],
    needsSizes: sizes.some(({ isBytes }) => isBytes),
  }

  const experiments: Experiment[] = []
  for (const source of sources) {
    const progress = new Progress(process.stderr)
    const experiment = await readTrace(source, options, progress.show)
      .then((trace) => runExperiment(trace, policies, sizes, progress.show))
      .finally(() => progress.clear())
    if (!values.json) print(`${experiments.length === 0 ? '' : '\n'}${formatReport(experiment)}`)
    experiments.push(experiment)
  }
  if (values.json) print(JSON.stringify({ traces: experiments }, null, 2))
  if (values.svg !== undefined) await writeChart(values.svg, experiments)
}

function parsePolicies(list: string): PolicyName[] {
  const names = list.split(',').map((name) => name.trim())
  const policies = names.flatMap((name) => {
    if (name.toLowerCase() === 'all') return POLICY_NAMES
    // The optimum is always shown.
    return name.toLowerCase() === OPTIMUM ? [] : parsePolicy(name)
  })
  return [...new Set(policies)]
}

async function writeChart(file: string, experiments: readonly Experiment[]): Promise<void> {
  try {
    await writeFile(file, drawChart(experiments))
  } catch (cause) {
    throw new CacheConfigError(`cannot write the chart to ${file}: ${(cause as Error).message}`, { cause })
  }
}
