/** Helpers for normalizing and quoting MySQL table names. */

export interface TableName {
  readonly database: string
  readonly name: string
}

/** Normalizes the case of a table or database name according to the server's `lower_case_table_names` setting. */
export type Fold = (name: string) => string

/** Quotes an identifier. Only backticks need escaping, regardless of `sql_mode`. */
export function quoteName(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

export function identifierOf({ database, name }: TableName): string {
  return `${quoteName(database)}.${quoteName(name)}`
}

/** @param parts - Either `[table]` or `[database, table]`. */
export function tableNameOf(parts: readonly string[], defaultDatabase: string, fold: Fold): TableName {
  return { database: fold(parts.at(-2) ?? defaultDatabase), name: fold(parts.at(-1)!) }
}
