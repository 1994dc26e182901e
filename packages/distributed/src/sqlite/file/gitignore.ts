/**
 * Maintains the `.gitignore` in a folder that mtaio created. It lists each cache's `-shm` and `-guard` files by name,
 * because a wildcard would also hide a user's file, such as `coast-guard`.
 *
 * Tailwind reads the files that Git doesn't ignore, which releases this process's lock on the `-shm` file. The next
 * process to open the cache then truncates it, and this one can die of `SIGBUS`. The database and its WAL aren't listed,
 * because `git add` and `npm pack` would silently omit a prebuilt cache.
 *
 * The `-guard` file must survive `git clean` along with the `-shm` file, or the next database would use that index while
 * other processes still use it for the deleted one.
 */
import { randomUUID } from 'node:crypto'
import { basename, dirname, join } from 'node:path'
import { fs } from '../../builtins.js'

/** The first line, which tells a generated file from a user's. */
const HEADER = '# Created by mtaio'
const SUFFIXES = ['-shm', '-guard']
/** The patterns that releases before 3.0 generated. */
const WILDCARDS = SUFFIXES.map((suffix) => `/*${suffix}`)

export function createGitignore(folder: string): void {
  try {
    fs().writeFileSync(join(folder, '.gitignore'), `${HEADER}\n/.gitignore\n`, { flag: 'wx' })
  } catch {
    // The cache works without it.
  }
}

/** Lists a cache's companion files in its folder's `.gitignore`, if mtaio generated that. */
export function addToGitignore(realPath: string): void {
  const folder = dirname(realPath)
  const path = join(folder, '.gitignore')
  try {
    const text = fs().readFileSync(path, 'utf8')
    const lines = text.replace(/\r?\n$/, '').split(/\r?\n/)
    // An editor may have added a byte order mark or trailing spaces, which Git ignores. `trim` removes both.
    if (lines[0]?.trim() !== HEADER) return
    const patterns = lines.map((line) => line.trimEnd())
    const missing = patternsFor(basename(realPath)).filter((pattern) => !patterns.includes(pattern))
    const kept = lines.filter((line) => !WILDCARDS.includes(line.trimEnd()))
    if (kept.length < lines.length) {
      // Other caches in the folder have relied on the wildcards. The rest add themselves when they're opened.
      const others = openDatabasesIn(folder).flatMap(patternsFor)
      replaceFile(
        path,
        toText([...kept, ...new Set([...missing, ...others.filter((each) => !patterns.includes(each))])]),
      )
    } else if (missing.length > 0) {
      // Append, because another process may be adding its own cache.
      fs().appendFileSync(path, (text.endsWith('\n') ? '' : '\n') + toText(missing))
    }
  } catch {
    // Most folders have no such file, and the cache works without it.
  }
}

function patternsFor(name: string): string[] {
  // A pattern can't contain a line break, so match it with `?`.
  const escaped = name.replace(/[\\*?[]/g, '\\$&').replace(/[\r\n]/g, '?')
  return SUFFIXES.map((suffix) => `/${escaped}${suffix}`)
}

function openDatabasesIn(folder: string): string[] {
  const names = new Set(fs().readdirSync(folder))
  return [...names].filter((name) => names.has(`${name}-wal`))
}

function toText(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}

/** Replaces a file atomically, so that neither Git nor another process sees it empty. */
function replaceFile(path: string, text: string): void {
  const draft = `${path}-${randomUUID()}`
  try {
    fs().writeFileSync(draft, text)
    fs().renameSync(draft, path)
  } finally {
    fs().rmSync(draft, { force: true })
  }
}
