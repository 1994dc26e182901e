/** Totals line coverage by package, because Vitest's reporters only group files by their immediate folder. */
import { normalize, sep } from 'node:path'

/**
 * @param {Record<string, { lines: { covered: number, total: number } }>} summary the `json-summary` report, keyed by file path
 * @param {readonly import('./packages.mjs').Package[]} packages
 * @returns {string[]} one row for each package in the report
 */
export function coverageByPackage(summary, packages) {
  return packages.flatMap(({ folder, manifest }) => {
    const files = Object.entries(summary).filter(([path]) => normalize(path).startsWith(folder + sep))
    const covered = files.reduce((sum, [, { lines }]) => sum + lines.covered, 0)
    const total = files.reduce((sum, [, { lines }]) => sum + lines.total, 0)
    if (total === 0) return []
    return `${((100 * covered) / total).toFixed(1).padStart(7)}%  ${manifest.name} (${covered} of ${total} lines)`
  })
}
