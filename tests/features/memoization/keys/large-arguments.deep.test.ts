/** Arguments of any size get a key, or a `CacheKeyError` from `keyOf`, in a process with a heap of 256 MB. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { beforeAll, expect, it } from 'vitest'
import { workspaceAlias } from '../../../../scripts/lib/sources.mjs'

const PROGRAM = `
  import { TTLCache } from '@mtaio/core'
  import { withCache } from '@mtaio/decorators'
  let runs = 0
  const find = withCache(new TTLCache(), { namespace: 'n' })(async (argument) => ++runs)
  const create = new Function('index', process.argv[2])
  const values = Array.from({ length: Number(process.argv[3]) }, (_, index) => create(index))
  const findAll = () => Promise.all(values.map((value) => find(value)))
  findAll()
    .then(findAll)
    .then(() => console.log(runs, find.keyOf(values[0])))
    .catch((error) => console.log(error.name, error.message))`

let program: string
beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'mtaio-arguments-'))
  program = join(folder, 'program.cjs')
  const stdin = { contents: PROGRAM, resolveDir: fileURLToPath(new URL('.', import.meta.url)) }
  await build({ stdin, bundle: true, platform: 'node', outfile: program, alias: workspaceAlias })
  return () => rm(folder, { recursive: true })
})

async function outcomeOf(makeArgument: string, concurrentCalls = 1): Promise<string> {
  const args = ['--max-old-space-size=256', program, makeArgument, `${concurrentCalls}`]
  const { stdout } = await promisify(execFile)(process.execPath, args)
  return stdout.trim()
}

it("derives a 5 MB Buffer argument's key from the SHA-256 of its contents", async () => {
  const digest = createHash('sha256').update(`(Buffer(${'07'.repeat(5e6)}))`)
  expect(await outcomeOf('return Buffer.alloc(5e6, 7)')).toBe(`1 n:#${digest.digest('hex')}`)
})

it.each([
  ['a Buffer of 5 MB in an object', 'return { file: { content: Buffer.alloc(5e6) } }'],
  ['an ArrayBuffer of 30 MB', 'return new ArrayBuffer(30e6)'],
  ['a Float32Array of a million', 'return new Float32Array(1e6).fill(NaN)'],
  ['400,000 numbers', 'return Array.from({ length: 400_000 }, (_, id) => id)'],
  ['200,000 objects', 'return Array.from({ length: 200_000 }, (_, id) => ({ id }))'],
])('caches an argument under a hashed key within a 256 MB heap: %s', async (_name, makeArgument) => {
  expect(await outcomeOf(makeArgument)).toMatch(/^1 n:#[0-9a-f]{64}$/)
})

it.each([
  ['a Buffer', 'return Buffer.alloc(900_000, index)'],
  ['a list of chunks', 'return Array.from({ length: 15 }, () => Buffer.alloc(60_000, index))'],
  ['a Float32Array', 'return new Float32Array(225_000).fill(index + 0.5)'],
])('caches 50 concurrent calls with 900 kB each within a 256 MB heap: %s', async (_name, makeArgument) => {
  expect(await outcomeOf(makeArgument, 50)).toMatch(/^50 n:#[0-9a-f]{64}$/)
})

it.each([
  [
    'a cycle through a Map of 20,000',
    "const map = new Map(Array.from({ length: 20_000 }, (_, id) => [id, { id }])); return map.set('self', map)",
    /circular/,
  ],
  [
    'a cycle through an array of 20,000',
    'const list = Array.from({ length: 20_000 }, (_, id) => ({ id })); list.push({ list }); return list',
    /circular/,
  ],
  ['a Buffer of 100 MB', 'return Buffer.alloc(100e6)', /this large/],
  ['a Buffer of 5 MB with a property', "return Object.assign(Buffer.alloc(5e6), { name: 'a' })", /this large/],
  ['five million numbers', 'return Array(5e6).fill(1)', /this large/],
  ['20,000 times one list of 20,000', 'return Array(20_000).fill(Array(20_000).fill(1))', /this large/],
  ['a thousand times one text of 5 MB', "return Array(1000).fill('x'.repeat(5e6))", /this large/],
])('throws CacheKeyError instead of running out of memory for %s', async (_name, makeArgument, reason) => {
  const outcome = await outcomeOf(makeArgument)
  expect(outcome).toMatch(/^CacheKeyError .* pass `key`/)
  expect(outcome).toMatch(reason)
})
