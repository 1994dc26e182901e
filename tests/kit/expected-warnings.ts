/** Stops Node.js from printing the warnings that tests cause on purpose. Listeners still receive them. */

const EXPECTED = [
  // Tests of common mistakes.
  /^`keyThis` of owner\(\) returned undefined/,
  /^instances of .* share the results of/,
  /^a write may miss results in /,
  /^ttl: 1000 seconds is/,
  /^a transaction's block ended without commit\(\)/,
  /^loading 'foreign' in the namespace/,
  /^a load has blocked its key/,
  /^close\(\) canceled a background refresh/,
  /^each caller that waited for .* runs it again/,
  // Tests of failures without an error listener.
  /^verifyHits could not check the hit on 'a'/,
  /^the lock had expired or was removed when its function ended/,
  /^@mtaio\/core\/http: Error: down/,
  /^@mtaio\/core\/next: CacheClosedError/,
  /^a callback or background task failed: CacheLoadError: refreshing 'a'/,
  /^cannot connect to 127\.0\.0\.1:\d+: nothing is listening/,
]

for (const print of process.listeners('warning')) {
  process.off('warning', print).on('warning', (warning) => {
    if (!EXPECTED.some((pattern) => pattern.test(warning.message))) print(warning)
  })
}
