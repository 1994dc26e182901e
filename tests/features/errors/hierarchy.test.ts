import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'
import * as exceptions from '../../../packages/exceptions/src/index.js'
import {
  CacheBatchError,
  CacheClosedError,
  CacheConfigError,
  CacheConnectionError,
  CacheError,
  CacheKeyError,
  CacheLoadError,
  CacheLockError,
  CacheQuorumError,
  CacheSerializationError,
  CacheTimeoutError,
  CacheTransactionError,
  CacheValueError,
  MTAIOError,
} from '../../../packages/exceptions/src/index.js'

const quorum = { required: 2, acknowledged: 1 }
const batch = { succeeded: ['a'], failed: new Map([['b', new Error('no')]]) }

/** Every error class, with a factory, its stable code, and its parent class. */
const tree = [
  { type: MTAIOError, make: () => new MTAIOError('m'), code: 'MTAIO_ERROR', parent: Error },
  { type: CacheError, make: () => new CacheError('m'), code: 'CACHE_ERROR', parent: MTAIOError },
  { type: CacheKeyError, make: () => new CacheKeyError('m'), code: 'INVALID_KEY', parent: CacheError },
  { type: CacheValueError, make: () => new CacheValueError('m'), code: 'INVALID_VALUE', parent: CacheError },
  { type: CacheConfigError, make: () => new CacheConfigError('m'), code: 'INVALID_CONFIG', parent: CacheError },
  {
    type: CacheSerializationError,
    make: () => new CacheSerializationError('m'),
    code: 'SERIALIZATION',
    parent: CacheError,
  },
  { type: CacheTransactionError, make: () => new CacheTransactionError('m'), code: 'TRANSACTION', parent: CacheError },
  { type: CacheLoadError, make: () => new CacheLoadError('m'), code: 'LOAD_FAILED', parent: CacheError },
  { type: CacheLockError, make: () => new CacheLockError('m'), code: 'LOCKED', parent: CacheError },
  { type: CacheClosedError, make: () => new CacheClosedError('m'), code: 'CLOSED', parent: CacheError },
  { type: CacheConnectionError, make: () => new CacheConnectionError('m'), code: 'CONNECTION', parent: CacheError },
  { type: CacheTimeoutError, make: () => new CacheTimeoutError('m'), code: 'TIMEOUT', parent: CacheConnectionError },
  {
    type: CacheQuorumError,
    make: () => new CacheQuorumError('m', quorum),
    code: 'QUORUM',
    parent: CacheConnectionError,
  },
  { type: CacheBatchError, make: () => new CacheBatchError('m', batch), code: 'BATCH', parent: CacheConnectionError },
]
const entries = tree.map((entry) => ({ ...entry, name: entry.type.name }))

describe.each(entries)('$name', ({ type, make, code, parent, name }) => {
  it('has the expected name, code, and message, and a stack that includes the call site', () => {
    const error = make()
    expect(error.name).toBe(name)
    expect(error.code).toBe(code)
    expect(error.message).toBe('m')
    expect(String(error)).toBe(`${name}: m`)
    expect(error.stack).toMatch(/hierarchy\.test\.ts/)
  })

  it('is an instance of only its own class and its ancestors', () => {
    expect(Object.getPrototypeOf(type)).toBe(parent)
    const ancestors = new Set<unknown>()
    for (
      let at: unknown = type;
      typeof at === 'function' && at !== Function.prototype;
      at = Object.getPrototypeOf(at)
    ) {
      ancestors.add(at)
    }
    const error = make()
    expect(error).toBeInstanceOf(Error)
    for (const other of entries) {
      expect(error instanceof other.type, `${name} instanceof ${other.name}`).toBe(ancestors.has(other.type))
    }
  })

  it('fails instanceof for primitives, plain errors, and lookalike objects', () => {
    for (const value of [undefined, null, 0, '', 'x', {}, [], new Error('m'), { name, code, message: 'm' }, type]) {
      expect((value as unknown) instanceof type).toBe(false)
    }
  })
})

describe('every error class', () => {
  it('that the package exports is covered by these tests', () => {
    const classes = Object.entries(exceptions)
      .filter(([name]) => name.endsWith('Error'))
      .map(([name]) => name)
    expect(classes.toSorted()).toEqual(entries.map(({ name }) => name).toSorted())
  })

  it('has a unique default code', () => {
    expect(new Set(entries.map(({ code }) => code)).size).toBe(entries.length)
  })

  it('sets the standard, non-enumerable cause property only when a cause is given', () => {
    const cause = new TypeError('inner')
    expect(new CacheLoadError('m', { cause }).cause).toBe(cause)
    expect(new CacheQuorumError('m', { ...quorum, cause: null }).cause).toBeNull()
    expect(Object.hasOwn(new CacheError('m'), 'cause')).toBe(false)
    expect(Object.hasOwn(new CacheError('m', { cause: undefined }), 'cause')).toBe(false)
    expect(Object.keys(new CacheError('m', { cause }))).not.toContain('cause')
  })

  it('lets the code option override its default code', () => {
    expect(new CacheTransactionError('m', { code: 'CONFLICT' }).code).toBe('CONFLICT')
    expect(new CacheKeyError('m', { code: 'KEY_NOT_FOUND' }).code).toBe('KEY_NOT_FOUND')
    expect(new CacheKeyError('m', { code: undefined }).code).toBe('INVALID_KEY')
  })
})

describe('error details', () => {
  it("include the key and node when they're given", () => {
    const error = new CacheSerializationError('m', { key: 'user:7', node: 'localhost:5000' })
    expect([error.key, error.node]).toEqual(['user:7', 'localhost:5000'])
    const bare = new CacheError('m')
    expect([bare.key, bare.node]).toEqual([undefined, undefined])
  })

  it('are printed by util.inspect without duplicate causes or undefined fields', () => {
    const cause = new Error('refused')
    const causes = new Map<string, unknown>([['a:1', cause]])
    const log = inspect(new CacheConnectionError('m', { cause, causes }))
    expect(log).not.toContain('undefined')
    expect(log.split('Error: refused')).toHaveLength(2)
    causes.set('b:1', new Error('late'))
    expect(inspect(new CacheConnectionError('m', { cause, causes }))).toContain('Error: late')
  })

  it('include the conflicting keys for CacheTransactionError', () => {
    expect(new CacheTransactionError('m', { keys: ['a', 'b'] }).keys).toEqual(['a', 'b'])
    expect(new CacheTransactionError('m').keys).toEqual([])
  })

  it("include each node's cause for CacheConnectionError", () => {
    const causes = new Map([['localhost:5000', new Error('refused')]])
    expect(new CacheConnectionError('m', { causes }).causes).toBe(causes)
    expect(new CacheTimeoutError('m', { causes }).causes).toBe(causes)
    expect([...new CacheConnectionError('m').causes]).toEqual([])
  })

  it('include the required and acknowledged counts for CacheQuorumError', () => {
    const error = new CacheQuorumError('m', { required: 3, acknowledged: 1, key: 'k' })
    expect([error.required, error.acknowledged, error.key]).toEqual([3, 1, 'k'])
  })

  it("include the successful keys and each failed key's error for CacheBatchError", () => {
    const error = new CacheBatchError('m', batch)
    expect(error.succeeded).toEqual(['a'])
    expect(error.failed.get('b')).toBe(batch.failed.get('b'))
  })

  it("print a CacheBatchError's cause in util.inspect, rather than all 100 failures", () => {
    const failed = new Map(Array.from({ length: 100 }, (_, key) => [`${key}`, new Error(`of ${key}`)]))
    const log = inspect(new CacheBatchError('m', { succeeded: [], failed, cause: failed.get('0') }))
    expect(log).toContain('of 0')
    expect(log).not.toContain('of 1')
  })
})

describe('a user-defined error subclass', () => {
  class QuotaError extends CacheError {
    override readonly name = 'QuotaError'
  }
  class StricterQuotaError extends QuotaError {}

  it('is an instance of itself and of CacheError', () => {
    const error = new QuotaError('full', { key: 'k' })
    expect(error).toBeInstanceOf(QuotaError)
    expect(error).toBeInstanceOf(CacheError)
    expect(error).toBeInstanceOf(MTAIOError)
    expect(new StricterQuotaError('full')).toBeInstanceOf(QuotaError)
    expect([error.name, error.code, error.key]).toEqual(['QuotaError', 'CACHE_ERROR', 'k'])
  })

  it("doesn't match instances of its parent or sibling classes in instanceof", () => {
    class OtherError extends CacheError {}
    expect(new CacheError('m') instanceof QuotaError).toBe(false)
    expect(new OtherError('m') instanceof QuotaError).toBe(false)
    expect(new QuotaError('m') instanceof StricterQuotaError).toBe(false)
    expect(new QuotaError('m') instanceof CacheKeyError).toBe(false)
  })
})
