/**
 * The objects that mtaio installs in a database, as the body of a PL/pgSQL block.
 *
 * Statement triggers insert a row into `mtaio.changes` in the writer's transaction, so the row becomes visible exactly
 * when the change does. A follower asks for the rows that its last snapshot couldn't see, so it misses nothing,
 * regardless of commit order. A sequence number or timestamp wouldn't work, because both are assigned before the
 * commit.
 *
 * Services share a database, and one of them may run an earlier release's SQL at any time, which replaces every
 * function that it knows. So when a function that followers call changes, it gets a new name, such as `poll_v2`. Earlier
 * SQL then can't affect them, and a follower that misses a function asks for the migration. The tables and the row key
 * format must stay the same.
 *
 * The SQL must not contain question marks, even in comments, because Knex treats them as parameters.
 */
import { ANALYSIS } from './sql/analysis.js'
import { CATALOG } from './sql/catalog.js'
import { FOLLOWING } from './sql/following.js'
import { KEYS } from './sql/keys.js'
import { LOCKING } from './sql/locking.js'
import { POLLING } from './sql/polling.js'
import { PRUNING } from './sql/pruning.js'
import { ROW_TRIGGERS } from './sql/row-triggers.js'
import { TABLES } from './sql/tables.js'
import { TRIGGERS } from './sql/triggers.js'
import { UPGRADE } from './sql/upgrade.js'

const PARTS = [TABLES, KEYS, CATALOG, PRUNING, TRIGGERS, ROW_TRIGGERS, LOCKING, FOLLOWING, POLLING, ANALYSIS, UPGRADE]

export const SCHEMA: string = PARTS.join('\n').slice(1)
