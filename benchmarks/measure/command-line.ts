/** Command-line helpers shared by the benchmarks. */
import { Command, InvalidArgumentError } from 'commander'

export function benchmarkCommand(name: string, description: string): Command {
  // Servers are killed on 'exit', which a signal alone does not emit.
  process.once('SIGINT', () => process.exit(130))
  process.once('SIGTERM', () => process.exit(143))
  return new Command(`npm run bench -- ${name}`).description(description)
}

/** Whether the benchmark was run without options. Only such a run replaces the stored result. */
export function hasDefaultOptions(): boolean {
  return process.argv.length === 2
}

export function positiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a positive integer.')
  return Number(text)
}

/** Parses comma-separated numbers. */
export function positiveIntegers(text: string): number[] {
  return text.split(',').map(positiveInteger)
}

/** Returns a parser of comma-separated names. */
export function someOf<N extends string>(names: readonly N[]): (text: string) => N[] {
  return (text) => {
    const chosen = text.split(',') as N[]
    if (chosen.every((name) => names.includes(name))) return chosen
    throw new InvalidArgumentError(`Choose from ${names.join(', ')}.`)
  }
}
