import vm from 'node:vm'
import { formatException } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { sizeOf } from './memory/memory-limit.js'

it.each(['new ArrayBuffer(5000)', 'new Map([[1, "a".repeat(5000)]])', 'new Set(["a".repeat(5000)])'])(
  '%s has the same size in every realm',
  (source) => expect(sizeOf('key', vm.runInNewContext(source))).toBe(sizeOf('key', vm.runInThisContext(source))),
)

it('formats an error from another realm with its code and cause', () => {
  const error = vm.runInNewContext('Object.assign(new Error("outer", { cause: new Error("inner") }), { code: "E" })')
  expect(formatException(error)).toBe('Error [E]: outer\n  caused by Error: inner')
})
