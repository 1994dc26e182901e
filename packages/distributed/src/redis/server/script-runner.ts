/**
 * Gets one server to run a script: by its digest, else by its text, else as an earlier release had it.
 *
 * The last way is for an embedded server of an earlier release, which has no Lua and knows scripts by their digests alone.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { Script, VersionedScript } from '../format/scripts.js'
import type { Answer } from '../transport/transport.js'

/** Sends a script, given by its text or its digest, with the keys and arguments of one call. */
export type SendScript = (command: 'EVAL' | 'EVALSHA', script: string) => Promise<Answer>

/** Whether an embedded server has refused a script that it does not know. */
export function isLuaRefusal(error: CacheError | undefined): boolean {
  return error?.message.includes('runs no Lua') === true
}

export class ScriptRunner {
  /** The latest release that the server can be of, as an index of `released`; `undefined` until it has needed a fallback. */
  #release: number | undefined

  /** Whether the server is known to be of a release that had another text for this script. */
  lacks(script: VersionedScript): boolean {
    return this.#likeliestDigestOf(script) !== script.sha1
  }

  /** The answer is a Lua refusal only if the server knows no release of the script. */
  run(script: Script | VersionedScript, send: SendScript): Promise<Answer> {
    const byDigest = send('EVALSHA', this.#likeliestDigestOf(script))
    return byDigest.then((answer) => (isUnknownDigest(answer) ? this.#runUnknown(script, send) : answer))
  }

  async #runUnknown(script: Script | VersionedScript, send: SendScript): Promise<Answer> {
    const byText = await send('EVAL', script.text)
    if (!isLuaRefusal(byText.error) || !('released' in script)) return byText

    for (const digest of new Set(script.released)) {
      if (digest === script.sha1) continue
      const answer = await send('EVALSHA', digest)
      if (isUnknownDigest(answer)) continue
      if (answer.error === undefined) this.#release = Math.max(this.#release ?? 0, script.released.indexOf(digest))
      return answer
    }
    return byText
  }

  /** Makes the next calls try the current scripts again. A new connection may lead to an upgraded server. */
  forgetFallbacks(): void {
    this.#release = undefined
  }

  /** A server that has needed one fallback knows released scripts only. Later commands overtake one that is sent again, so this spares the attempt. */
  #likeliestDigestOf(script: Script | VersionedScript): string {
    if (this.#release === undefined || !('released' in script)) return script.sha1
    return script.released[this.#release] ?? script.sha1
  }
}

function isUnknownDigest({ error }: Answer): boolean {
  return error?.code === 'NOSCRIPT'
}
