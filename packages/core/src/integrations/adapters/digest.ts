/** Returns a string's SHA-256 hash in base64. It uses Web Crypto because edge runtimes don't have `node:crypto`. */
export async function digestOf(text: string): Promise<string> {
  if (globalThis.crypto?.subtle === undefined) {
    // jsdom hides Web Crypto, but it runs on Node.js, so `node:crypto` is available.
    const hash = globalThis.process?.getBuiltinModule?.('node:crypto').createHash('sha256')
    if (hash) return hash.update(text).digest('base64')
  }
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))
  return new Uint8Array(digest).toBase64()
}

/**
 * Like {@link digestOf}, but keeps strings apart that differ only in lone surrogates, which UTF-8 turns into the same
 * character. Those strings are escaped first. The `~` isn't a base64 digit, so they can't collide with unescaped ones.
 */
export async function losslessDigestOf(text: string): Promise<string> {
  return /\p{Surrogate}/u.test(text) ? `~${await digestOf(JSON.stringify(text))}` : digestOf(text)
}
