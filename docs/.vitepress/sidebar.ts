/** The order of the pages. The site is not built if a page of docs/ is missing here. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { DefaultTheme } from 'vitepress'

type Group = [title: string, pages: [name: string, text: string][]]

const GROUPS: Group[] = [
  [
    'Guide',
    [
      ['getting-started', 'Getting started'],
      ['options', 'Options'],
      ['choosing', 'Choosing TTL, size and policy'],
      ['loading', 'Loading'],
      ['invalidation', 'Invalidation'],
      ['postgres', 'PostgreSQL tells the cache'],
      ['sqlite', 'A cache in a file'],
      ['when-the-cache-is-down', 'When the cache is down'],
      ['deploying', 'Deploying'],
      ['testing', 'Testing'],
      ['frameworks', 'In your framework'],
      ['adapters', 'Adapters'],
      ['counters', 'Counters, limits, transactions'],
      ['types', 'Types'],
      ['values', 'Values in a shared cache'],
    ],
  ],
  [
    'In production',
    [
      ['connecting', 'Connecting'],
      ['clusters', 'Set up a cluster'],
      ['production', 'Checklist'],
      ['monitoring', 'Monitoring'],
      ['debugging', 'Debugging'],
      ['command', 'The mtaio command'],
      ['upgrading', 'Upgrading'],
      ['stored-formats', 'Stored formats'],
    ],
  ],
  [
    'Other caches',
    [
      ['migration', 'Coming from another cache'],
      ['comparison', 'Comparison'],
    ],
  ],
  [
    'Reference',
    [
      ['api/index', 'API'],
      ['examples/index', 'Examples'],
      ['packages/core', '@mtaio/core'],
      ['packages/distributed', '@mtaio/distributed'],
      ['packages/decorators', '@mtaio/decorators'],
      ['packages/policies', '@mtaio/policies'],
      ['packages/exceptions', '@mtaio/exceptions'],
    ],
  ],
  [
    'How it works',
    [
      ['architecture', 'Architecture'],
      ['replication', 'The shared cache'],
      ['writing-a-store', 'Writing a store'],
      ['performance', 'Performance'],
      ['policies', 'Eviction policies'],
      ['benchmarks/index', 'Benchmarks'],
    ],
  ],
]

/** @param docs - the folder of the pages */
export function sidebarOf(docs: string): DefaultTheme.SidebarItem[] {
  const placed = new Set(GROUPS.flatMap(([, pages]) => pages.map(([name]) => name)))
  const written = readdirSync(docs).flatMap((name) => (name.endsWith('.md') ? [name.slice(0, -3)] : []))
  const lost = written.filter((name) => name !== 'index' && !placed.has(name))
  if (lost.length > 0) throw new Error(`docs/.vitepress/sidebar.ts has no place for ${lost.join(', ')}`)
  return GROUPS.map(([text, pages]) => ({
    text,
    items: pages
      .filter(([name]) => existsSync(join(docs, `${name}.md`)))
      .map(([name, title]) => ({ text: title, link: `/${name.replace(/index$/, '')}` })),
  }))
}
