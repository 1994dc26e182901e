import { appendFile } from 'node:fs/promises'
import { type Cache, TTLCache } from '@mtaio/core'
import { beforeEach, describe, expect, it } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import { minifiedBuild } from '../../test-support/minified-builds.js'
import { hasMinifiedName } from './builds.js'

let store: Cache
beforeEach(() => {
  store = asShared(new TTLCache())
})

describe.each(['bySubclass', 'byArgument'] as const)('%s', (find) => {
  it("two minified builds don't share results, although processes of one build do", async () => {
    const [salaries, profiles] = await Promise.all([minifiedBuild('salary'), minifiedBuild('profile')])
    expect(await salaries.start(store, 'A')[find]('7')).toBe('salary 7 by A')
    expect(await profiles.start(store, 'B')[find]('7')).toBe('profile 7 by B')
    expect(await (await minifiedBuild('profile')).start(store, 'C')[find]('7')).toBe('profile 7 by B')
  })

  it("a process doesn't share results once its build's file has been replaced", async () => {
    const build = await minifiedBuild('salary')
    const [first, second] = [build.start(store, 'A'), build.start(store, 'B')]
    await first[find]('7')
    await new Promise((resolve) => setTimeout(resolve, 20))
    await appendFile(build.file, '\n')
    expect(await second[find]('7')).toBe('salary 7 by B')
  })
})

it("an inherited cachePut stores for its own build, and removes another's result", async () => {
  const [salaries, profiles] = await Promise.all([minifiedBuild('salary'), minifiedBuild('profile')])
  const [api, worker] = [salaries.start(store, 'A'), profiles.start(store, 'B')]
  await api.bySubclass('7')
  await worker.putBySubclass('7')
  expect([await worker.bySubclass('7'), await salaries.start(store, 'C').bySubclass('7')]).toEqual([
    'saved',
    'salary 7 by C',
  ])
})

it.each([
  ['class t{}', true],
  ['class Abc{}', true],
  ['class Job {}', false],
  ['class User{}', false],
])('hasMinifiedName(%s) is %s', (source, expected) => {
  expect(hasMinifiedName(new Function(`return ${source}`)())).toBe(expected)
})
