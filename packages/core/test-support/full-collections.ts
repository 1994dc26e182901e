/**
 * Builds a program that makes `count` calls, 64 at a time, and prints how many full garbage collections they caused. Needs `--expose-gc`.
 *
 * @param call - an expression that returns a promise; `i` counts the calls
 */
export const fullCollections = (count: number, call: string) => `
  import { constants, PerformanceObserver } from 'node:perf_hooks'
  let collections = 0
  new PerformanceObserver((list) => {
    for (const { detail } of list.getEntries()) collections += Number(detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR)
  }).observe({ entryTypes: ['gc'] })
  const pause = () => new Promise((resolve) => setTimeout(resolve, 50))
  const run = async (count) => {
    let next = 0
    const lane = async () => {
      for (let i = next++; i < count; i = next++) await ${call}
    }
    await Promise.all(Array.from({ length: 64 }, lane))
  }
  await run(20_000)
  await pause()
  gc()
  await pause()
  collections = 0
  await run(${count})
  await pause()
  console.log(collections)`
