/**
 * The SQL functions that delete old rows from the change log.
 *
 * A row can be deleted once its transaction has been over for ten minutes. The row's insertion time wouldn't work,
 * because a long transaction may have only just committed. Instead, `mtaio.state` records the oldest running
 * transaction ID every ten minutes, and rows below the previously recorded ID are deleted.
 */
import { SCHEMA_VERSION } from './tables.js'

/**
 * The maximum number of log rows that a trigger examines when pruning. It's about five times the 256 rows added between
 * prunes, on average.
 */
const MAX_ROWS = 1250
/**
 * The maximum number of pages that a trigger scans when pruning. A row `limit` isn't enough, because it doesn't count
 * deleted or uncommitted rows, which also take time to scan.
 */
const MAX_PAGES = 128
/**
 * A trigger starts pruning at a random heap page whose number is a multiple of this value. This many pages hold at most
 * about `MAX_ROWS` rows, so each scan can reach the next starting point and no page is left out.
 */
const PAGE_STEP = 8

export const PRUNING = `
  -- Returns the transaction id below which rows may be deleted, and moves it on every ten minutes.
  -- Returns null if this transaction must not prune.
  create or replace function mtaio.begin_pruning() returns xid8
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    snapshot pg_snapshot;
  begin
    if current_setting('transaction_read_only')::boolean or not pg_try_advisory_xact_lock(hashtext('mtaio.prune')) then
      return null;
    end if;
    snapshot := pg_current_snapshot();
    -- A restore leaves no row, a second row, or the transaction ids of another server.
    if (select count(*) <> 1 or bool_or(prune_next > pg_snapshot_xmax(snapshot)) from mtaio.state) then
      with restored as (delete from mtaio.state where true returning *), latest as (
        select pruned_below from restored where prune_next <= pg_snapshot_xmax(snapshot) order by 1 desc limit 1)
      insert into mtaio.state (version, pruned_below, prune_next)
      select (select coalesce(max(version), ${SCHEMA_VERSION}) from restored), mark, mark
      from coalesce((select pruned_below from latest), '0') mark;
    end if;
    update mtaio.state
    set pruned_below = prune_next, prune_next = pg_snapshot_xmin(snapshot), prune_next_since = clock_timestamp()
    where prune_next_since < clock_timestamp() - interval '10 minutes';
    return (select pruned_below from mtaio.state);
  end $$;

  -- For followers: deletes the oldest rows, and returns how many. Rows from the future came with a dump of another server.
  create or replace function mtaio.prune(max_rows integer) returns integer
  language plpgsql security definer
  set search_path = pg_catalog, pg_temp set lock_timeout = '1s' set enable_seqscan = off set jit = off as $$
  declare
    old_below xid8 := mtaio.begin_pruning();
    deleted integer;
  begin
    if old_below is null then
      return 0;
    end if;
    delete from mtaio.changes where ctid = any (array(
      (select ctid from mtaio.changes where xid < old_below order by xid limit max_rows)
      union all
      (select ctid from mtaio.changes
       where xid >= pg_snapshot_xmax(pg_current_snapshot()) and xid is distinct from pg_current_xact_id_if_assigned()
       order by xid limit max_rows)));
    get diagnostics deleted = row_count;
    return deleted;
  end $$;

  -- For writers: deletes the old rows in a random range of pages. A search by the index would pass over each row that was
  -- deleted since pg_dump took its snapshot, and over each row of an import that is still open.
  create or replace function mtaio.prune_some_pages() returns void
  language plpgsql
  set search_path = pg_catalog, pg_temp set lock_timeout = '10ms' set enable_seqscan = off set jit = off as $$
  declare
    old_below xid8;
    first_page bigint;
  begin
    -- At a stricter isolation level, pruning could make the writer's commit fail.
    if current_setting('transaction_isolation') = 'read committed' then
      old_below := mtaio.begin_pruning();
    end if;
    if old_below is null then
      return;
    end if;
    first_page := ${PAGE_STEP} * (abs(hashtext(clock_timestamp()::text)::bigint)
      % (pg_relation_size('mtaio.changes') / current_setting('block_size')::bigint / ${PAGE_STEP} + 1));
    delete from mtaio.changes where ctid = any (array(
      select place from (
        select ctid as place, xid from mtaio.changes
        where ctid >= format('(%s,0)', first_page)::tid and ctid < format('(%s,0)', first_page + ${MAX_PAGES})::tid
        limit ${MAX_ROWS}) seen
      where xid < old_below
        or xid >= pg_snapshot_xmax(pg_current_snapshot()) and xid is distinct from pg_current_xact_id_if_assigned()));
  end $$;`
