/** Returns a string's SHA-256 hash in base64. It uses Web Crypto because edge runtimes don't have `node:crypto`. */
export async function digestOf(text: string): Promise<string> {
  if (globalThis.crypto?.subtle === undefined) {
    // jsdom hides Web Crypto, but it runs on Node.js, so `node:crypto` is available.
    const hash = globalThis.process?.getBuiltinModule?.('node:crypto').createHash('sha256')
    if (hash) return hash.update(text).digest('base64')
  }
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))
  return btoa(String.fromCharCode(...new Uint8Array(digest)))
}
