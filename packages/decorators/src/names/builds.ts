/**
 * Identifies classes with minified names, because the next build may give a name to a different class.
 *
 * A class's source isn't enough: what `class extends t{table=n}` reads depends on `n`. Its digest therefore covers the
 * whole build, by hashing the scripts that were on the stack when the function was wrapped. A mark for each process would
 * be simpler, but then a build's own processes couldn't share results.
 */
import { bareCodeOf } from '@mtaio/core/engine'
import { sourceOf } from '../keys/function-source.js'
import { nodeModule } from '../keys/node-builtins.js'
import { sha256 } from '../keys/sha256.js'

/** The length in hex digits. 64 bits is enough to distinguish the few builds that share a cache at any time. */
const DIGEST_LENGTH = 16
/**
 * Enough stack frames to reach the application code, even if it calls `withCache` through its own wrapper functions.
 */
const STACK_FRAMES = 16

/**
 * Whether a class name looks minified. One- and two-character names always do. A three-character name could
 * be real, such as `get`, so it only counts if the source also has no whitespace before the body.
 */
export function hasMinifiedName(named: object): boolean {
  const { length } = (named as { name: string }).name
  return length === 3 ? !hasSpaceBeforeBody(sourceOf(named)) : length < 3
}

function hasSpaceBeforeBody(source: string): boolean {
  const pattern = /^[^{=]*\s[{=]/
  return pattern.test(source) || pattern.test(bareCodeOf(source))
}

/**
 * Identifies the application build that wrapped a function. It captures the stack at that point, and reads the script
 * files lazily.
 */
export class Build {
  /** The scripts that were on the stack when the function was wrapped, innermost first. */
  readonly #scripts = runningScripts()
  readonly #loadedAt = Date.now()

  /** Returns a digest of the class and its build, or `undefined` if its source isn't in the scripts. */
  digestOf(type: object): string | undefined {
    const source = sourceOf(type)
    const [files, crypto] = [nodeModule('node:fs'), nodeModule('node:crypto')]
    if (files === undefined || crypto === undefined) return undefined
    try {
      const digests: string[] = []
      let hasSource = false
      for (const script of this.#scripts) {
        const path = script.startsWith('file:') ? new URL(script) : script
        const content = files.readFileSync(path)
        const { ctimeMs } = files.statSync(path)
        // A deployment has replaced the file, so it no longer matches the code that this process is running.
        if (Math.floor(ctimeMs) > this.#loadedAt) return undefined
        const version = `${ctimeMs} ${content.length} ${script}`
        const digest = scriptDigests.getOrInsertComputed(version, () =>
          crypto.createHash('sha256').update(content).digest('hex'),
        )
        digests.push(digest)
        hasSource ||= content.includes(source)
      }
      return hasSource ? shortDigest([...digests.sort(), source].join()) : undefined
    } catch {
      // The script was deleted, or the runtime doesn't allow reading it.
      return undefined
    }
  }
}

const scriptDigests = new Map<string, string>()

/** Returns the paths and file URLs of the scripts on the stack. Only V8 and Bun expose them. */
function runningScripts(): string[] {
  if (nodeModule('node:fs') === undefined) return []
  const { prepareStackTrace, stackTraceLimit } = Error
  try {
    Error.stackTraceLimit = STACK_FRAMES
    Error.prepareStackTrace = (_error, frames) => frames.map((frame) => frame.getFileName())
    const names: unknown = new Error().stack
    return Array.isArray(names)
      ? [...new Set<string>(names)].filter((name) => /^(file:|[/\\]|\w:[/\\])/.test(name))
      : []
  } catch {
    // The stack can't be inspected if `Error` is frozen.
    return []
  } finally {
    Reflect.set(Error, 'prepareStackTrace', prepareStackTrace)
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit)
  }
}

export function shortDigest(text: string): string {
  return sha256(text).slice(0, DIGEST_LENGTH)
}
