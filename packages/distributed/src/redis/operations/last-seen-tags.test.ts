/** Remembering tags only saves round trips, so it must not use unbounded memory. */
import { expect, it } from 'vitest'
import { LastSeenTags } from './last-seen-tags.js'

it('forgets the oldest keys once their tags exceed 24 MB', () => {
  const lastSeen = new LastSeenTags()
  const megabyte = Array.from({ length: 512 }, () => 'x'.repeat(2080))
  for (let i = 0; i < 30; i++) lastSeen.note(`key ${i}`, megabyte)
  expect(lastSeen.of('key 0')).toBeUndefined()
  expect(lastSeen.of('key 25')).toBe(megabyte)
})

it('forgets a key whose entry has too many tags to be stored', () => {
  const lastSeen = new LastSeenTags()
  for (const length of [1, 1001]) lastSeen.note('key', Array(length).fill('x'))
  expect(lastSeen.of('key')).toBeUndefined()
})
