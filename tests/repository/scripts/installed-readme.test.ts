import { expect, it } from 'vitest'
import { installedReadme } from '../../../scripts/lib/installed-readme.mjs'

it.each([
  ['See [Limits](../../docs/limits.md#keys).', 'See Limits (`docs/limits.md#keys`).'],
  ['[`set([a])`](../exceptions/README.md)', '`set([a])` (`packages/exceptions/README.md`)'],
  ['![A chart](../../docs/assets/policies.svg)', 'A chart (`docs/assets/policies.svg`)'],
])("replaces the link in %s with its target's path", (markdown, expected) => {
  expect(installedReadme(markdown, 'packages/core')).toBe(expected)
})

it.each(['[a](#b)', '[a](https://example.org/b)', '`calls[0](b)`', '```ts\ncalls[0](b)\n```'])(
  'leaves %j unchanged',
  (markdown) => {
    expect(installedReadme(markdown, 'packages/core')).toBe(markdown)
  },
)
