/** Tests the services with a real cache and the embedded database, so they need no servers or mocks. */
import assert from 'node:assert/strict'
import { after, type TestContext, test } from 'node:test'
import { openCache } from '../src/cache.js'
import { openDatabase } from '../src/database.js'
import { IssueNotFound } from '../src/issues.js'
import { Tracker } from '../src/tracker.js'

const MARCH = Temporal.PlainDate.from('2030-03-01')
const APRIL = Temporal.PlainDate.from('2030-04-01')

const database = await openDatabase()
after(() => database.close())

/** Gives a test an empty table and its own cache, and fails the test if the cache reports an error. */
async function setUp(t: TestContext) {
  await database.write('truncate mtaio_tracker.issues restart identity')
  const cache = openCache()
  const errors: unknown[] = []
  cache.on('error', (error) => errors.push(error))
  t.after(async () => {
    await cache.close()
    assert.deepEqual(errors, [])
  })
  return { errors, trackerFor: (tenant: string) => new Tracker(cache, database, tenant) }
}

/** Calls every cached method. It returns JSON, because `deepEqual` treats any two Temporal dates as equal. */
async function readAll({ issues, reports }: Tracker): Promise<string> {
  const results = [issues.find(1), issues.find(2), issues.dueBy(MARCH), issues.dueBy(APRIL), reports.summary()]
  return JSON.stringify(await Promise.all(results), null, 2)
}

/** Returns what `readAll` gets from the database, by giving it an empty cache. */
async function readUncached(tenant: string): Promise<string> {
  await using empty = openCache()
  return await readAll(new Tracker(empty, database, tenant))
}

test("a later request gets the same results without a query, including their dates' types", async (t) => {
  const { trackerFor } = await setUp(t)
  await trackerFor('acme').issues.create('Ship it', MARCH)
  await trackerFor('acme').issues.create('Announce it', APRIL)
  await trackerFor('acme').issues.close(1)
  const loaded = await readAll(trackerFor('acme'))

  const read = t.mock.method(database, 'read')
  assert.equal(await readAll(trackerFor('acme')), loaded)
  const issue = await trackerFor('acme').issues.find(1)
  assert.ok(issue?.dueOn.equals(MARCH))
  assert.ok(issue?.closedAt instanceof Temporal.Instant)
  assert.equal(read.mock.callCount(), 0)
})

test('a list loads its uncached issues with one query, and reuses the cached ones', async (t) => {
  const { trackerFor } = await setUp(t)
  const { issues } = trackerFor('acme')
  for (const title of ['Plan it', 'Build it', 'Ship it']) await issues.create(title, MARCH)
  await issues.find(2)

  const read = t.mock.method(database, 'read')
  assert.equal((await issues.dueBy(MARCH)).length, 3)
  const parameters = read.mock.calls.map((call) => call.arguments[1])
  assert.deepEqual(parameters, [
    ['acme', '2030-03-01'],
    ['acme', [1, 3]],
  ])
})

test("a tenant never gets another's results", async (t) => {
  const { trackerFor } = await setUp(t)
  await trackerFor('acme').issues.create('Secret plan', MARCH)
  assert.match(await readAll(trackerFor('acme')), /Secret plan/)

  const { issues, reports } = trackerFor('globex')
  assert.equal(await issues.find(1), null)
  assert.deepEqual(await issues.dueBy(MARCH), [])
  assert.deepEqual(await reports.summary(), { open: 0, nextDueOn: null })
  await assert.rejects(issues.rename(1, 'Mine'), IssueNotFound)
  await assert.rejects(issues.close(1), IssueNotFound)
})

const WRITES: Record<string, (tracker: Tracker) => Promise<unknown>> = {
  create: ({ issues }) => issues.create('Announce it', APRIL),
  rename: ({ issues }) => issues.rename(1, 'Ship it today'),
  close: ({ issues }) => issues.close(1),
  closeAll: (tracker) => tracker.closeAll([1]),
}

for (const [name, write] of Object.entries(WRITES)) {
  test(`${name} leaves no stale result, and keeps other tenants' results cached`, async (t) => {
    const { trackerFor } = await setUp(t)
    await trackerFor('acme').issues.create('Ship it', MARCH)
    await readAll(trackerFor('globex'))

    const before = await readAll(trackerFor('acme'))
    await write(trackerFor('acme'))
    const cached = await readAll(trackerFor('acme'))
    assert.notEqual(cached, before)
    assert.equal(cached, await readUncached('acme'))

    const read = t.mock.method(database, 'read')
    await readAll(trackerFor('globex'))
    assert.equal(read.mock.callCount(), 0)
  })
}

test('create leaves no stale result if it throws after its insert has committed', async (t) => {
  const { trackerFor } = await setUp(t)
  await readAll(trackerFor('acme'))
  const write = database.write.bind(database)
  t.mock.method(database, 'write', async (...query: Parameters<typeof write>) => {
    await write(...query)
    throw new Error('the connection was lost')
  })

  await assert.rejects(trackerFor('acme').issues.create('Ship it', MARCH), /the connection was lost/)
  const cached = await readAll(trackerFor('acme'))
  assert.match(cached, /Ship it/)
  assert.equal(cached, await readUncached('acme'))
})

test("closeAll changes nothing if an issue doesn't exist", async (t) => {
  const { trackerFor } = await setUp(t)
  await trackerFor('acme').issues.create('Ship it', MARCH)
  const before = await readAll(trackerFor('acme'))

  await assert.rejects(trackerFor('acme').closeAll([1, 99]), IssueNotFound)
  assert.equal(await readAll(trackerFor('acme')), before)
  assert.equal(await readUncached('acme'), before)
})

test('a change that bypasses the services appears after ten minutes', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
  const { trackerFor } = await setUp(t)
  const { issues } = trackerFor('acme')
  await issues.create('Ship it', MARCH)
  await issues.find(1)
  await database.write("update mtaio_tracker.issues set title = 'Cancel it'")

  t.mock.timers.tick(9 * 60_000)
  assert.equal((await issues.find(1))?.title, 'Ship it')
  t.mock.timers.tick(2 * 60_000)
  assert.equal((await issues.find(1))?.title, 'Cancel it')
})

test("a result that can't be stored is still returned, and reported as an error", async (t) => {
  const { errors, trackerFor } = await setUp(t)
  class IssueEntity {
    id = 1
  }
  t.mock.method(database, 'read', async () => [new IssueEntity()])

  assert.equal((await trackerFor('acme').issues.find(1))?.id, 1)
  // Without this line, which removes the error, `setUp` would fail the test.
  assert.match(String(errors.pop()), /IssueEntity/)
})
