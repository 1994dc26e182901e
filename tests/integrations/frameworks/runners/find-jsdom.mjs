/** Lets the workspace's Vitest import jsdom, which is installed only with the frameworks. */
import { register } from 'node:module'
import { isMainThread } from 'node:worker_threads'

if (isMainThread) register(import.meta.url)

export function resolve(name, context, next) {
  return next(name, name === 'jsdom' ? { ...context, parentURL: import.meta.url } : context)
}
