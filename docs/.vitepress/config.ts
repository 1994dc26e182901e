/** The documentation site, which loads nothing from other hosts. Build it with `npm run docs`. */
import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig, type MarkdownRenderer } from 'vitepress'
import { siteLink } from '../site/link.mjs'
import { sidebarOf } from './sidebar.js'
import { labelCells } from './tables.js'

const docs = fileURLToPath(new URL('..', import.meta.url))
/** Pages whose tables need the full width. Their outline becomes a menu above the text. */
const WIDE_PAGES = ['comparison', 'connecting', 'limits', 'migration', 'options', 'performance']
/** The longest code line that fits beside the outline at 1,280 pixels. Longer lines switch a page to the wide layout. */
const NARROW_CODE = 72

/** The HTML of each block of code, by its text, language and attributes. */
const highlighted = new Map<string, string>()

export default defineConfig({
  title: 'mtaio',
  description: 'One cache API for TypeScript: in memory, in SQLite, or on Redis.',
  lang: 'en',
  srcExclude: ['node_modules/**'],
  ignoreDeadLinks: false,
  lastUpdated: false,
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  themeConfig: {
    search: {
      provider: 'local',
      options: {
        miniSearch: {
          searchOptions: {
            // These pages repeat the words of the guides, which should come first. The browser gets only this function's text.
            boostDocument: (id: string) =>
              /^\/(api|benchmarks|contributing|migration|packages\/redis)\b/.test(id) ? 0.5 : 1,
          },
        },
      },
    },
    outline: [2, 3],
    nav: [
      { text: 'Guide', link: '/getting-started' },
      { text: 'Redis', link: '/connecting' },
      { text: 'Migrate', link: '/migration' },
      { text: 'API', link: '/api/' },
      { text: 'Contribute', link: '/contributing/architecture' },
    ],
    sidebar: sidebarOf(docs),
  },
  markdown: {
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
    config(markdown) {
      highlightOnce(markdown)
      // Links point to repository files so that they work in a checkout. Rewrite them to the matching site pages.
      markdown.core.ruler.push('links', ({ tokens, env }) => {
        const file = env.realPath ?? env.path
        // VitePress also renders titles on their own, without a source file.
        if (file === undefined) return
        const page = `docs/${relative(docs, file).replaceAll('\\', '/')}`
        for (const token of tokens.flatMap(({ children }) => children ?? [])) {
          const href = token.type === 'link_open' ? token.attrGet('href') : null
          if (href?.startsWith('../') && !page.startsWith('docs/api/')) token.attrSet('href', siteLink(page, href))
          // Files of docs/public are at the root of the site.
          if (href?.startsWith('public/')) token.attrSet('href', href.slice('public'.length))
        }
      })
      markdown.core.ruler.push('tables', ({ tokens }) => labelCells(tokens))
    },
  },
  transformPageData(page) {
    const markdown = readFileSync(`${docs}/${page.filePath}`, 'utf8')
    page.description ||= firstSentenceOf(markdown)
    // The long pages of the API need their outline more than the width.
    const needsWidth = !page.relativePath.startsWith('api/') && hasWideCode(markdown)
    if (needsWidth || WIDE_PAGES.includes(page.relativePath.replace(/\.md$/, ''))) {
      Object.assign(page.frontmatter, { aside: false, pageClass: 'wide' })
    }
  },
})

/** A build renders each page three times: for the site, and for the search in the bundles of the client and of the server. */
function highlightOnce({ options }: MarkdownRenderer): void {
  const highlight = options.highlight!
  options.highlight = (...block) => {
    const key = JSON.stringify(block)
    const html = highlighted.get(key) ?? highlight(...block)
    highlighted.set(key, html)
    return html
  }
}

function hasWideCode(markdown: string): boolean {
  const blocks = markdown.match(/^ *```.*?^ *```$/gms) ?? []
  return blocks.some((block) => block.split('\n').some((line) => line.length > NARROW_CODE))
}

/** The description of a page: the first sentence of its text. */
function firstSentenceOf(markdown: string): string {
  const paragraphs = markdown.replace(/^---[\s\S]*?^---$/m, '').split(/\n\s*\n/)
  const prose = paragraphs.find((paragraph) => /^[A-Z`*[(]/.test(paragraph.trim())) ?? ''
  const plain = prose
    .replace(/\[([^\]]+)\]\([^)]*\)/g, '$1')
    .replace(/[`*]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
  return /^.*?[.:](?= |$)/.exec(plain)?.[0].replace(/:$/, '.') ?? plain.slice(0, 200)
}
