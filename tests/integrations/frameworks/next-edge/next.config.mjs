import config, { LEAN_BUILD } from '../next/next.config.mjs'

// This is a separate application because Next.js doesn't allow edge routes together with 'use cache'.
export default { ...config, experimental: LEAN_BUILD }
