/** With jsdom, Jest takes the browser's file for `#runtime`. */
beforeEach(() => jest.resetModules())

test.each([
  ['@mtaio/core', 'withLock'],
  ['@mtaio/core/postgres', 'followPostgres'],
  ['@mtaio/core/testing', 'cacheContract'],
  ['@mtaio/decorators', 'withCache'],
  ['@mtaio/distributed', 'createCache'],
  ['@mtaio/distributed/node', 'CacheNode'],
  ['@mtaio/distributed/sqlite', 'SqliteCache'],
])('%s loads without other entry points, and jest.spyOn can replace its %s export', (specifier, name) => {
  const original = require(specifier)[name]
  const spy = jest.spyOn(require(specifier), name).mockReturnValue('replaced')
  expect(require(specifier)[name]()).toBe('replaced')
  spy.mockRestore()
  expect(require(specifier)[name]).toBe(original)
})
