import { AsyncLocalStorage, createHook } from 'node:async_hooks'
import { setImmediate } from 'node:timers/promises'
import { expect, it, vi } from 'vitest'

it("runDetached leaves the caller's AsyncLocalStorage context without creating an open handle", async () => {
  const open = new Map<number, string>()
  const hook = createHook({ init: (id, type) => open.set(id, type), destroy: (id) => open.delete(id) }).enable()
  vi.resetModules()
  const { runDetached } = await import('./node.js')
  await setImmediate()
  hook.disable()
  expect([...open.values()]).not.toContain('mtaio')
  expect([...open.values()]).not.toContain('bound-anonymous-fn')

  const request = new AsyncLocalStorage<string>()
  expect(request.run('a', () => runDetached(() => request.getStore()))).toBeUndefined()
})
