/**
 * Builds the tags that the application attaches to entries, and the tags to invalidate when rows change.
 *
 * | Entry depends on  | Tags                   | Invalidated by                |
 * | ----------------- | ---------------------- | ----------------------------- |
 * | The whole table   | `pg:posts`             | Any change                    |
 * | One author's rows | `pg:posts:author_id=7` | A change to a matching row    |
 * |                   | and `pg:posts:*`       | A change to unidentified rows |
 *
 * Entries in a shared cache survive upgrades, so the tag format must never change.
 */

/** Each kind of database has a prefix of this length, such as `pg:`. */
const PREFIX_LENGTH = 3

export function tableTag(prefix: string, table: string): string {
  return `${prefix}${table.replaceAll(':', '%3A')}`
}

/** Extracts the table tag from a row tag. For example, `pg:posts:id=7` becomes `pg:posts`. */
export function tableTagIn(tag: string): string {
  const end = tag.indexOf(':', PREFIX_LENGTH)
  return end < 0 ? tag : tag.slice(0, end)
}

export function rowTags(prefix: string, table: string, keys: readonly string[]): string[] {
  return [...keys, '*'].map((key) => keyTag(prefix, table, key))
}

/**
 * Returns the tags to invalidate when a table changes.
 *
 * @param keys - The changed rows' column values, such as `id=7`, or `null` if any row may have changed.
 */
export function changedTags(prefix: string, table: string, keys: readonly string[] | null): string[] {
  return [tableTag(prefix, table), ...(keys ?? ['*']).map((key) => keyTag(prefix, table, key))]
}

function keyTag(prefix: string, table: string, key: string): string {
  return `${tableTag(prefix, table)}:${key}`
}
