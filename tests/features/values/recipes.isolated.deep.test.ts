/** Runs the recipes in docs/values.md verbatim, with the real libraries and two clients of a real server. */
import { readFileSync } from 'node:fs'
import { memoryLimit, TTLCache } from '@mtaio/core'
import { CacheValueError } from '@mtaio/exceptions'
import { Decimal128, ObjectId } from 'bson'
import dayjs from 'dayjs'
import 'dayjs/locale/de.js'
import timezone from 'dayjs/plugin/timezone.js'
import utc from 'dayjs/plugin/utc.js'
import { Decimal } from 'decimal.js'
import { Redis } from 'ioredis'
import { DataTypes, Model, Op, Sequelize } from 'sequelize'
import sqlite3 from 'sql.js-as-sqlite3'
import superjson from 'superjson'
import { Temporal as Polyfill } from 'temporal-polyfill/implementation'
import { DataSource, EntitySchema } from 'typeorm'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import type { CodecOptions } from '../../../packages/distributed/src/codec/value-codec.js'

const page = readFileSync(new URL('../../../docs/values.md', import.meta.url), 'utf8')

/** Returns the first code block under a heading. */
function codeUnder(heading: string): string {
  return /```js\n(.*?)```/s.exec(page.slice(page.indexOf(`### ${heading}\n`)))![1]
}

/** Runs the code under a heading, with `imports` in place of its imports, and returns the options that it declares. */
function recipe(heading: string, imports: Record<string, unknown>): CodecOptions {
  const code = codeUnder(heading)
  const option = code.includes('const codec') ? 'codec' : 'classes'
  const body = `${code.replace(/^import .*$/gm, '')}\nreturn { ${option} }`
  return new Function(...Object.keys(imports), body)(...Object.values(imports))
}

describe.runIf(requireRedis())('the serialization recipes in docs/values.md', () => {
  let server: RedisServer
  let redis: Redis
  beforeAll(async () => {
    server = await startRedisServer()
    redis = new Redis(server.port)
  })
  afterAll(async () => {
    redis.disconnect()
    await server.stop()
  })
  beforeEach(() => redis.flushall())

  /** Returns the results of one client's miss and another's hit, and checks that there was one load and no error. */
  async function missAndHit<T>(options: CodecOptions, load: () => T | Promise<T>): Promise<T[]> {
    const [counted, onError] = [vi.fn(load), vi.fn()]
    const results: T[] = []
    for (const cache of [openCache([server], options), openCache([server], options)]) {
      cache.on('error', onError)
      await cache.start()
      results.push((await cache.getOrSet('key', counted)) as T)
    }
    expect(onError.mock.calls).toEqual([])
    expect(counted).toHaveBeenCalledOnce()
    return results
  }

  /** Returns all of the server's values as text. */
  async function stored(): Promise<string> {
    const dumps = await Promise.all((await redis.keys('*')).map((key) => redis.getBuffer(key).catch(() => null)))
    return dumps.map((dump) => dump?.toString('latin1')).join()
  }

  it('decimal.js values keep every digit, with the recipe or with just the class registered', async () => {
    const texts = ['0.1', '-0', 'NaN', '-Infinity', '1e+400', '123456789012345678901234567890.123456789']
    const decimals = texts.map((text) => new Decimal(text))
    for (const options of [recipe('decimal.js', { Decimal }), { classes: { Decimal } }]) {
      await redis.flushall()
      for (const found of await missAndHit(options, () => decimals)) {
        expect(found).toStrictEqual(decimals)
        expect(found[0].plus('0.2').toString()).toBe('0.3')
      }
    }
  })

  it('a Decimal.clone() instance keeps its precision, and is rejected unless its class is registered', async () => {
    const Short = Decimal.clone({ precision: 2 })
    const [, hit] = await missAndHit({ classes: { Decimal, Short } }, () => new Short(1))
    expect(hit.div(3).toString()).toBe('0.33')
    const cache = openCache([server], recipe('decimal.js', { Decimal }))
    await expect(cache.set('short', new Short(1))).rejects.toThrow(/an instance of Decimal/)
  })

  it("bson's ObjectId and Decimal128 are restored on both a miss and a hit", async () => {
    const id = new ObjectId()
    const document = { _id: id, totals: new Map([[id, Decimal128.fromString('19.990')]]) }
    const options = recipe('MongoDB', { mongoose: { Types: { ObjectId, Decimal128 } } })
    for (const found of await missAndHit(options, () => document)) {
      expect(found._id.equals(id)).toBe(true)
      expect(found._id.getTimestamp()).toEqual(id.getTimestamp())
      expect([...found.totals].flat().map(String)).toEqual([id.toHexString(), '19.990'])
    }
  })

  it('dayjs keeps the time, the offset and the locale', async () => {
    const options = recipe('dayjs', { dayjs, utc })
    const time = '2024-03-31T23:30:00.123Z'
    const days = [dayjs(time), dayjs.utc(time), dayjs(time).utcOffset(330).locale('de'), dayjs(Number.NaN)]
    const shown = (day: dayjs.Dayjs) => [day.valueOf(), day.format('D MMMM YYYY HH:mm:ss.SSS Z')]
    for (const found of await missAndHit(options, () => days)) expect(found.map(shown)).toEqual(days.map(shown))
  })

  it('dayjs keeps a local date local and a fixed offset fixed, across a change of the clocks', async () => {
    vi.stubEnv('TZ', 'Europe/Berlin')
    onTestFinished(() => void vi.unstubAllEnvs())
    const options = recipe('dayjs', { dayjs, utc })
    const local = dayjs('2026-03-20T09:00')
    for (const found of await missAndHit(options, () => [local, local.utcOffset(60), local.utc()])) {
      const later = found.map((day) => day.add(14, 'day').format('HH:mm Z'))
      expect(later).toEqual(['09:00 +02:00', '09:00 +01:00', '08:00 +00:00'])
    }
  })

  it("a Temporal polyfill's values keep their classes", async () => {
    const options = recipe('Temporal polyfills', { Temporal: Polyfill })
    for (const day of await missAndHit(options, () => Polyfill.PlainDate.from('2030-01-02'))) {
      expect([day instanceof Polyfill.PlainDate, String(day)]).toEqual([true, '2030-01-02'])
    }
  })

  it('dayjs restores a named time zone as a fixed offset, until tz() is called again', async () => {
    const options = recipe('dayjs', { dayjs, utc })
    dayjs.extend(timezone)
    // The clocks moved forward that morning, so the day began at another offset.
    const noon = dayjs.tz('2024-03-31 12:00', 'Europe/Berlin')
    expect(noon.startOf('day').format('Z')).toBe('+01:00')
    for (const found of await missAndHit(options, () => noon)) {
      expect(found.startOf('day').format('Z')).toBe('+02:00')
      expect(found.tz('Europe/Berlin').startOf('day').format('Z')).toBe('+01:00')
    }
  })

  it("a Sequelize filter isn't stored without its operator", async () => {
    const where = { age: { [Op.gt]: 17 } }
    await expect(openCache([server]).set('adults', { where })).rejects.toThrow(/value\.where\.age is .*Symbol\(gt\)/)
  })

  it('superjson restores Dates, Sets, and BigInts on both a miss and a hit', async () => {
    const value = { at: new Date(0), ids: new Set([1n]) }
    expect(await missAndHit(recipe('superjson', { superjson }), () => value)).toStrictEqual([value, value])
  })

  describe('TypeORM', () => {
    class User {
      id!: number
      name!: string
      password!: string
      posts!: Post[]
      greet() {
        return `Hello, ${this.name}`
      }
    }
    class Post {
      id!: number
      price!: Decimal
      publishedAt!: Date
      author!: User
    }
    const id = { type: Number, primary: true, generated: true } as const
    const transformer = { to: String, from: (text: string) => new Decimal(text) }
    const entities = [
      new EntitySchema<User>({
        name: 'User',
        target: User,
        columns: { id, name: { type: String }, password: { type: String, select: false } },
        relations: { posts: { type: 'one-to-many', target: 'Post', inverseSide: 'author', cascade: true } },
      }),
      new EntitySchema<Post>({
        name: 'Post',
        target: Post,
        columns: { id, price: { type: String, transformer }, publishedAt: { type: Date } },
        relations: { author: { type: 'many-to-one', target: 'User', inverseSide: 'posts' } },
      }),
    ]

    it('returns entities with their relations, which can be saved', async () => {
      const source = await new DataSource({ type: 'sqljs', entities, synchronize: true }).initialize()
      onTestFinished(() => source.destroy())
      const users = source.getRepository(User)
      await users.save({
        name: 'Ada',
        password: 'secret',
        posts: [{ price: new Decimal('9.9'), publishedAt: new Date(0) }],
      })
      const load = () => users.findOneOrFail({ where: { name: 'Ada' }, relations: { posts: { author: true } } })
      const classes = {
        ...recipe('TypeORM entities', { User, Post }).classes,
        ...recipe('decimal.js', { Decimal }).classes,
      }

      const [miss, hit] = await missAndHit({ classes }, load)
      expect([miss, hit]).toStrictEqual([await load(), await load()])
      expect([hit.posts[0].author.greet(), hit.posts[0].price.times(3).toString()]).toEqual(['Hello, Ada', '29.7'])
      expect(await stored()).toContain('Ada')
      expect(await stored()).not.toContain('secret')
      await source.manager.save(Object.assign(hit, { name: 'Grace' }))
      expect(await users.findBy({ name: 'Grace', password: 'secret' })).toHaveLength(1)

      // The docs say to load a row before updating it, because saving a stale copy undoes the rename.
      await source.manager.save(miss)
      expect(await users.findBy({ name: 'Grace' })).toEqual([])
    })
  })

  describe('Sequelize', () => {
    const sequelize = new Sequelize({ dialect: 'sqlite', dialectModule: sqlite3, logging: false })
    class User extends Model {
      override toJSON() {
        const { password, ...shown } = super.toJSON()
        return shown
      }
    }
    class Post extends Model {}
    User.init({ name: DataTypes.STRING, password: DataTypes.STRING, isAdmin: DataTypes.BOOLEAN }, { sequelize })
    Post.init({ title: DataTypes.STRING }, { sequelize })
    Post.belongsTo(User, { as: 'author' })
    const findPost = (): Promise<any> => Post.findOne({ include: 'author' })
    const getPostWith = (cache: object) =>
      new Function('cache', 'Post', `return ${codeUnder('Sequelize')}`)(cache, Post)
    const json = (value: unknown) => JSON.parse(JSON.stringify(value))

    beforeAll(async () => {
      await sequelize.sync()
      const author = { name: 'Ada', password: 'secret', isAdmin: false }
      await Post.create({ title: 'Hello', author }, { include: 'author' })
    })
    afterAll(() => sequelize.close())

    it.each<[string, CodecOptions]>([
      ["codec: 'json'", { codec: 'json' }],
      ['a text codec', { codec: { encode: JSON.stringify, decode: JSON.parse } }],
    ])('with %s, a field that toJSON hides reaches neither the server nor a response', async (_name, options) => {
      const expected = json(await User.findAll())
      expect(expected).toMatchObject([{ name: 'Ada', isAdmin: false }])
      for (const found of await missAndHit(options, () => User.findAll())) {
        expect(json(found)).toStrictEqual(expected)
        expect(found[0]).not.toHaveProperty('password', 'secret')
      }
      expect(await stored()).toContain('Ada')
      expect(await stored()).not.toContain('secret')
    })

    it('memoryLimit weighs a row with include without the ORM that it refers to', async () => {
      const weight = memoryLimit('1mb').weigher(await findPost(), 'post')
      expect(weight).toBeGreaterThan(500)
      expect(weight).toBeLessThan(20_000)
    })

    it('memoryLimit weighs a many-to-many page and a BLOB column at about their real size', async () => {
      const columns = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`column${at}`, DataTypes.INTEGER]))
      const Photo = sequelize.define('Photo', { ...columns, data: DataTypes.BLOB })
      const Album = sequelize.define('Album', { name: DataTypes.STRING })
      const PhotoAlbum = sequelize.define('PhotoAlbum', {})
      Photo.belongsToMany(Album, { through: PhotoAlbum })
      await sequelize.sync()
      const idsUpTo = (length: number) => Array.from({ length }, (_, at) => at + 1)
      await Album.bulkCreate(idsUpTo(5).map((id) => ({ id, name: `album ${id}` })))
      await Photo.bulkCreate(idsUpTo(20).map((id) => ({ id, data: Buffer.alloc(50_000) })))
      await PhotoAlbum.bulkCreate(idsUpTo(20).flatMap((PhotoId) => idsUpTo(5).map((AlbumId) => ({ PhotoId, AlbumId }))))

      const { weigher } = memoryLimit('1mb')
      const page = weigher(await Photo.findAll({ attributes: ['id'], include: Album }), 'page')
      expect(page).toBeGreaterThan(75_000)
      expect(page).toBeLessThan(300_000)
      expect(weigher(await Photo.findAll(), 'photos') / 1_000_000).toSatisfy((size: number) => size > 1 && size < 1.2)
    })

    it("with just the class registered, a cached row's toJSON still hides the password", async () => {
      for (const found of await missAndHit({ classes: { User } }, () => User.findAll())) {
        expect(json(found)).toStrictEqual(json(await User.findAll()))
      }
    })

    it('the recipe returns the uncached response on a miss and a hit, and stores no hidden field', async () => {
      const post = await findPost()
      const expected = json({ title: post.title, author: post.author })
      const query = vi.spyOn(Post, 'findByPk')
      onTestFinished(() => query.mockRestore())
      for (const cache of [openCache([server]), openCache([server])]) {
        await cache.start()
        const getPost = getPostWith(cache)
        expect([await getPost(1), await getPost(2)]).toStrictEqual([expected, null])
      }
      expect(query).toHaveBeenCalledTimes(2)
      expect(await stored()).toContain('Ada')
      expect(await stored()).not.toContain('secret')
      // The docs say to exclude the secrets of included rows, because Sequelize skips their `toJSON` here.
      expect(json(post).author.password).toBe('secret')
    })

    it.each<[string, () => object]>([
      ['in memory', () => new TTLCache()],
      ['on Redis', () => openCache([server])],
    ])("with the recipe %s, deleting an included row's field hides it from that response only", async (_, open) => {
      const getPost = getPostWith(open())
      const [first, second] = await Promise.all([getPost(1), getPost(1)])
      delete first.author.name
      expect(json(first).author).not.toHaveProperty('name')
      expect([second.author.name, (await getPost(1)).author.name]).toEqual(['Ada', 'Ada'])
    })

    it.each<[string, CodecOptions, () => Promise<unknown>]>([
      ['an unregistered row', {}, findPost],
      ['a registered row with includes', { classes: { Post, User } }, findPost],
      ['a scoped row', { classes: { User } }, () => User.unscoped().findOne()],
    ])('the error for %s recommends JSON text instead of a codec', async (_, options, load) => {
      const storing = openCache([server], options).set('rows', [await load()])
      await expect(storing).rejects.toThrow(
        /value\[0\] is a Sequelize row: .*`attributes`.*`JSON\.stringify\(response\)`/,
      )
      await expect(storing).rejects.not.toThrow(/classes|encode/)
    })

    it("the error for a row inside a registered class doesn't offer a codec in place of a visitor's key", async () => {
      class Page {
        constructor(readonly rows: unknown[]) {}
      }
      const storing = openCache([server], { classes: { Page } }).set('page', new Page([await findPost()]))
      await expect(storing).rejects.toThrow(/visitor's ID[^,]*\. Then store .*, or give classes\.Page/)
    })

    it('a codec that was copied from the manual of 1.17.0 still restores rows and their includes', async () => {
      const modelCodec = (model: any) => ({
        class: model,
        encode: (row: any) => Object.fromEntries(Object.keys(row.toJSON()).map((name) => [name, row.dataValues[name]])),
        decode(values: any) {
          const row = model.build(values, { isNewRecord: false, raw: true, attributes: Object.keys(values) })
          for (const name in values) if (!(name in row)) row[name] = values[name]
          return row
        },
      })
      const classes = { Post: modelCodec(Post), User: modelCodec(User) }
      for (const post of await missAndHit({ classes }, findPost)) {
        expect(post.author).toBeInstanceOf(User)
        expect([post.title, post.author.name]).toEqual(['Hello', 'Ada'])
      }
      expect(await stored()).not.toContain('secret')
    })

    it('a registered row that is too large is rejected for its size', async () => {
      const row = User.build({ name: 'x'.repeat(65 * 2 ** 20) })
      await expect(openCache([server], { classes: { User } }).set('row', row)).rejects.toThrow(CacheValueError)
    })
  })
})
