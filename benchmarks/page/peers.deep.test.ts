import { expect, it } from 'vitest'
import { besideFastest, ratiosOf } from './peers.js'

const ratios = ratiosOf({ one: { ratio: 1 }, mtaio: { ratio: 2 }, 'mtaio FIFO': { ratio: 9 }, other: { ratio: 4 } })

it('mtaio is compared with the fastest of the peers that count', () => {
  expect(besideFastest(ratios)).toBe('0.50× other')
  expect(besideFastest(ratios, ['one'])).toBe('2.0× one')
})

it.each([
  [0.617, '0.62'],
  [0.996, '1.0'],
  [57.46, '57'],
  [123, '120'],
])('a cell shows %d as %s, with the plain name of the peer', (ratio, figure) => {
  expect(besideFastest({ 'memoizee bounded': ratio })).toBe(`${figure}× memoizee with a size limit`)
})

it('no peer is called the fastest while another one was not measured', () => {
  expect(besideFastest(ratios, ['one', 'absent'])).toBe('–')
})
