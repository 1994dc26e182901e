/** Each format of a value: as it is, compressed, encrypted, and by a codec of the user. */
/// <reference lib="esnext.temporal" />
import { CENTURY_MS, RECORDED_AT, type StoredCase } from './case.js'

const bytes = Uint8Array.of(0, 1, 127, 128, 255)

const PLAIN = {
  ascii: 'Ada',
  empty: '',
  utf8: 'Grüße, 世界 🌍',
  integer: 42,
  fraction: -0.125,
  minusZero: -0,
  notANumber: Number.NaN,
  bytes,
  buffer: Buffer.from(bytes),
  null: null,
  boolean: false,
  object: { id: 7, name: 'Ada', roles: ['admin', null], address: { zip: 2 ** 40, ratio: 0.5 }, gone: undefined },
  // MessagePack writes the keys of objects of one shape only once.
  sameShapes: [
    { id: 1, name: 'a' },
    { id: 2, name: 'b' },
  ],
  date: new Date('2020-02-29T12:00:00.123Z'),
  bigint: -(2n ** 62n),
  'ключ {with} spaces:and/more*': 'an unusual key',
}

/** Values that wouldn't survive a round trip through plain MessagePack. */
const SPECIAL = {
  loneSurrogate: 'a\ud800b',
  hugeBigint: -(2n ** 200n),
  nested: { zero: -0, buffer: Buffer.from(bytes), bytes },
  arrayBuffer: bytes.slice().buffer,
  floats: Float64Array.of(1.5, -2),
  view: new DataView(bytes.slice().buffer),
  map: new Map<unknown, unknown>([
    [1, 'one'],
    ['set', new Set([1n, 'two'])],
  ]),
  regexp: /^a.+b$/giu,
  error: Object.assign(new RangeError('too far'), { limit: 3, stack: 'RangeError: too far' }),
}

const TEMPORAL = {
  instant: Temporal.Instant.from('2020-02-29T12:00:00.123456789Z'),
  zoned: Temporal.ZonedDateTime.from('2020-10-25T02:30+01:00[Europe/Berlin]'),
  date: Temporal.PlainDate.from('2020-02-29[u-ca=hebrew]'),
  time: Temporal.PlainTime.from('12:00:00.000000001'),
  dateTime: Temporal.PlainDateTime.from('2020-02-29T12:00'),
  yearMonth: Temporal.PlainYearMonth.from('2020-02'),
  monthDay: Temporal.PlainMonthDay.from('02-29'),
  duration: Temporal.Duration.from({ months: 1, milliseconds: 2000 }),
}

/** Shows what deep equality can't see, such as a Temporal value's content. */
const describeTemporal = (value: unknown): unknown[] => [
  Object.prototype.toString.call(value),
  String(value),
  (value as Temporal.Duration).milliseconds,
]

const COMPRESSIBLE = {
  small: 'too small to be compressed',
  text: 'all work and no play '.repeat(100),
  rows: Array.from({ length: 4000 }, (_, id) => ({ id: id % 10, name: 'the same name', seen: new Set([id % 3]) })),
}

const OLD_KEY = new Uint8Array(32).fill(1)
const NEW_KEY = Buffer.alloc(32, 2).toString('base64')

const jsonCodec = {
  encode: (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value)),
  decode: (encoded: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(encoded)),
}

function caseOf(values: Record<string, unknown>, options: object = {}): StoredCase {
  return {
    options,
    write: (cache) => cache.setMany(values),
    read: async (cache) => Object.fromEntries(await cache.getMany(Object.keys(values))),
    expected: values,
  }
}

export const VALUE_CASES: Record<string, StoredCase> = {
  'plain values': caseOf(PLAIN),
  'special values': caseOf(SPECIAL),
  'Temporal values': {
    write: (cache) => cache.setMany(TEMPORAL),
    read: async (cache) => [...(await cache.getMany(Object.keys(TEMPORAL))).values()].map(describeTemporal),
    expected: Object.values(TEMPORAL).map(describeTemporal),
  },
  'URLs, half floats, raw JSON, and more errors': {
    write: (cache) =>
      cache.set('values', [
        new URL('https://example.com/a?b#c'),
        Float16Array.of(1.5, -2),
        Reflect.get(JSON, 'rawJSON')('12345678901234567890'),
        Object.assign(new DOMException('too late', 'TimeoutError'), { stack: '' }),
        Object.assign(new AggregateError([SPECIAL.error], 'all failed'), { stack: '' }),
      ]),
    async read(cache) {
      const [url, floats, raw, late, all] = await cache.get('values')
      return [url.href, floats, JSON.stringify(raw), [late.name, late.message, late.code], [all.name, all.errors]]
    },
    expected: [
      'https://example.com/a?b#c',
      Float16Array.of(1.5, -2),
      '12345678901234567890',
      ['TimeoutError', 'too late', 23],
      ['AggregateError', [SPECIAL.error]],
    ],
  },
  "a set's member that's also elsewhere, a map's property, and a pattern's position": {
    write(cache) {
      const user = { id: 7 }
      const page = Object.assign(new Map([[1, 'one']]), { total: 40 })
      const pattern = Object.assign(/a/g, { lastIndex: 3 })
      return cache.set('values', { users: [user], banned: new Set([user]), page, pattern })
    },
    async read(cache) {
      const { users, banned, page, pattern } = await cache.get('values')
      return [users, banned.has(users[0]), [...page], page.total, pattern.lastIndex]
    },
    expected: [[{ id: 7 }], true, [[1, 'one']], 40, 3],
  },
  'a URL and a Temporal value with registered codecs': {
    options: {
      classes: {
        URL: { class: URL, encode: String, decode: (href: string) => new URL(href) },
        Instant: { class: Temporal.Instant, encode: String, decode: (text: string) => Temporal.Instant.from(text) },
      },
    },
    write: (cache) => cache.set('values', [new URL('https://example.com/'), TEMPORAL.instant]),
    read: async (cache) => (await cache.get('values')).map(describeTemporal),
    expected: [new URL('https://example.com/'), TEMPORAL.instant].map(describeTemporal),
  },
  'compressed values': caseOf(COMPRESSIBLE, { compression: true }),
  'encrypted values': caseOf({ text: 'secret', number: 7, map: SPECIAL.map }, { encryption: [NEW_KEY, OLD_KEY] }),
  'a value that is compressed, encrypted and tagged': {
    options: { compression: true, encryption: OLD_KEY },
    write: (cache) => cache.set('text', COMPRESSIBLE.text, { tags: ['secret'] }),
    read: async (cache) => {
      const { value, tags } = await cache.getEntry('text')
      return { value, tags }
    },
    expected: { value: COMPRESSIBLE.text, tags: ['secret'] },
  },
  'values of a custom codec': caseOf({ text: 'Ada', object: { id: 7 } }, { codec: jsonCodec }),
  expiry: {
    async write(cache) {
      await cache.set('forever', 1, Number.POSITIVE_INFINITY)
      await cache.set('dated', 2, { expiresAt: RECORDED_AT + CENTURY_MS })
      await cache.set('expired', 3, '1h')
    },
    async read(cache) {
      const endsAt = Date.now() + (await cache.ttl('dated')) * 1000
      const hoursOff = Math.round(Math.abs(endsAt - RECORDED_AT - CENTURY_MS) / 3_600_000)
      return [await cache.ttl('forever'), await cache.get('dated'), hoursOff, await cache.get('expired')]
    },
    expected: [Number.POSITIVE_INFINITY, 2, 0, undefined],
  },
}
