/** `mtaio postgres sql`: prints the SQL that sets up the triggers for `followPostgres`. */
import { postgresSetup } from '@mtaio/core/postgres'
import { CacheConfigError } from '@mtaio/exceptions'
import { type Command, parseOptions, print, quote } from './terminal.js'

const EXAMPLE = 'mtaio postgres sql users:id posts:id,author_id billing.plans'

export const postgres: Command = {
  help: `mtaio postgres sql TABLE[:COLUMN,…]…
                              Print the migration SQL that followPostgres needs to detect changes to these tables.
                              This command doesn't connect to a database.
                              Example: ${EXAMPLE}`,
  run: runPostgres,
}

async function runPostgres(args: string[]): Promise<void> {
  const [action, ...words] = parseOptions(args, [], [], true).positionals
  if (action !== 'sql' || words.length === 0)
    throw new CacheConfigError(`expected sql followed by table names, as in ${EXAMPLE}`)
  const tables = new Map<string, string[]>()
  for (const word of words) {
    const [, table, list = ''] = /^((?:"[^"]*"|[^":=,])+)(?:[:=](.*))?$/s.exec(word) ?? []
    if (table === undefined)
      throw new CacheConfigError(`${quote(word)} must have the form TABLE or TABLE:COLUMN,…, as in ${EXAMPLE}`)
    const columns = list.split(',').flatMap((column) => column.trim() || [])
    tables.getOrInsert(table, []).push(...columns)
  }
  print(postgresSetup(Object.fromEntries(tables)).trimEnd())
}
