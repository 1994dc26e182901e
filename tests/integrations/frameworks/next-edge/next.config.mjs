import config, { LEAN_BUILD } from '../next/next.config.mjs'

// An application of its own, because Next.js refuses edge routes beside 'use cache'.
export default { ...config, experimental: LEAN_BUILD }
