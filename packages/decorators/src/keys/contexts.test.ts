/** An object whose getters read the current request looks the same for every tenant, so it can't be part of a key. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { TTLCache } from '@mtaio/core'
import { CacheKeyError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { exactKey } from '../../test-support/exact-key.js'
import { memoize } from '../index.js'
import { ClassMarks } from '../names/marks.js'

interface Context {
  readonly tenant: string
}

const storage = new AsyncLocalStorage<string>()
const currentTenant = (): string => storage.getStore()!
const tenants = new WeakMap<object, string>()

class FromStorage {
  get tenant() {
    return storage.getStore()!
  }
}
class FromFunction {
  get tenant() {
    return currentTenant()
  }
}
class Inheriting extends FromFunction {}
class Overriding extends FromFunction {
  override get tenant() {
    return `${super.tenant}`
  }
}
class FromMethod {
  current() {
    return currentTenant()
  }
  get tenant() {
    return this.current()
  }
}
class FromStatic {
  static current = currentTenant
  get tenant() {
    return (this.constructor as typeof FromStatic).current()
  }
}
class WithUnassignedField extends FromFunction {
  user: string | undefined = undefined
}
class WithData extends FromStorage {
  kind = 'request'
}
class WithOverride {
  declare forced?: string
  get tenant() {
    return this.forced ?? storage.getStore()!
  }
}
/** This is how compilers write a class for ES5, so the getter isn't in the constructor's source. */
function FromWeakMap() {}
Object.defineProperty(FromWeakMap.prototype, 'tenant', {
  get() {
    return tenants.get(this)
  },
})

function inWeakMap(fields: object): Context {
  const context = Object.assign(Object.create(FromWeakMap.prototype), fields)
  tenants.set(context, currentTenant())
  return context
}

describe.each<[string, () => Context]>([
  ['reads an AsyncLocalStorage', () => new FromStorage()],
  ['calls a function', () => new FromFunction()],
  ['is inherited', () => new Inheriting()],
  ['calls `super`', () => new Overriding()],
  ['calls a method', () => new FromMethod()],
  ['reads a static member', () => new FromStatic()],
  ['is beside an unassigned field', () => new WithUnassignedField()],
  ['reads an AsyncLocalStorage beside constant data', () => new WithData()],
  ['falls back to an AsyncLocalStorage', () => new WithOverride()],
  ['reads a WeakMap', () => inWeakMap({})],
  ['reads a WeakMap beside constant data', () => inWeakMap({ kind: 'request' })],
])('a context whose getter %s', (_, create) => {
  const refusal = expect.objectContaining({
    constructor: CacheKeyError,
    message: expect.stringContaining('`context.tenant`'),
  })

  it.each<[string, (context: Context) => unknown]>([
    ['alone', (context) => context],
    ['in an array', (context) => [1, context]],
    ['in an object', (context) => ({ of: { context } })],
    ['in a Map', (context) => new Map([[1, context]])],
  ])('is refused %s, as an argument, as a `key`, and as `keyThis`', async (_, wrap) => {
    const value = wrap(storage.run('acme', create))
    const load = vi.fn(async (_argument: unknown) => 'row')
    for (const options of [{}, { key: () => value }, { keyThis: () => value }]) {
      const find = memoize(new TTLCache(), load, options)
      const argument = Object.keys(options).length === 0 ? value : 7
      await expect(find(argument)).rejects.toEqual(refusal)
      await expect(find.invalidate(argument)).rejects.toEqual(refusal)
    }
    expect(load).not.toHaveBeenCalled()
  })

  it('keeps tenants apart once `key` returns its value, as the error advises', async () => {
    const load = vi.fn(async (context: Context) => context.tenant)
    const find = memoize(new TTLCache(), load, { key: (context) => context.tenant })
    for (const tenant of ['acme', 'zeta', 'acme']) expect(await storage.run(tenant, () => find(create()))).toBe(tenant)
    expect(load).toHaveBeenCalledTimes(2)
  })
})

it('refuses an object that inherits its getter from a literal', async () => {
  const context: Context = Object.create({
    get tenant() {
      return currentTenant()
    },
  })
  await expect(memoize(new TTLCache(), async (given: Context) => given.tenant)(context)).rejects.toThrow(CacheKeyError)
})

it('refuses a context that has its AsyncLocalStorage as a field', async () => {
  class Injected {
    storage = storage
    get tenant() {
      return this.storage.getStore()!
    }
  }
  const find = memoize(new TTLCache(), async (given: Context) => given.tenant)
  await expect(find(new Injected())).rejects.toThrow(CacheKeyError)
})

it('keeps tenants apart if the getter belongs to a literal', async () => {
  const context = {
    get tenant() {
      return currentTenant()
    },
  }
  const find = memoize(new TTLCache(), async (given: Context) => given.tenant)
  for (const tenant of ['acme', 'zeta']) expect(await storage.run(tenant, () => find(context))).toBe(tenant)
})

describe("an instance that isn't a context keeps its key", () => {
  const PAGE_SIZE = 20
  class Paging {
    declare page?: number
    get offset() {
      return (this.page ?? 0) * PAGE_SIZE
    }
    get end() {
      return this.offset + PAGE_SIZE
    }
    get isFirst() {
      const { page } = this
      return !page
    }
  }
  class Limited {
    page = 2
    get limit() {
      return PAGE_SIZE
    }
  }
  class ByName {
    get column() {
      return 'name'
    }
    compare(one: string, other: string) {
      return one.localeCompare(other)
    }
  }
  class Order {
    store = 'north'
    getStore() {
      return this.store
    }
    get label() {
      return this.getStore().toUpperCase()
    }
  }
  class Fixed extends FromStorage {
    name = 'acme'
    override get tenant() {
      return this.name
    }
  }

  it.each([
    ['data and derived getters', Object.assign(new Paging(), { page: 2 }), '({}{"page"="2"}) 1@"Paging"2n'],
    ['derived getters, and none of its optional fields', new Paging(), '() 1@"Paging"1e'],
    ['data and a getter for a constant', new Limited(), '({}{"page"="2"}) 1@"Limited"2n'],
    ['only methods and literal getters', new ByName(), '() 1@"ByName"1e'],
    ['a `getStore` method of its own', new Order(), '({}{"store"="north"}) 1@"Order"'],
    ["data that overrides a context's getter", new Fixed(), '({}{"name"="acme"}) 1@"Fixed"'],
  ])('if it has %s', (_, instance, key) => {
    expect(exactKey([instance], new ClassMarks())).toBe(key)
  })
})
