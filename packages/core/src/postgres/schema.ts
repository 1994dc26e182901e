/**
 * The objects that mtaio installs in a database, as the body of a PL/pgSQL block.
 *
 * Statement triggers insert a row into `mtaio.changes` in the writer's transaction, so the row becomes visible exactly
 * when the change does. A follower asks for the rows that its last snapshot couldn't see, so it misses nothing,
 * regardless of commit order. A sequence number or timestamp wouldn't work, because both are assigned before the
 * commit.
 *
 * Users keep this SQL in their migrations, so every follower must work with the SQL from every release. That applies to
 * the tables, the row key format, and the arguments and results of `poll`, `describe`, `prune`, `reads`, and
 * `definitions`.
 *
 * The SQL must not contain question marks, even in comments, because Knex treats them as parameters.
 */
import { ANALYSIS } from './sql/analysis.js'
import { CATALOG } from './sql/catalog.js'
import { KEYS } from './sql/keys.js'
import { POLLING } from './sql/polling.js'
import { PRUNING } from './sql/pruning.js'
import { TABLES } from './sql/tables.js'
import { TRIGGERS } from './sql/triggers.js'
import { UPGRADE } from './sql/upgrade.js'

export const SCHEMA: string = [TABLES, KEYS, CATALOG, PRUNING, TRIGGERS, POLLING, ANALYSIS, UPGRADE].join('\n').slice(1)
