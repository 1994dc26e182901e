/** Returns the SHA-256 of a text in base64. Uses Web Crypto, because edge runtimes have no `node:crypto`. */
export async function digestOf(text: string): Promise<string> {
  if (globalThis.crypto?.subtle === undefined) {
    // jsdom hides Web Crypto, but runs on Node.
    const hash = globalThis.process?.getBuiltinModule?.('node:crypto').createHash('sha256')
    if (hash) return hash.update(text).digest('base64')
  }
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))
  return btoa(String.fromCharCode(...new Uint8Array(digest)))
}
