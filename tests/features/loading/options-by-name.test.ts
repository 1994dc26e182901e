/** `checkLoading` names each option, so the compiler wouldn't notice one that it leaves out. */
import { expect, it } from 'vitest'
import { checkLoading } from '../../../packages/core/src/loading/options/options.js'

const NAMES = Object.keys(checkLoading())

it.each(NAMES.filter((name) => name !== 'force'))(
  'rejects an invalid %s, even if it is hidden or inherited',
  (name) => {
    const own = { [name]: {} }
    for (const options of [own, Object.create(own), Object.defineProperty({}, name, { value: {} })]) {
      expect(() => checkLoading(options)).toThrow(name)
    }
  },
)

it('keeps the default of each option that is undefined', () => {
  const defaults = checkLoading({ ttl: 7, tags: ['default'], staleIfError: 3, force: true })
  expect(checkLoading(Object.fromEntries(NAMES.map((name) => [name, undefined])), defaults)).toEqual(defaults)
})
