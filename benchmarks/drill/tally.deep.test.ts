import { expect, it } from 'vitest'
import { Tally } from './tally.js'

const GRACE_MS = 1000
const [INCIDENT_ENDED, DEADLINE] = [6000, 24_000]

const visit = (began: number, price = 11) => ({ began, ended: began + 10, prices: [{ id: 1, price }] })

it("counts a response with an outdated price as stale only after the price change's grace period has ended", () => {
  const tally = new Tally(GRACE_MS)
  tally.addChange({ id: 1, price: 11 }, 7000)
  tally.addChange({ id: 2, price: 99 }, 0)
  for (const each of [visit(7900, 10), visit(8500, 10), visit(9000, 11), visit(9000, 12)]) tally.addVisit(each)
  expect(tally.count(INCIDENT_ENDED, DEADLINE)).toMatchObject({ requests: 4, stale: 1, secondsToRecover: 2.5 })
})

it('measures recovery up to the last failed or slow request, and reports none if failures persist', () => {
  const tally = new Tally(GRACE_MS)
  const count = () => tally.count(INCIDENT_ENDED, DEADLINE)
  tally.addVisit({ ...visit(1000), ended: 11_000, failure: 'no answer' })
  expect(count()).toMatchObject({ failed: 1, failures: { 'no answer': 1 }, slow: 0, secondsToRecover: 0 })
  tally.addVisit({ ...visit(10_000), ended: 12_000 })
  expect(count()).toMatchObject({ slow: 1, secondsToRecover: 4 })
  tally.addVisit({ ...visit(23_000), failure: 'no answer' })
  expect(count().secondsToRecover).toBeUndefined()
})
