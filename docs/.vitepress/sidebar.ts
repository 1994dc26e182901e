/** The order of the pages. The site is not built if a page of docs/ is missing here. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { DefaultTheme } from 'vitepress'

type Group = [title: string, pages: [name: string, text: string][]]

const GROUPS: Group[] = [
  [
    'Start',
    [
      ['getting-started', 'Which cache, and install'],
      ['tutorial', 'Tutorial'],
      ['migration', 'Coming from another cache'],
      ['comparison', 'Comparison'],
    ],
  ],
  [
    'Guides: use',
    [
      ['loading', 'Loading'],
      ['invalidation', 'Invalidation'],
      ['packages/decorators', 'Caching functions'],
      ['postgres', 'PostgreSQL tells the cache'],
      ['queries', 'Cached queries'],
      ['mysql', 'MySQL and MariaDB tell the cache'],
      ['pools', 'Pools, batches and queues'],
      ['counters', 'Counters and rate limits'],
      ['sessions', 'Sessions, tokens and locks'],
      ['transactions', 'Transactions'],
      ['choosing', 'TTL, size and policy'],
      ['types', 'Types and schemas'],
      ['hooks', 'Hooks and eviction callbacks'],
      ['frameworks', 'In your framework'],
      ['testing', 'Testing'],
    ],
  ],
  [
    'Guides: share',
    [
      ['connecting', 'Redis and Valkey'],
      ['sqlite', 'A cache in a file'],
      ['values', 'Values'],
      ['near-cache', 'The near cache'],
      ['when-the-cache-is-down', 'When the cache is down'],
      ['clusters', 'Independent servers'],
    ],
  ],
  [
    'Guides: operate',
    [
      ['production', 'Production checklist'],
      ['monitoring', 'Monitoring'],
      ['debugging', 'Debugging'],
    ],
  ],
  [
    'Reference',
    [
      ['packages/core', 'Calls'],
      ['options', 'Options'],
      ['limits', 'Limits'],
      ['rare-cases', 'Rare cases'],
      ['packages/exceptions', 'Errors'],
      ['postgres-reference', 'PostgreSQL'],
      ['queries-reference', 'Cached queries'],
      ['adapters', 'Adapters'],
      ['examples/recipes', 'Recipes for other libraries'],
      ['command', 'The mtaio command'],
      ['performance', 'Performance'],
      ['glossary', 'Glossary'],
      ['upgrading', 'Upgrading'],
      ['api/index', 'API'],
      ['examples/index', 'Examples'],
      ['packages/distributed', '@mtaio/distributed'],
      ['packages/policies', '@mtaio/policies'],
      ['writing-a-store', 'Writing a store'],
      ['packages/store', 'What a store has to do'],
      ['benchmarks/index', 'Benchmarks'],
      ['older-releases', 'Upgrading from older releases'],
    ],
  ],
]

/** These pages have a sidebar of their own, so that the manual does not lead into them. */
const FOR_CONTRIBUTORS: Group[] = [
  [
    'For contributors',
    [
      ['contributing/architecture', 'Architecture'],
      ['contributing/replication', 'The cache on Redis'],
      ['contributing/tests', 'Run and debug tests'],
      ['contributing/compatibility', 'Backward compatibility'],
      ['contributing/lua-scripts', 'Change a Lua script'],
      ['contributing/releasing', 'Releasing'],
    ],
  ],
]

/** @param docs - the folder of the pages */
export function sidebarOf(docs: string): DefaultTheme.SidebarMulti {
  const placed = new Set([...GROUPS, ...FOR_CONTRIBUTORS].flatMap(([, pages]) => pages.map(([name]) => name)))
  const written = ['', 'contributing/'].flatMap((folder) =>
    readdirSync(join(docs, folder)).flatMap((name) => (name.endsWith('.md') ? [folder + name.slice(0, -3)] : [])),
  )
  const lost = written.filter((name) => name !== 'index' && !placed.has(name))
  if (lost.length > 0) throw new Error(`docs/.vitepress/sidebar.ts has no place for ${lost.join(', ')}`)
  return { '/': itemsOf(docs, GROUPS), '/contributing/': itemsOf(docs, FOR_CONTRIBUTORS) }
}

function itemsOf(docs: string, groups: Group[]): DefaultTheme.SidebarItem[] {
  return groups.map(([text, pages]) => ({
    text,
    items: pages
      .filter(([name]) => existsSync(join(docs, `${name}.md`)))
      .map(([name, title]) => ({ text: title, link: `/${name.replace(/index$/, '')}` })),
  }))
}
