/**
 * The architecture rules, which check an import graph. Each returns one message per violation. See
 * docs/contributing/architecture.md.
 */
import { circlesOf } from './circles.js'
import type { Graph, SourceFile } from './import-graph.js'

export type Rule = (graph: Graph) => string[]

/** Package → the packages that it may import. */
const ARROWS: Readonly<Record<string, readonly string[]>> = {
  exceptions: [],
  policies: ['exceptions'],
  core: ['policies', 'exceptions'],
  distributed: ['core', 'policies', 'exceptions'],
  decorators: ['core', 'exceptions'],
}

const TIMERS = ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'requestIdleCallback']
const CLOCKS = ['Date.now', 'performance.now', 'Math.random', 'crypto.getRandomValues', 'crypto.randomUUID']
/**
 * Globals that fake timers or jsdom make unusable, each with the files that may still use it: as a fallback, to throw,
 * or only within Next.js or alongside `mysql2`. `event-loop.ts` provides real schedulers.
 */
const UNUSABLE_IN_TESTS: Readonly<Record<string, RegExp | undefined>> = {
  queueMicrotask: /\/express-session\.ts$/,
  'process.nextTick': /\/distributed\/src\/event-loop\.ts$/,
  setImmediate: undefined,
  structuredClone: undefined,
  TextEncoder: /\/(digest|sha256|mysql\/connection)\.ts$/,
  TextDecoder: /\/(built-in-values|binlog\/bytes)\.ts$|\/adapters\/next\//,
}
const DISTRIBUTED = 'packages/distributed/src/'
const DISTRIBUTED_LAYERS = [
  'cli',
  'create',
  'embedded',
  'sqlite',
  'redis/cache',
  'redis/store',
  'redis/migrate',
  'redis/slot-strategies',
  'redis/replication',
  'redis/operations',
  'redis/servers',
  'redis/per-server',
  'redis/transport',
  'redis/format',
  'shared-cache',
  'codec',
  'store',
  'builtins',
  'event-loop',
]
/**
 * `redis/replication` builds on `redis/operations`. These are the only imports in the other direction, listed by the
 * file in `operations`. Avoiding them would take hooks, which are harder to follow.
 */
const CALLS_INTO_REPLICATION: Readonly<Record<string, readonly string[]>> = {
  // The set holds the state of replication, because a second server can be added at any time.
  'server-set': [
    'fallback-servers',
    'missed-write-notes/note-poller',
    'missed-write-notes/note-publisher',
    'missed-write-notes/resync',
    'originals/discard-reporter',
    'originals/flags',
    'server-list/list-follower',
    'transfer-queue',
  ],
  readiness: ['server-list/list-follower'],
  // These two choose the quorum classes if there are several servers.
  'reads/read-record': ['reads/quorum-read'],
  'writes/write-record': ['writes/quorum-write'],
  // Each of these has steps that do nothing on one server.
  'conditional/commit': ['writes/commit-lock', 'writes/copies'],
  'conditional/compare-and-set': ['writes/commit-lock', 'writes/copies', 'writes/one-winner'],
  'conditional/fill': ['reads/staleness'],
  'reads/read-entry': ['reads/absence'],
  'removals/retry-queue-overflow': ['missed-write-notes/resync'],
  'scans/sweep': ['originals/confirmation', 'originals/flags'],
  'writes/conditional-write': ['writes/coordinator'],
  'writes/counters': ['reads/read-repair', 'writes/coordinator', 'writes/one-winner'],
}
const CROSSINGS = Object.entries(CALLS_INTO_REPLICATION).flatMap(([from, targets]) =>
  targets.map(
    (to) => [`${DISTRIBUTED}redis/operations/${from}.ts`, `${DISTRIBUTED}redis/replication/${to}.ts`] as const,
  ),
)
const DECORATORS_LAYERS = [
  'reads',
  'writes',
  'invalidation',
  'wrapper',
  'names',
  'messages',
  'keys',
  'types',
  'schema-types',
  'shared-state',
]
/**
 * A package's folders from top to bottom, each of which imports only those below it. Its entry points may import any
 * layer, but no layer may import them.
 */
const LAYERED: Readonly<Record<string, { readonly layers: readonly string[]; readonly entries: readonly string[] }>> = {
  distributed: { layers: DISTRIBUTED_LAYERS, entries: ['index', 'edge', 'testing'] },
  decorators: { layers: DECORATORS_LAYERS, entries: ['index'] },
}
/** The parts of `distributed` that must be pure functions. */
const PURE = ['store/', 'redis/format/', 'redis/operations/placement.ts']
/** The layers that work over any store. */
const STORE_INDEPENDENT = ['shared-cache', 'codec', 'store']
const SOCKETS = /^(node:)?(net|tls|dgram|dns|http|https|http2)(\/|$)|^(ioredis|iovalkey|redis)$/
/** The layers that the Redis store must not import, although they're below it. */
const BELOW_SERVERS = ['redis/replication', 'redis/operations', 'redis/slot-strategies', 'redis/transport']
/** The transport, and the tools that show servers to operators. */
const KNOW_TOPOLOGIES = ['redis/transport', 'cli']
/**
 * Above the transport, only `CHOOSES_STRATEGY` may check whether there are hash slots, and only `KNOWS_SLOTS` may look
 * up a key's slot.
 */
const CHOOSES_STRATEGY = `${DISTRIBUTED}redis/slot-strategies/choose-strategy.ts`
const KNOWS_SLOTS = `${DISTRIBUTED}redis/slot-strategies/slots.ts`
/** The only runtime-specific file in core. It's imported as `#runtime`, through the conditions in package.json. */
const NODE_ONLY = 'packages/core/src/runtime/node.ts'
const CLOCK = 'packages/core/src/async/clock.ts'

/** Each database is a separate entry point. They share `cdc`, which doesn't depend on either of them. */
const DATABASES = ['core/integrations/postgres', 'core/integrations/mysql']

/** Modules that have their own entry points and integrate with user-installed packages, with their allowed imports. */
const BRIDGES: Readonly<Record<string, readonly string[]>> = {
  'core/integrations/telemetry': ['@opentelemetry/api', 'prom-client', 'node:diagnostics_channel', 'node:perf_hooks'],
  'core/integrations/query-cache': [
    'node:async_hooks',
    'node:buffer',
    'node:crypto',
    'node:process',
    'node:timers',
    'node:timers/promises',
  ],
  'core/integrations/adapters': [
    'express-rate-limit',
    'express-session',
    'node:async_hooks',
    'node:buffer',
    'node:crypto',
    'node:stream',
    'node:util',
  ],
}

/** The package that a path of the graph belongs to. */
export function packageOf(path: string): string | undefined {
  return /^packages\/([^/]+)\/src\//.exec(path)?.[1]
}

/**
 * Returns a path's module: the first folder below `src`, a subfolder of `redis` or `integrations`, or a file directly
 * in `src`.
 */
export function roomOf(path: string): string {
  const [, , , first = '', second] = path.split('/')
  return (first === 'redis' || first === 'integrations' ? `${first}/${second}` : first).replace(/\.ts$/, '')
}

/** Each published package must be listed in `ARROWS`, and may only import the mtaio packages listed for it there. */
export const packageArrows: Rule = (graph) => [
  ...each(graph, (file, imported) => {
    const [from, to] = [packageOf(file.path)!, packageOf(imported)]
    if (to === undefined || from === to) return undefined
    return ARROWS[from]?.includes(to) ? undefined : `${from} must not import ${to}`
  }),
  ...[...new Set([...graph.keys()].map((path) => packageOf(path)!))]
    .filter((name) => !(name in ARROWS))
    .map((name) => `package ${name} has no rules: add which packages it may import`),
]

/** Forbidden imports between modules. */
export const nevers: Rule = (graph) =>
  each(graph, (file, imported) => {
    const from = `${packageOf(file.path)}/${roomOf(file.path)}`
    const to = packageOf(imported) === undefined ? imported : `${packageOf(imported)}/${roomOf(imported)}`
    if ((file.path === 'packages/core/src/local/store.ts' || from === 'core/collections') && imported === CLOCK)
      return `${from} gets the time as an argument`
    if (isPure(file.path)) {
      if (to === 'distributed/redis/transport' || to === 'distributed/embedded' || packageOf(imported) === undefined)
        return `${from} is pure and must not import ${to}`
    }
    if (to.startsWith('core/integrations/') && from.startsWith('core/') && !from.startsWith('core/integrations/'))
      return 'the cache must not depend on an integration'
    const isUser = from === to || (from === 'core/integrations/query-cache' && to === 'core/integrations/postgres')
    if (DATABASES.includes(to) && !isUser && from.startsWith('core/')) return `only users of ${to} pay for it`
    if (from === 'distributed/sqlite' && to.startsWith('distributed/redis/')) return 'SQLite knows nothing of Redis'
    if (imported === `${DISTRIBUTED}redis/transport/resp-transport.ts`) {
      // The package's entry may re-export the types of its options.
      const chooses = [`${DISTRIBUTED}redis/transport/connect.ts`, `${DISTRIBUTED}index.ts`]
      if (!chooses.includes(file.path)) return 'real I/O is chosen in transport/connect only'
    }
    if (imported === NODE_ONLY) return 'is chosen by the conditions of package.json'
    if (from !== to && `${to}` in BRIDGES) return `${to} is a bridge that users cross`
    if (roomOf(imported) === 'testing' && packageOf(imported) && roomOf(file.path) !== 'testing') {
      return 'published code must not import testing/'
    }
    return undefined
  })

/** Each folder of a layered package imports only those below it, and has a place in that order. */
export const layers: Rule = (graph) =>
  Object.entries(LAYERED).flatMap(([name, { layers, entries }]) => [
    ...each(graph, (file, imported) => {
      if (packageOf(file.path) !== name || packageOf(imported) !== name) return undefined
      if (isCrossing(file.path, imported)) return undefined
      const [from, to] = [roomOf(file.path), roomOf(imported)]
      return layers.indexOf(to) < layers.indexOf(from) ? `${from} must not import ${to}, which is above it` : undefined
    }),
    ...[...new Set([...graph.keys()].filter((path) => packageOf(path) === name).map(roomOf))]
      .filter((room) => !layers.includes(room) && !entries.includes(room))
      .map((room) => `${room} has no place among the layers: add it`),
  ])

/** `CALLS_INTO_REPLICATION` lists only imports that exist, so that it shrinks with the code. */
export const crossings: Rule = (graph) =>
  CROSSINGS.filter(([from, to]) => graph.get(from)?.imports.includes(to) === false).map(
    ([from, to]) => `${from} no longer imports ${to}: remove it from CALLS_INTO_REPLICATION`,
  )

/** The shared cache uses a store only through its interface, and doesn't open sockets. */
export const seam: Rule = (graph) =>
  each(graph, (file, imported) =>
    isStoreIndependent(file.path) && SOCKETS.test(imported)
      ? `${roomOf(file.path)} works over any store, and opens no sockets`
      : undefined,
  )

/**
 * Topologies stay below the transport's interface. Above it, only the slot strategy asks for slots, and the shared
 * cache never sees them.
 */
export const topology: Rule = (graph) => {
  const isAbove = (path: string): boolean =>
    packageOf(path) === 'distributed' && !KNOW_TOPOLOGIES.includes(roomOf(path))
  const imports = each(graph, ({ path }, imported) => {
    if (isAbove(path) && imported.includes('/transport/topology/')) return 'only the transport knows topologies'
    const isImplementation =
      imported.startsWith(`${DISTRIBUTED}redis/slot-strategies/`) && imported !== CHOOSES_STRATEGY
    return isImplementation && roomOf(path) !== 'redis/slot-strategies'
      ? 'the strategies stay behind SlotStrategy'
      : undefined
  })
  const questions = [...graph.values()].flatMap(({ path, members }) => {
    if (!isAbove(path)) return []
    const isForbidden = (name: string): boolean =>
      (name.endsWith('.isSlotted') && path !== CHOOSES_STRATEGY) ||
      (name.endsWith('.slotOf') && path !== KNOWS_SLOTS) ||
      name === 'layout.kind'
    return [...members].filter(isForbidden).map((name) => `${path}: only the slot strategy asks ${name}`)
  })
  return [...imports, ...questions]
}

/** The Redis store reaches its servers only through `Servers`, so it can't depend on how many there are. */
export const serversSeam: Rule = (graph) => {
  const isStore = (path: string): boolean => path.startsWith(`${DISTRIBUTED}redis/store/`)
  const isBelow = (path: string): boolean =>
    BELOW_SERVERS.includes(roomOf(path)) || path === `${DISTRIBUTED}redis/per-server/server.ts`
  const imports = each(graph, ({ path }, imported) =>
    isStore(path) && isBelow(imported) ? 'the store reaches its servers only through Servers' : undefined,
  )
  const counts = [...graph.values()].flatMap(({ path, members }) =>
    [...members]
      .filter((name) => isStore(path) && /\.(quorums|replicationFactor)$/.test(name))
      .map((name) => `${path}: the store must not count replicas with ${name}`),
  )
  return [...imports, ...counts]
}

/** Only `migrate` reads the old record formats, so the cache must not load it. */
export const oldFormats: Rule = (graph) =>
  each(graph, ({ path }, imported) => {
    const isInCache = path.startsWith(`${DISTRIBUTED}redis/`) && roomOf(path) !== 'redis/migrate'
    return isInCache && roomOf(imported) === 'redis/migrate' ? 'only migrate reads old formats' : undefined
  })

/** Pure modules read no clock, draw no random numbers and set no timers. */
export const purity: Rule = (graph) =>
  [...graph.values()].flatMap((file) => {
    const uses = isPure(file.path) ? [...TIMERS, ...CLOCKS].filter((name) => file.globals.has(name)) : []
    return uses.map((name) => `${file.path}: a pure module uses ${name}`)
  })

/** core, policies and exceptions run in every JavaScript runtime and have no dependencies. */
export const portability: Rule = (graph) =>
  [...graph.values()].flatMap((file) => {
    if (!['core', 'policies', 'exceptions'].includes(packageOf(file.path)!)) return []
    const outside = file.imports.filter(
      (imported) =>
        packageOf(imported) === undefined &&
        !(file.path === NODE_ONLY && imported === 'node:async_hooks') &&
        !BRIDGES[`${packageOf(file.path)}/${roomOf(file.path)}`]?.includes(imported),
    )
    const words = ['Buffer', 'process', 'require', '__dirname'].filter((name) => file.globals.has(name))
    return [
      ...outside.map((imported) => `${file.path} → ${imported}: runs everywhere, so it imports nothing from outside`),
      ...words.map((name) => `${file.path}: ${name} is not everywhere`),
    ]
  })

/** Code that runs in users' tests must not use schedulers that fake timers freeze, or globals that jsdom lacks. */
export const testRunners: Rule = (graph) =>
  [...graph.values()].flatMap(({ path, globals }) => {
    if (roomOf(path) === 'cli') return []
    const uses = Object.entries(UNUSABLE_IN_TESTS).filter(
      ([name, allowed]) => globals.has(name) && !allowed?.test(path),
    )
    return uses.map(([name]) => `${path}: fake timers or jsdom take ${name} away`)
  })

/** Every relative import leads to a file of the graph, or to the package's own manifest. */
export const resolved: Rule = (graph) =>
  each(graph, (_file, imported) => {
    const isInside = packageOf(imported) !== undefined || imported.startsWith('.') || imported.startsWith('packages/')
    const isManifest = /^packages\/[^/]+\/package\.json$/.test(imported)
    return isInside && !isManifest && !graph.has(imported) ? 'leads nowhere' : undefined
  })

/** No file imports itself through others, types included. */
export const fileCircles: Rule = (graph) =>
  circlesOf(
    new Map([...graph.values()].map((file) => [file.path, file.imports.filter((path) => graph.has(path))])),
  ).map((circle) => `files in a circle: ${circle.join(', ')}`)

/** Forbids import cycles between folders, both among the packages' modules and among the folders within a module. */
export const folderCircles: Rule = (graph) => {
  const edges = new Map<string, Set<string>>()
  for (const file of graph.values()) {
    for (const imported of file.imports.filter((path) => graph.has(path) && !isCrossing(file.path, path))) {
      for (const [from, to] of branches(file.path, imported)) {
        edges.set(from, (edges.get(from) ?? new Set()).add(to))
      }
    }
  }
  return circlesOf(edges).map((circle) => `folders in a circle: ${circle.join(', ')}`)
}

function isCrossing(path: string, imported: string): boolean {
  return CROSSINGS.some(([from, to]) => from === path && to === imported)
}

function isStoreIndependent(path: string): boolean {
  return packageOf(path) === 'distributed' && STORE_INDEPENDENT.includes(roomOf(path))
}

function isPure(path: string): boolean {
  return PURE.some((part) => path.startsWith(DISTRIBUTED + part))
}

/**
 * Returns the folder-level edge for an import: both paths, cut off after the first segment in which they differ. Files
 * in the same folder have no such edge.
 */
function branches(from: string, to: string): [string, string][] {
  const [left, right] = [from.split('/'), to.split('/')]
  let depth = 0
  while (left[depth] === right[depth]) depth++
  const at = (parts: string[]) => parts.slice(0, depth + 1).join('/')
  return left.length > depth + 1 || right.length > depth + 1 ? [[at(left), at(right)]] : []
}

function each(graph: Graph, judge: (file: SourceFile, imported: string) => string | undefined): string[] {
  return [...graph.values()].flatMap((file) =>
    file.imports.flatMap((imported) => {
      const verdict = judge(file, imported)
      return verdict === undefined ? [] : [`${file.path} → ${imported}: ${verdict}`]
    }),
  )
}
