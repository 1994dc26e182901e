/** Runs the tests in this process and counts them. */
import { availableParallelism } from 'node:os'

/**
 * @param {readonly string[]} filters parts of the paths of test files; none runs all
 * @param {{ isDeep: boolean }} options whether `*.deep.test.ts` files run, too
 */
export async function runTests(filters, { isDeep }) {
  const { startVitest } = await import('vitest/node')
  // Quick tests spend a third of their time waiting for servers, so one more worker than cores keeps the cores busy.
  const quick = { project: ['isolated', 'shared'], maxWorkers: availableParallelism() + 1 }
  const vitest = await startVitest('test', filters, { watch: false, ...(isDeep ? {} : quick) })
  await vitest.close()
  return countTests(vitest.state.getTestModules(), vitest.state.getUnhandledErrors())
}

/** Counts tests. What fails outside of a test counts as one failure: a file that does not load, an unhandled error, no test at all. */
export function countTests(modules, errors) {
  const count = (module, state) => [...module.children.allTests(state)].length
  let passed = 0
  let failed = errors.length
  let skipped = 0
  for (const module of modules) {
    passed += count(module, 'passed')
    failed += count(module, 'failed') || (module.ok() ? 0 : 1)
    // A test stays pending if its worker dies before it.
    skipped += count(module, 'skipped') + count(module, 'pending')
  }
  return { passed, failed: passed + failed === 0 ? 1 : failed, skipped }
}
