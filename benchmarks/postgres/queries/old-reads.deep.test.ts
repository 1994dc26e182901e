import { expect, it } from 'vitest'
import { FIRST_AMOUNT } from './catalogue.js'
import { PriceHistory } from './old-reads.js'

const history = new PriceHistory()
history.raise(1, 100)
history.raise(1, 200)
history.raise(2, 150)

const price = (productId: number, writes: number) => ({ productId, amount: FIRST_AMOUNT + writes })

it("a page with the latest prices isn't stale", () => {
  expect(history.ageOf([price(1, 2), price(2, 1), price(3, 0)], 500)).toBeUndefined()
})

it("a price's staleness is measured from the first write that it missed", () => {
  expect(history.ageOf([price(1, 0)], 500)).toBe(400)
  expect(history.ageOf([price(1, 1)], 500)).toBe(300)
})

it("a page's staleness is that of its stalest price", () => {
  expect(history.ageOf([price(1, 1), price(2, 0), price(3, 0)], 500)).toBe(350)
})

it("a write that commits after a request starts doesn't make the response stale", () => {
  expect(history.ageOf([price(1, 1)], 180)).toBeUndefined()
})
