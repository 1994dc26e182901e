/** Records scrapes of real exporters, and evaluates PromQL expressions and alerts on them with promtool. */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Registry } from 'prom-client'
import { expect } from 'vitest'
import { findProgram, temporaryFolder } from '#kit/servers/redis-server.js'

const PROMTOOL = findProgram('promtool')

/** Returns whether promtool is installed. In CI, throws if it isn't. */
export function requirePromtool(): boolean {
  if (PROMTOOL === undefined && process.env.CI) throw new Error('promtool is not installed: run `.ci/install promtool`')
  return PROMTOOL !== undefined
}

export interface AlertRule {
  readonly alert: string
  readonly expr: string
  readonly for: string
}

/** An expression, and its expected values by label set, such as `{ '{cache_node="a"}': 1 }`. */
type Expectation = readonly [expression: string, values: Readonly<Record<string, number>>]

/** The series that Prometheus would store with its default scrape interval of 60 seconds. No real time passes. */
export class Scrapes {
  readonly #series = new Map<string, string[]>()
  #minutes = 0

  /**
   * @param targets - The exporters, by their `instance` label.
   * @param alerts - The rules that produce the `ALERTS` series.
   */
  constructor(
    private readonly targets: Readonly<Record<string, Pick<Registry, 'metrics'>>>,
    private readonly alerts: readonly AlertRule[],
  ) {}

  /** Adds one scrape per minute, and runs `traffic` before each. */
  async record(minutes: number, traffic?: () => Promise<unknown>): Promise<void> {
    for (const end = this.#minutes + minutes; this.#minutes < end; this.#minutes++) {
      await traffic?.()
      for (const [instance, target] of Object.entries(this.targets)) {
        for (const [, name, labels = '', value] of (await target.metrics()).matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)) {
          const series = `${name}{instance="${instance}",${labels}}`
          const values = this.#series.get(series) ?? []
          values[this.#minutes] = value!
          this.#series.set(series, values)
        }
      }
    }
  }

  /** Asserts the results of expressions at the time of the latest scrape. */
  expect(...expectations: Expectation[]): void {
    const folder = temporaryFolder()
    const test = {
      interval: '1m',
      // An underscore is a missing sample.
      input_series: Array.from(this.#series, ([series, values]) => ({
        series,
        values: Array.from(values, (value = '_') => value).join(' '),
      })),
      promql_expr_test: expectations.map(([expression, values]) => ({
        // promtool compares exactly, so remove floating-point errors. This also drops the metric's name.
        expr: `round(${expression}, 0.01)`,
        eval_time: `${this.#minutes - 1}m`,
        exp_samples: Object.entries(values).map(([labels, value]) => ({ labels, value })),
      })),
    }
    // JSON is valid YAML.
    writeFileSync(join(folder, 'rules.yml'), JSON.stringify({ groups: [{ name: 'cache', rules: this.alerts }] }))
    writeFileSync(join(folder, 'test.yml'), JSON.stringify({ rule_files: ['rules.yml'], tests: [test] }))
    const { status, stdout, stderr } = spawnSync(PROMTOOL!, ['test', 'rules', 'test.yml'], {
      cwd: folder,
      encoding: 'utf8',
    })
    expect.soft(status, stdout + stderr).toBe(0)
  }
}
