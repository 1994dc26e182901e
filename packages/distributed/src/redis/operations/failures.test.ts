import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, test } from 'vitest'
import { isAnswer, outcomeOf } from '../../store/outcome.js'
import { unconfirmedError } from './failures.js'

test('an unconfirmed operation counts as an outage that changed nothing, and names the missing server', () => {
  const cause = new CacheConnectionError('cannot connect to a:1', { node: 'a:1', code: 'ECONNREFUSED' })
  const error = unconfirmedError('no certain answer', new Map([['a:1', cause]]))
  expect(error).toBeInstanceOf(CacheConnectionError)
  expect(error).toMatchObject({ code: 'UNCONFIRMED', node: 'a:1', cause })
  expect([outcomeOf(error), isAnswer(error)]).toEqual(['refused', false])
})
