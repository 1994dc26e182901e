/** Programs keep working: the types of every recorded release are still there. Additions need no change here. */
import { expect, it } from 'vitest'
import { breaksSince } from './api/breaks.js'
import { readReleases } from './recorded.js'

it.each(readReleases())('the sources offer all that $version declares', (release) => {
  expect(breaksSince(release, 'sources'), 'keep it, and mark it @deprecated if it has a successor').toEqual([])
})
