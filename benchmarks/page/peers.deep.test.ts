import { expect, it } from 'vitest'
import { besideFastest, ratiosOf } from './peers.js'

const single = ratiosOf({ one: { ratio: 1 }, mtaio: { ratio: 2 }, 'mtaio FIFO': { ratio: 9 }, other: { ratio: 4 } })
const concurrent = ratiosOf({ one: { ratio: 1 }, mtaio: { ratio: 3 }, other: { ratio: 0.5 } })

it('each load is compared with its own fastest peer', () => {
  expect(besideFastest([single, concurrent])).toBe('0.50 / 3.00 × other / one')
  expect(besideFastest([single, concurrent], ['one'])).toBe('2.00 / 3.00 × one')
})

it('no peer is called the fastest while another one was not measured', () => {
  expect(besideFastest([single], ['one', 'absent'])).toBe('–')
})
