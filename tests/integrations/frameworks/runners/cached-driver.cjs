/** A user's test of `cachedDriver` under Jest's fake timers. The pool of pg itself needs the real `nextTick`. */
const FAKE = { doNotFake: ['nextTick'] }
const connectionString = process.env.POSTGRES_URL

afterEach(() => void jest.useRealTimers())

test.each(['before', 'after'])('cachedDriver works with timers that are faked %s the import', async (faked) => {
  jest.resetModules()
  if (faked === 'before') jest.useFakeTimers(FAKE)
  const pg = require('pg')
  const { cachedDriver } = require('@mtaio/core/pg')
  const { postgresSetup } = require('@mtaio/core/postgres')
  jest.useFakeTimers(FAKE)

  const plain = new pg.Pool({ connectionString })
  await plain.query(`create table ${faked} (name text); insert into ${faked} values ('first')`)
  await plain.query(postgresSetup({ [faked]: [] }))
  const { driver, cached, sync, getStats, close } = cachedDriver(pg, { connectionString })
  const pool = new driver.Pool({ connectionString })
  const read = async () => (await cached(() => pool.query(`select name from ${faked}`))).rows[0].name

  const steps = {
    'after sync()': sync,
    'after the timers have moved': () => jest.advanceTimersByTime(151),
    'after the date was set': () => jest.setSystemTime(new Date('2001-01-01')),
    'after the real timers are back': () => jest.useRealTimers(),
  }
  for (const [name, step] of Object.entries(steps)) {
    jest.advanceTimersByTime(2000)
    const { hits } = getStats()
    while (getStats().hits === hits) await read()
    await plain.query(`update ${faked} set name = $1`, [name])
    await step()
    expect(await read()).toBe(name)
  }
  jest.useFakeTimers(FAKE)
  await Promise.all([close(), pool.end(), plain.end()])
})
