/**
 * The tokenizer under seeded mutation, with PostgreSQL's own parser as the judge.
 *
 * `MTAIO_SEED` decides the texts, and `MTAIO_CASES` scales their number.
 */
import { postgresSetup } from '@mtaio/core/postgres'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { cases } from '#kit/random-cases.js'
import {
  findPostgresMajor,
  type PostgresServer,
  requirePostgresMajor,
  startPostgres,
} from '#kit/servers/postgres-server.js'
import { decideCacheability } from '../../../packages/core/src/integrations/query-cache/analysis/cacheability.js'
import { type Statement, statementOf } from '../../../packages/core/src/integrations/query-cache/sql/shape.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'
import { HAS_POSTGRES } from '../postgres/database.js'
import { pg } from './cached-pool.js'
import { drawTexts, SCHEMA } from './mutated-texts.js'

const SEED = Number(process.env.MTAIO_SEED ?? 1)
const SERVERS = [
  { name: 'PostgreSQL', isInstalled: HAS_POSTGRES, programs: undefined },
  { name: 'PostgreSQL 18', isInstalled: requirePostgresMajor(18), programs: findPostgresMajor(18) },
]

/**
 * Generates SQL texts, and returns those that the tokenizer accepts. Even a run with a small fraction of the cases gets
 * enough texts for each check.
 */
function acceptedTexts(deep: number): (Pick<Statement, 'shape' | 'sample' | 'digest'> & { text: string })[] {
  return drawTexts(seededRandom(SEED), Math.max(500, cases(deep))).flatMap((text) => {
    const statement = statementOf(text)
    return statement ? [{ shape: statement.shape, sample: statement.sample, digest: statement.digest, text }] : []
  })
}

/** Finds two texts of one group with different outcomes. */
class Groups {
  readonly #firsts = new Map<string, { text: string; outcome: string }>()
  readonly conflicts: unknown[] = []
  comparisons = 0

  add(group: string, text: string, outcome: string): void {
    const first = this.#firsts.get(group)
    if (first === undefined) {
      this.#firsts.set(group, { text, outcome })
      return
    }
    this.comparisons++
    if (first.outcome !== outcome) this.conflicts.push([first, { text, outcome }])
  }
}

describe.each(SERVERS)(`on $name, with seed ${SEED}`, ({ isInstalled, programs }) => {
  describe.runIf(isInstalled)('randomly mutated SQL queries that the tokenizer accepts', () => {
    let server: PostgresServer
    let client: any
    const tagsByOid = new Map<string, string[]>()
    beforeAll(async () => {
      server = await startPostgres({ programs })
      client = new pg.Client(server.url())
      await client.connect()
      await client.query(`${SCHEMA} ${postgresSetup({ t1: [], t2: [] })}`)
      const { rows } = await client.query("select oid::text, relname from pg_class where relname in ('t1', 't2')")
      for (const { oid, relname } of rows) tagsByOid.set(oid, [relname])
    })
    afterAll(async () => {
      await client?.end()
      await server?.stop()
    })

    /**
     * Returns a text's cacheability, or `undefined` if PostgreSQL rejects it. The added newline ends any trailing
     * comment.
     */
    async function verdictOf(text: string): Promise<string | undefined> {
      const { rows } = await client.query("select mtaio.reads_v2($1, '{pg_catalog,public}') as answer", [`${text}\n`])
      return 'failure' in rows[0].answer ? undefined : JSON.stringify(decideCacheability(rows[0].answer, tagsByOid)(''))
    }

    async function answerOf(text: string, values: unknown[]): Promise<string> {
      return client.query({ text, values, rowMode: 'array' }).then(
        ({ fields, rows }: any) => JSON.stringify([fields, rows]),
        (error: any) => `error ${error.code}`,
      )
    }

    /** With the extended protocol, PostgreSQL rejects multiple statements before it resolves any names in them. */
    async function isSeveralStatements(text: string): Promise<boolean> {
      const failure = await client.query({ text, queryMode: 'extended' }).catch((error: unknown) => error)
      return /cannot insert multiple commands/.test(failure.message)
    }

    it('have the same cacheability if they normalize to the same shape, as do their analysis samples', async () => {
      const shapes = new Groups()
      const verdictsOfSamples = new Map<string, string | undefined>()
      for (const { text, shape, sample } of acceptedTexts(3000)) {
        // `mtaio.reads_v2` doesn't accept semicolons, so if a text contains one, only its sample is checked for
        // cacheability.
        const verdict = text.includes(';') ? undefined : await verdictOf(text)
        if (verdict !== undefined) shapes.add(shape, text, verdict)
        if (sample === text) continue
        if (!verdictsOfSamples.has(sample)) verdictsOfSamples.set(sample, await verdictOf(sample))
        // A text that PostgreSQL rejects can still have a valid sample, whose cacheability then applies to the whole
        // shape.
        const ofSample = verdictsOfSamples.get(sample)
        if (ofSample !== undefined || verdict !== undefined) shapes.add(shape, sample, ofSample ?? 'rejected')
      }
      expect(shapes.conflicts).toEqual([])
      expect(shapes.comparisons).toBeGreaterThan(50)
    })

    it.each(['on', 'off'])('are always a single statement, with standard_conforming_strings %s', async (setting) => {
      await client.query(`set standard_conforming_strings = ${setting}`)
      expect(await isSeveralStatements("select 'a\\', '; select 2 --'")).toBe(setting === 'off')
      const several: string[] = []
      const candidates = acceptedTexts(10_000).filter(({ text }) => text.includes(';'))
      for (const { text } of candidates) if (await isSeveralStatements(text)) several.push(text)
      await client.query('reset standard_conforming_strings')
      expect(several).toEqual([])
      expect(candidates.length).toBeGreaterThan(50)
    })

    it('return the same result from PostgreSQL if they have the same digest', async () => {
      const digests = new Groups()
      const texts = acceptedTexts(10_000)
      const counts = new Map<string, number>()
      for (const { digest } of texts) counts.set(digest, (counts.get(digest) ?? 0) + 1)
      for (const { text, digest } of texts.filter(({ digest }) => counts.get(digest)! > 1)) {
        const values = [1, 2, 3, 4].filter((number) => text.includes(`$${number}`))
        digests.add(`${digest} ${values}`, text, await answerOf(text, values))
      }
      expect(digests.conflicts).toEqual([])
      expect(digests.comparisons).toBeGreaterThan(20)
    })
  })
})
