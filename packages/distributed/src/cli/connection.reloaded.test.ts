import { expect, it, onTestFinished, vi } from 'vitest'
import { connectionOf } from './connection.js'

const timeoutOf = (timeout?: string) =>
  connectionOf({ values: { timeout }, lists: {} } as never, { MTAIO_URL: '127.0.0.1:1' }).options.operationTimeout

it('parses --timeout as seconds, and names the flag in warnings and errors', () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => emitWarning.mockRestore())
  expect([timeoutOf(), timeoutOf('1.5'), timeoutOf('500')]).toEqual(['5000ms', '1500ms', '500000ms'])
  expect(emitWarning.mock.calls.map(([text]) => text)).toEqual([expect.stringMatching(/^--timeout: 500 seconds/)])
  expect(() => timeoutOf('soon')).toThrow(/^--timeout must be/)
})
