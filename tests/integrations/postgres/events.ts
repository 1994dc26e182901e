/** A partitioned table, with helpers that show which of its entries a write invalidates. */
import { BY_SYNC, type Database, probe } from './database.js'

/** Year 2 is partitioned again, and year 3 has its columns in another order. */
export const EVENTS = `
  create table events (id integer, year integer, note text, primary key (id, year)) partition by list (year);
  create table events_1 partition of events for values in (1);
  create table events_2 partition of events for values in (2) partition by range (id);
  create table events_2a partition of events_2 for values from (0) to (10);
  create table events_2b partition of events_2 default;
  create table events_3 (note text, year integer not null, id integer not null);
  alter table events attach partition events_3 for values in (3);
  insert into events values (1, 1), (2, 2), (3, 3);`

export const EVENT_TABLES = { events: ['id', 'year'] }

export const ALL_EVENTS = ['id 1', 'id 2', 'id 3', 'id 20', 'year 1', 'year 2', 'year 3']

/** A statement that moves an event to another year's partition. PostgreSQL 14 has no `MERGE`. */
export function moveEvent(id: number, year: number, major = 18): string {
  if (major < 15) return `update events set year = ${year} where id = ${id}`
  return `merge into events using (select) one on id = ${id} when matched then update set year = ${year}`
}

export async function probeEvents(database: Database) {
  const following = await database.follow({ ...BY_SYNC, tables: EVENT_TABLES })
  const tags = ALL_EVENTS.map((name) => {
    const [column, value] = name.split(' ')
    return [name, following.db.rows('events', { [column!]: value! })]
  })
  return { ...following, gone: await probe(following, Object.fromEntries(tags)) }
}
