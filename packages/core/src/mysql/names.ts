/** The names of tables, and how SQL spells them. */

export interface TableName {
  readonly database: string
  readonly name: string
}

/** Spells the name of a table or database as the server compares it, which depends on `lower_case_table_names`. */
export type Fold = (name: string) => string

/** Inside backticks only a backtick has a meaning, under each `sql_mode`. */
export function quoteName(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

export function identifierOf({ database, name }: TableName): string {
  return `${quoteName(database)}.${quoteName(name)}`
}

/** @param parts - the table's name, after that of its database if that is given */
export function tableNameOf(parts: readonly string[], defaultDatabase: string, fold: Fold): TableName {
  return { database: fold(parts.at(-2) ?? defaultDatabase), name: fold(parts.at(-1)!) }
}
