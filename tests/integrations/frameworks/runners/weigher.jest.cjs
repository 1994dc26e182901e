const { memoryLimit, TTLCache } = require('@mtaio/core')

// In jsdom, each of these refers to the window.
test.each([
  ['AbortController', () => new AbortController()],
  ['Blob', () => new Blob(['a'])],
  ['FormData', () => new FormData()],
])("memoryLimit doesn't charge %s for the global object", (_name, create) => {
  const cache = new TTLCache(memoryLimit('100kb'))
  cache.sync.set('key', { value: create() })
  expect(cache.sync.has('key')).toBe(true)
})
