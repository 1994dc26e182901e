/**
 * Fingerprints for results whose key has a name that a minifier chose. The next build may give that name to another function.
 *
 * The source of the function does not tell them apart: `async t=>n(t)` is another function wherever `n` is. So such a result
 * belongs to the build, which is known by the contents of the scripts that were running when the function was wrapped. Where
 * these cannot be read, it belongs to this process.
 *
 * The fingerprint is stored beside the result and not in the key, so a deletion reaches the results of every build.
 */
import { bareCodeOf } from '@mtaio/core/engine'
import { nodeModule } from '../keys/node-modules.js'
import { sha256 } from '../keys/sha256.js'

/** 64 bits. Only the few builds that share a cache at one time must differ. */
const FINGERPRINT_LENGTH = 16
/** Enough frames to get from here to the code that calls `withCache` through helpers of its own. */
const STACK_FRAMES = 16

export interface Fingerprint {
  readonly text: string
  /** Whether the build is not known, so that no other process shares the results. */
  readonly isOfProcess: boolean
}

/**
 * Whether a minifier may have chosen the name of a function or class. Minifiers need up to three characters. People choose
 * names of three, too, such as `get`: those are told by the space before the body.
 */
export function hasMinifiedName(named: object): boolean {
  let verdict = verdicts.get(named)
  if (verdict === undefined) {
    const { name } = named as { name?: unknown }
    const length = typeof name === 'string' ? name.replace(/^(bound )+/, '').length : 0
    verdict = length === 3 ? !hasSpaceBeforeBody(sourceOf(named)) : length === 1 || length === 2
    verdicts.set(named, verdict)
  }
  return verdict
}

function hasSpaceBeforeBody(source: string): boolean {
  const pattern = /^[^{=]*\s[{=]/
  return pattern.test(source) || pattern.test(bareCodeOf(source))
}

/** The build that wraps a function. It is made when that happens, and reads the scripts when it is first asked. */
export class Build {
  /** Those on the stack, the innermost first. */
  readonly scripts = runningScripts()
  readonly #loadedAt = Date.now()
  /** By function or class. `undefined`: it is in none of the scripts. */
  readonly #digests = new WeakMap<object, string | undefined>()

  /** Returns the fingerprint of a function or class with a minified name. */
  fingerprintOf(named: object): Fingerprint {
    const digest = this.#digestOf(named)
    return { text: digest ?? processId(), isOfProcess: digest === undefined }
  }

  /**
   * Returns the fingerprint of an argument's class with a minified name. One from another script, such as that of dayjs, is
   * known by its source: it was minified once, and not with each build.
   */
  fingerprintOfArgument(named: object): string {
    return this.#digestOf(named) ?? digestOfSource(named)
  }

  #digestOf(named: object): string | undefined {
    if (!this.#digests.has(named)) this.#digests.set(named, this.#read(sourceOf(named)))
    return this.#digests.get(named)
  }

  #read(source: string): string | undefined {
    const [files, crypto] = [nodeModule('node:fs'), nodeModule('node:crypto')]
    if (files === undefined || crypto === undefined) return undefined
    try {
      const digests: string[] = []
      let hasSource = false
      for (const script of this.scripts) {
        const path = script.startsWith('file:') ? new URL(script) : script
        const content = files.readFileSync(path)
        const { ctimeMs } = files.statSync(path)
        // A deployment has replaced the file, and this process still runs the old one.
        if (Math.floor(ctimeMs) > this.#loadedAt) return undefined
        const version = `${ctimeMs} ${content.length} ${script}`
        const digest = scriptDigests.get(version) ?? crypto.createHash('sha256').update(content).digest('hex')
        scriptDigests.set(version, digest)
        digests.push(digest)
        hasSource ||= content.includes(source)
      }
      return hasSource ? shortDigest([...digests.sort(), source].join()) : undefined
    } catch {
      // The file is gone, or the runtime denies reading it.
      return undefined
    }
  }
}

const verdicts = new WeakMap<object, boolean>()
const scriptDigests = new Map<string, string>()
const sourceDigests = new WeakMap<object, string>()

/** Returns the paths and file URLs of the scripts on the stack. Only V8 and Bun tell them. */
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
    // `Error` is frozen.
    return []
  } finally {
    Reflect.set(Error, 'prepareStackTrace', prepareStackTrace)
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit)
  }
}

let idOfProcess: string | undefined

/** Drawn on first use: Cloudflare Workers allow no random number at module scope. */
function processId(): string {
  idOfProcess ??= shortDigest(`${Math.random()} ${Math.random()} ${Date.now()}`)
  return idOfProcess
}

function digestOfSource(named: object): string {
  const digest = sourceDigests.get(named) ?? shortDigest(sourceOf(named))
  sourceDigests.set(named, digest)
  return digest
}

export function sourceOf(named: object): string {
  return Function.prototype.toString.call(named)
}

export function shortDigest(text: string): string {
  return sha256(text).slice(0, FINGERPRINT_LENGTH)
}
