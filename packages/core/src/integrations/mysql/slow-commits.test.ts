import { expect, it } from 'vitest'
import { type Repeats, takeDue, withCommits } from './slow-commits.js'

const HOUR = 3_600_000

/** Polls every 100 ms for two hours, and returns the times at which `users` was invalidated. */
function repeatTimes(bytes: number): number[] {
  let repeats = withCommits({}, [{ bytes, changes: { users: ['id=1'] } }], 0)
  const times: number[] = []
  for (let now = 0; now < 2 * HOUR; now += 100) {
    const { changes, remaining } = takeDue(repeats, {}, now, false)
    if ('users' in changes) times.push(now)
    repeats = remaining
  }
  expect(repeats).toEqual({})
  return times
}

it('repeats a commit at growing intervals, for a time that depends on its size', () => {
  expect(repeatTimes(1_000_000)).toEqual([1000, 2000, 3000, 4500, 6800, 10_000])
  const longest = repeatTimes(1e12)
  expect([longest.length, longest.at(-1)]).toEqual([21, HOUR])
})

it("repeats on every sync(), beside the poll's own changes, and keeps its schedule", () => {
  const repeats = withCommits({}, [{ bytes: 1e6, changes: { users: ['id=1'], posts: ['id=5'] } }], 0)
  expect(takeDue(repeats, { users: ['id=2'], posts: null }, 10, true)).toEqual({
    changes: { users: ['id=2', 'id=1'], posts: null },
    remaining: repeats,
  })
})

it("merges a table's commits, and falls back to the whole table above 100 keys", () => {
  const keys = Array.from({ length: 100 }, (_, id) => `id=${id}`)
  let repeats: Repeats = withCommits({}, [{ bytes: 1e8, changes: { users: keys, posts: ['id=1'] } }], 0)
  repeats = withCommits(repeats, [{ bytes: 1e6, changes: { users: ['id=100'], posts: ['id=2'] } }], 5000)
  expect(repeats).toMatchObject({ users: { keys: null }, posts: { keys: ['id=1', 'id=2'], until: 1_000_000 } })
})
