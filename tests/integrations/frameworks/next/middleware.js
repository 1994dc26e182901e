/** Makes Next.js bundle the cache handler for the edge runtime. */
export function middleware() {}
