import { readFileSync } from 'node:fs'
import { BaseSequencer } from 'vitest/node'

/**
 * Runs each project's SQLite tests consecutively. They may need another Node.js version, and Vitest replaces a worker
 * whenever the next file can't use it.
 */
export class SqliteFirstSequencer extends BaseSequencer {
  /** @param {import('vitest/node').TestSpecification[]} files */
  async sort(files) {
    const sqlite = new Set(files.filter(({ moduleId }) => readFileSync(moduleId, 'utf8').includes('needsSqlite')))
    const sorted = await super.sort(files)
    return sorted.sort(
      (a, b) => a.project.name.localeCompare(b.project.name, 'en') || Number(sqlite.has(b)) - Number(sqlite.has(a)),
    )
  }
}
