/** The link beside each heading. VitePress makes the same one, but searches the whole page for each title, which is slow in the API. */
import type { MarkdownOptions } from 'vitepress'

type Permalink = NonNullable<NonNullable<MarkdownOptions['anchor']>['permalink']>

export const permalink: Permalink = (slug, _options, { tokens, Token }, index) => {
  // The content of a heading is the token after the one that opens it.
  const title = tokens[index + 1]!
  const attrs = Object.entries({
    class: 'header-anchor',
    href: `#${slug}`,
    'aria-label': `Permalink to "${title.content}"`,
  })
  title.children?.push(
    Object.assign(new Token('text', '', 0), { content: ' ' }),
    Object.assign(new Token('link_open', 'a', 1), { attrs }),
    // The mark keeps the symbol out of titles.
    Object.assign(new Token('html_inline', '', 0), { content: '&ZeroWidthSpace;', meta: { isPermalinkSymbol: true } }),
    new Token('link_close', 'a', -1),
  )
}
