/** The declarations are bundled without a type check, and `skipLibCheck` hides their errors from other tests. Needs `npm run build`. */
import { cpSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import ts from 'typescript'
import { expect, it } from 'vitest'
import { entryPointsOf } from '../../../scripts/lib/packages.mjs'
import { packages, root, temporaryFolder } from './application.js'

function errorsIn(files: string[], options: ts.CompilerOptions = {}): string[] {
  const program = ts.createProgram(files, {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
    ...options,
  })
  return files.flatMap((path) => {
    const file = program.getSourceFile(path)
    const declarationErrors = options.declaration ? program.getDeclarationDiagnostics(file) : []
    return [...program.getSemanticDiagnostics(file), ...declarationErrors].map(
      ({ messageText }) => `${path}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`,
    )
  })
}

it('the published declarations compile', () => {
  const files = packages
    .flatMap(({ folder }) => readdirSync(join(folder, 'dist')).map((name) => join(folder, 'dist', name)))
    .filter((path) => /\.d\.c?ts$/.test(path))
  expect(files).not.toEqual([])
  expect(errorsIn(files)).toEqual([])
})

it('every export has the same type in ES modules and in CommonJS', () => {
  const project = temporaryFolder()
  mkdirSync(join(project, 'node_modules'))
  symlinkSync(join(root, 'packages'), join(project, 'node_modules/@mtaio'))
  // Assigning a whole module compares each of its classes and functions, and the types that they refer to.
  const comparisons = packages.flatMap(entryPointsOf).map(
    (specifier, i) => `
      import * as imported${i} from '${specifier}'
      import required${i} = require('${specifier}')
      export const asRequired${i}: typeof required${i} = imported${i}
      export const asImported${i}: typeof imported${i} = required${i}`,
  )
  const sources = {
    'every-export.mts': comparisons.join(''),
    'library.cts': `
      import { TTLCache } from '@mtaio/core'
      export const warm = (cache: TTLCache<string>) => cache.set('key', 'value')
      export const create = () => new TTLCache<string>()`,
    'application.mts': `
      import { TTLCache } from '@mtaio/core'
      import { create, warm } from './library.cjs'
      warm(new TTLCache<string>())
      export const cache: TTLCache<string> = create()
      // @ts-expect-error With types that are \`any\`, this comment is an error.
      warm(new TTLCache<number>())
      // @ts-expect-error The ES module has no default export.
      import core from '@mtaio/core'`,
  }
  for (const [name, source] of Object.entries(sources)) writeFileSync(join(project, name), source)
  const files = Object.keys(sources).map((name) => join(project, name))
  expect(errorsIn(files, { module: ts.ModuleKind.Node16 })).toEqual([])
})

it('a pnpm project that only depends on @mtaio/distributed can export a cache with `declaration: true`', () => {
  const project = temporaryFolder()
  // pnpm keeps every package in a store, and only links the direct dependencies into the project.
  const store = join(project, 'node_modules/.pnpm/store/node_modules/@mtaio')
  for (const { folder } of packages) {
    for (const path of ['dist', 'package.json']) {
      cpSync(join(folder, path), join(store, basename(folder), path), { recursive: true })
    }
  }
  mkdirSync(join(project, 'node_modules/@mtaio'))
  symlinkSync(join(store, 'distributed'), join(project, 'node_modules/@mtaio/distributed'))
  const usage = `
    import { createCache } from '@mtaio/distributed'
    export const cache = createCache(process.env.CACHE_URL)
    export const users = cache.namespace<string>('users')
    export const stats = cache.getStats()
    export const begin = () => cache.transaction()`
  const files = ['cache.mts', 'cache.cts'].map((name) => join(project, name))
  for (const file of files) writeFileSync(file, usage)
  expect(errorsIn(files, { declaration: true })).toEqual([])
})

it('cachedDriver keeps the types of pg, however pg is imported', () => {
  const project = temporaryFolder()
  const links = {
    '@mtaio': 'packages',
    '@types': 'tests/integrations/frameworks/node_modules/@types',
  }
  mkdirSync(join(project, 'node_modules'))
  for (const [name, path] of Object.entries(links)) symlinkSync(join(root, path), join(project, 'node_modules', name))
  const imports = {
    'default.mts': "import pg from 'pg'",
    'namespace.mts': "import * as pg from 'pg'",
    'default.cts': "import pg from 'pg'",
    'namespace.cts': "import * as pg from 'pg'",
    'required.cts': "import pg = require('pg')",
  }
  const usage = `
    import { cachedDriver } from '@mtaio/core/pg'
    const { driver, cached, uncached, ReadClient, getStats } = cachedDriver(pg, { connectionString: process.env.URL, tables: ['users'], ttl: '1h' })
    export const client: pg.Client = new ReadClient({ connectionString: '' })
    export const hits: number = getStats().hits
    // @ts-expect-error With types that are \`any\`, this comment is an error.
    new ReadClient().missing
    export const only: pg.Pool = new driver.Pool({ max: 1 })
    export const reads: pg.Pool = new driver.Pool({ Client: ReadClient })
    export const result: Promise<pg.QueryResult<{ id: number }>> = cached(() => only.query<{ id: number }>(''))
    export const plain: Promise<number> = uncached(() => 1)
    cachedDriver(pg, { connection: {} as pg.PoolConfig, interval: '1s' })
    // @ts-expect-error The driver has the types of pg.
    new driver.Pool().missing
    // @ts-expect-error A scope has the type of its work.
    export const wrong: Promise<string> = cached(async () => 1)`
  for (const [name, line] of Object.entries(imports)) writeFileSync(join(project, name), line + usage)

  const files = Object.keys(imports).map((name) => join(project, name))
  expect(errorsIn(files)).toEqual([])
})
