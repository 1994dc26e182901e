/** Checks the import graph of the packages against the rules of docs/contributing/architecture.md. */
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { circlesOf } from './circles.js'
import { type Graph, parseSource, readGraph } from './import-graph.js'
import * as rules from './rules.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** Builds an import graph from a map of paths to source text. */
function graphOf(files: Record<string, string>): Graph {
  const graph = new Map()
  for (const [path, text] of Object.entries(files)) {
    graph.set(
      path,
      parseSource(path, text, (specifier) => specifier),
    )
  }
  return graph
}

describe('the packages', () => {
  const graph = readGraph(root)

  it('all appear in the import graph, with their internal and cross-package imports', () => {
    const packages = new Set([...graph.keys()].map(rules.packageOf))
    expect([...packages].sort()).toEqual(['core', 'decorators', 'distributed', 'exceptions', 'policies'])
    const arrows = [...graph.values()].flatMap((file) => file.imports.filter((path) => graph.has(path)))
    expect(arrows.length).toBeGreaterThan(graph.size)
    expect(graph.get('packages/core/src/index.ts')!.imports).toContain('packages/exceptions/src/index.ts')
  })

  it('import only lower-level packages', () => expect(rules.packageArrows(graph)).toEqual([]))
  it('have no forbidden imports between modules', () => expect(rules.nevers(graph)).toEqual([]))
  it('respect the layer order in @mtaio/distributed and @mtaio/decorators', () =>
    expect(rules.layers(graph)).toEqual([]))
  it('still have each listed import of replication in operations', () => expect(rules.crossings(graph)).toEqual([]))
  it('keep sockets out of the shared cache layer', () => expect(rules.seam(graph)).toEqual([]))
  it('inspect the Redis topology in only one place', () => expect(rules.topology(graph)).toEqual([]))
  it('keep replicas out of the Redis store', () => expect(rules.serversSeam(graph)).toEqual([]))
  it('leave the old record formats to migrate', () => expect(rules.oldFormats(graph)).toEqual([]))
  it('keep pure modules free of clocks, randomness and timers', () => expect(rules.purity(graph)).toEqual([]))
  it('use no runtime-specific APIs in core, policies, and exceptions', () =>
    expect(rules.portability(graph)).toEqual([]))
  it('avoid globals that fake timers or jsdom disable', () => expect(rules.testRunners(graph)).toEqual([]))
  it('have no unresolved imports', () => expect(rules.resolved(graph)).toEqual([]))
  it('have no import cycles between files', () => expect(rules.fileCircles(graph)).toEqual([]))
  it('have no import cycles between folders', () => expect(rules.folderCircles(graph)).toEqual([]))
})

it('the simulator has no import cycle', () => {
  const graph = readGraph(root, ['simulation/src'])
  expect(graph.get('simulation/src/index.ts')!.imports).toContain('simulation/src/simulate.ts')
  expect(rules.fileCircles(graph)).toEqual([])
})

describe('parseSource', () => {
  it('finds every form of import, including type imports, but ignores comments and strings', () => {
    const file = parseSource(
      'a.ts',
      `import one from 'one'
       import type { two } from 'two'
       export { three } from 'three'
       export * from 'four'
       const five = await import('five')
       type Six = import('six').Six
       const seven = require('seven')
       import 'eight'
       // import nine from 'nine'
       const ten = "import ten from 'ten'"`,
      (specifier) => specifier,
    )
    expect(file.imports).toEqual(['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight'])
  })

  it('distinguishes a global from a property, parameter, or method with the same name', () => {
    const globalsOf = (text: string) => parseSource('a.ts', text, (specifier) => specifier).globals
    expect(globalsOf('setTimeout(f, 1)')).toContain('setTimeout')
    expect(globalsOf('const now = Date.now()')).toContain('Date.now')
    expect(globalsOf('clock.setTimeout(f, 1)')).not.toContain('setTimeout')
    expect(globalsOf('function wait(setTimeout: Timer) { setTimeout(f, 1) }')).not.toContain('setTimeout')
    expect(globalsOf('class Clock { setTimeout() {} }')).not.toContain('setTimeout')
    expect(globalsOf('const Date = clock; Date.now()')).not.toContain('Date.now')
  })
})

describe('the architecture rules', () => {
  const cases: [what: string, rule: rules.Rule, broken: Record<string, string>, says: RegExp][] = [
    [
      'an import in the wrong direction between packages',
      rules.packageArrows,
      { 'packages/policies/src/lru.ts': `import 'packages/core/src/index.ts'`, 'packages/core/src/index.ts': '' },
      /policies must not import core/,
    ],
    [
      'an import of distributed in decorators',
      rules.packageArrows,
      { 'packages/decorators/src/a.ts': `import type { X } from 'packages/distributed/src/index.ts'` },
      /decorators must not import distributed/,
    ],
    [
      'cache code that imports an integration',
      rules.nevers,
      { 'packages/core/src/local/a.ts': `import 'packages/core/src/integrations/cdc/b.ts'` },
      /must not depend on an integration/,
    ],
    ['a package without rules', rules.packageArrows, { 'packages/extra/src/a.ts': '' }, /extra has no rules/],
    [
      'a store that reads the clock',
      rules.nevers,
      { 'packages/core/src/local/store.ts': `import 'packages/core/src/async/clock.ts'` },
      /gets the time as an argument/,
    ],
    ...['redis/operations/placement', 'redis/format/a', 'store/a'].flatMap((file): typeof cases => [
      [
        `${file} importing the transport`,
        rules.nevers,
        {
          [`packages/distributed/src/${file}.ts`]: `import 'packages/distributed/src/redis/transport/replica-transport.ts'`,
        },
        /pure and must not import distributed\/redis\/transport/,
      ],
      [
        `${file} importing the embedded server`,
        rules.nevers,
        { [`packages/distributed/src/${file}.ts`]: `import 'packages/distributed/src/embedded/server.ts'` },
        /pure and must not import distributed\/embedded/,
      ],
      [
        `${file} importing node:*`,
        rules.nevers,
        { [`packages/distributed/src/${file}.ts`]: `import { createHash } from 'node:crypto'` },
        /pure and must not import node:crypto/,
      ],
      [
        `${file} queuing a microtask`,
        rules.testRunners,
        { [`packages/distributed/src/${file}.ts`]: 'queueMicrotask(f)' },
        /take queueMicrotask away/,
      ],
      [
        `${file} setting a timer`,
        rules.purity,
        { [`packages/distributed/src/${file}.ts`]: 'setTimeout(f, 1)' },
        /uses setTimeout/,
      ],
      [
        `${file} calling Math.random`,
        rules.purity,
        { [`packages/distributed/src/${file}.ts`]: 'const x = Math.random()' },
        /uses Math.random/,
      ],
    ]),
    ...[
      ['shared-cache', 'redis/format'],
      ['codec', 'shared-cache'],
      ['store', 'codec'],
      ['redis/per-server', 'redis/operations'],
      ['redis/operations', 'redis/replication'],
      ['redis/replication', 'redis/migrate'],
      ['redis/store', 'embedded'],
    ].map(([lower, upper]): (typeof cases)[number] => [
      `${lower} importing ${upper}`,
      rules.layers,
      { [`packages/distributed/src/${lower}/a.ts`]: `import 'packages/distributed/src/${upper}/b.ts'` },
      new RegExp(`${lower} must not import ${upper}`),
    ]),
    [
      'a listed import of replication that no longer exists',
      rules.crossings,
      { 'packages/distributed/src/redis/operations/readiness.ts': '' },
      /no longer imports/,
    ],
    [
      "the decorators' wrapper importing their reads",
      rules.layers,
      { 'packages/decorators/src/wrapper/a.ts': `import 'packages/decorators/src/reads/b.ts'` },
      /wrapper must not import reads/,
    ],
    [
      "a folder that isn't assigned to a layer",
      rules.layers,
      { 'packages/distributed/src/extra/a.ts': '' },
      /extra has no place/,
    ],
    [
      'SQLite code that imports Redis code',
      rules.nevers,
      { 'packages/distributed/src/sqlite/a.ts': `import 'packages/distributed/src/redis/format/keys.ts'` },
      /knows nothing of Redis/,
    ],
    [
      'shared-cache code that opens sockets',
      rules.seam,
      { 'packages/distributed/src/shared-cache/a.ts': `import { connect } from 'node:tls'` },
      /opens no sockets/,
    ],
    [
      'per-server code that imports a topology',
      rules.topology,
      {
        'packages/distributed/src/redis/per-server/a.ts': `import 'packages/distributed/src/redis/transport/topology/cluster/cluster.ts'`,
      },
      /only the transport knows topologies/,
    ],
    ...[
      'set.parts.transport.isSlotted',
      'this.#transport.slotOf?.(key)',
      'const { isSlotted: is } = parts.transport',
    ].map((code): (typeof cases)[number] => [
      `a store with ${code}`,
      rules.topology,
      { 'packages/distributed/src/redis/store/a.ts': code },
      /only the slot strategy asks transport\./,
    ]),
    [
      'a store that checks which slot strategy it has',
      rules.topology,
      { 'packages/distributed/src/redis/store/a.ts': "servers.layout.kind === 'slotted'" },
      /only the slot strategy asks layout\.kind/,
    ],
    [
      'a store that imports a specific slot strategy',
      rules.topology,
      {
        'packages/distributed/src/redis/store/a.ts': `import 'packages/distributed/src/redis/slot-strategies/slotted-strategy.ts'`,
      },
      /stay behind SlotStrategy/,
    ],
    [
      'shared-cache code that checks for hash slots',
      rules.topology,
      { 'packages/distributed/src/shared-cache/a.ts': 'store.set.layout.isSlotted' },
      /only the slot strategy asks layout\.isSlotted/,
    ],
    ...['operations/server-set', 'replication/reads/quorum-read', 'per-server/server'].map(
      (file): (typeof cases)[number] => [
        `a store that imports ${file}`,
        rules.serversSeam,
        {
          'packages/distributed/src/redis/store/a.ts': `import type { X } from 'packages/distributed/src/redis/${file}.ts'`,
        },
        /only through Servers/,
      ],
    ),
    [
      'a store that checks the number of replicas',
      rules.serversSeam,
      { 'packages/distributed/src/redis/store/a.ts': 'call.quorums.replicationFactor > 1' },
      /must not count replicas/,
    ],
    [
      'a store that imports an old format',
      rules.oldFormats,
      {
        'packages/distributed/src/redis/store/a.ts': `import 'packages/distributed/src/redis/migrate/formats/format-1-timestamps.ts'`,
      },
      /only migrate reads old formats/,
    ],
    [
      'per-server code that imports the RESP transport directly',
      rules.nevers,
      {
        'packages/distributed/src/redis/per-server/a.ts': `import 'packages/distributed/src/redis/transport/resp-transport.ts'`,
      },
      /chosen in transport\/connect only/,
    ],
    [
      'shipped code that imports testing',
      rules.nevers,
      { 'packages/core/src/local-cache.ts': `import 'packages/core/src/testing/manual-clock.ts'` },
      /must not import testing/,
    ],
    [
      "shipped code that imports another package's testing folder",
      rules.nevers,
      { 'packages/decorators/src/a.ts': `import 'packages/core/src/testing/index.ts'` },
      /must not import testing/,
    ],
    [
      'core code that imports node:*',
      rules.portability,
      { 'packages/core/src/a.ts': `import { hrtime } from 'node:process'` },
      /runs everywhere/,
    ],
    [
      'core code that imports node:async_hooks outside runtime/node.ts',
      rules.portability,
      { 'packages/core/src/telemetry.ts': `import 'node:async_hooks'` },
      /runs everywhere/,
    ],
    [
      'an import of node:fs in runtime/node.ts',
      rules.portability,
      { 'packages/core/src/runtime/node.ts': `import 'node:fs'` },
      /runs everywhere/,
    ],
    [
      'core code that imports runtime/node.ts directly',
      rules.nevers,
      {
        'packages/core/src/telemetry.ts': `import 'packages/core/src/runtime/node.ts'`,
        'packages/core/src/runtime/node.ts': '',
      },
      /chosen by the conditions/,
    ],
    [
      'a third-party import in policies',
      rules.portability,
      { 'packages/policies/src/a.ts': `import x from 'left-pad'` },
      /runs everywhere/,
    ],
    [
      'core code that uses Buffer',
      rules.portability,
      { 'packages/core/src/a.ts': `Buffer.from('x')` },
      /Buffer is not everywhere/,
    ],
    [
      'an unresolved import',
      rules.resolved,
      { 'packages/core/src/a.ts': `import 'packages/core/src/gone'` },
      /leads nowhere/,
    ],
    [
      'a cycle between two files, even if one import is type-only',
      rules.fileCircles,
      {
        'packages/core/src/a.ts': `import 'packages/core/src/b.ts'`,
        'packages/core/src/b.ts': `import type { A } from 'packages/core/src/a.ts'`,
      },
      /a\.ts, packages\/core\/src\/b\.ts/,
    ],
    [
      'a cycle between two folders, even if their files have no cycle',
      rules.folderCircles,
      {
        'packages/core/src/one/a.ts': `import 'packages/core/src/two/b.ts'`,
        'packages/core/src/two/b.ts': '',
        'packages/core/src/two/c.ts': `import 'packages/core/src/one/d.ts'`,
        'packages/core/src/one/d.ts': '',
      },
      /core\/src\/one, packages\/core\/src\/two/,
    ],
    [
      'a cycle between a folder and a file in its parent folder',
      rules.folderCircles,
      {
        'packages/core/src/cache.ts': `import 'packages/core/src/one/b.ts'`,
        'packages/core/src/one/b.ts': '',
        'packages/core/src/one/a.ts': `import 'packages/core/src/cache.ts'`,
      },
      /cache\.ts, packages\/core\/src\/one/,
    ],
  ]
  it.each(cases)('report a violation for %s', (_what, rule, broken, says) => {
    expect(rule(graphOf(broken)).join('\n')).toMatch(says)
  })

  it('report no violations for a valid import graph', () => {
    const graph = graphOf({
      'packages/exceptions/src/index.ts': 'export class E extends Error {}',
      'packages/policies/src/lru.ts': `import 'packages/exceptions/src/index.ts'`,
      'packages/core/src/time/clock.ts': 'export const now = () => performance.now()',
      'packages/core/src/store/slots.ts': `import 'packages/policies/src/lru.ts'`,
      'packages/core/src/ttl-cache.ts': `import 'packages/core/src/store/slots.ts'\nimport 'packages/core/src/time/clock.ts'`,
      'packages/core/src/testing/index.ts': `import 'packages/core/src/ttl-cache.ts'`,
      'packages/distributed/src/redis/format/version.ts': 'export const x = Math.floor(1.5)',
      'packages/distributed/src/shared-cache/shared-cache-impl.ts': `import 'packages/distributed/src/store/cache-store.ts'`,
      'packages/distributed/src/store/cache-store.ts': `import type { Clock } from 'packages/core/src/time/clock.ts'`,
      'packages/distributed/src/redis/slot-strategies/choose-strategy.ts':
        'export const is = () => this.transport.isSlotted',
      'packages/distributed/src/redis/store/reads.ts': 'export const is = (servers) => servers.layout.groupsOf([])',
      'packages/distributed/src/redis/transport/resp-transport.ts': `import 'node:net'`,
      'packages/distributed/src/redis/transport/connect.ts': `import 'packages/distributed/src/redis/transport/resp-transport.ts'`,
    })
    for (const rule of Object.values(rules).filter((rule) => rule.length === 1 && !/Of$/.test(rule.name))) {
      expect((rule as rules.Rule)(graph)).toEqual([])
    }
  })

  it('detect cycles of any length, and none in an acyclic graph', () => {
    expect(
      circlesOf(
        new Map([
          ['a', ['b']],
          ['b', ['c']],
          ['c', ['a', 'd']],
          ['d', ['e']],
        ]),
      ),
    ).toEqual([['a', 'b', 'c']])
    expect(circlesOf(new Map([['a', ['a']]]))).toEqual([['a']])
    expect(
      circlesOf(
        new Map([
          ['a', ['b', 'c']],
          ['b', ['d']],
          ['c', ['d']],
        ]),
      ),
    ).toEqual([])
  })
})
