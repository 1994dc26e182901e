/** `mtaio.poll_v2`, which tells a follower what has changed since its last snapshot. */
import { SCHEMA_VERSION } from './tables.js'

/** If a poll finds more than this many changed values in a table, the whole table is invalidated. */
const MAX_KEYS = 10_000
/** If a poll finds more than this many statements, all followed tables are invalidated. */
const MAX_STATEMENTS = 200_000
/**
 * The maximum number of new transactions whose status one poll checks on a standby. The next poll continues from there.
 */
const MAX_STATUS_CHECKS = 100_000

export const POLLING = `
  -- The snapshot of a standby does not list the running transactions. This returns one that does.
  create or replace function mtaio.list_running(snapshot pg_snapshot, since pg_snapshot) returns pg_snapshot
  language plpgsql set search_path = pg_catalog, pg_temp set jit = off as $$
  declare
    oldest bigint := pg_snapshot_xmin(snapshot)::text;
    horizon bigint := pg_snapshot_xmax(snapshot)::text;
    first_unknown bigint := greatest(oldest, pg_snapshot_xmax(since)::text::bigint);
    checked_below bigint := least(horizon, first_unknown + ${MAX_STATUS_CHECKS});
    running xid8[] := array(
      select xid from (
        select pg_snapshot_xip(since) union all select generate_series(first_unknown, checked_below - 1)::text::xid8
      ) candidates (xid)
      where pg_xact_status(xid) = 'in progress' order by xid);
  begin
    return format('%s:%s:%s', coalesce(running[1]::text, checked_below::text), checked_below, array_to_string(running, ','));
  end $$;

  -- Whether row-level security may hide rows of a table from this role. A policy with USING (true) hides none.
  create or replace function mtaio.is_filtered(target regclass) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  begin
    if not row_security_active(target) then
      return false;
    end if;
    return (
      select (bool_or(polpermissive and allows_all) and bool_and(polpermissive or allows_all)) is not true
      from pg_policy, lateral (select pg_get_expr(polqual, polrelid) = 'true') policy (allows_all)
      where polrelid = target and polcmd in ('r', '*') and polqual is not null
        and exists (select from unnest(polroles) role where case role when 0 then true else pg_has_role(role, 'usage') end));
  end $$;

  -- What has changed in these tables since a snapshot: the keys by table, with null for all rows.
  -- "changes" is null if that cannot be told. The plans are kept, so they must suit a log of any size.
  -- The function is volatile, so that each query sees all that has ended before: first the snapshot is taken, then the log is
  -- read, and then how far it was pruned.
  create or replace function mtaio.poll_v2(since pg_snapshot, relations text[]) returns jsonb
  language plpgsql volatile
  set search_path = pg_catalog, pg_temp set lock_timeout = '1s' set plan_cache_mode = force_generic_plan
  set enable_seqscan = off set jit = off as $$
  declare
    snapshot pg_snapshot := pg_current_snapshot();
    horizon xid8 := pg_snapshot_xmax(snapshot);
    is_standby boolean := pg_is_in_recovery();
    recovered_to pg_lsn;
    changed jsonb;
  begin
    if pg_snapshot_xmax(since) > horizon then
      since := null;
    end if;
    if is_standby then
      -- A snapshot that lists the running transactions lists the oldest. Otherwise all since the oldest one count.
      if since is not null and pg_snapshot_xmin(since) <> all (array(select pg_snapshot_xip(since))) then
        since := format('%1$s:%1$s:', pg_snapshot_xmin(since));
      end if;
      -- At a stricter isolation level the query below could miss a transaction that has just ended.
      if current_setting('transaction_isolation') = 'read committed' then
        snapshot := mtaio.list_running(snapshot, since);
      end if;
    else
      -- After the crash of one of its processes, a server recovers without a restart, and may reuse transaction ids.
      begin
        recovered_to := pg_last_wal_replay_lsn();
      exception when others then
        -- Some hosted variants of PostgreSQL refuse functions on the write-ahead log.
        null;
      end;
    end if;

    if since is not null then
      with unseen as (
        select relation, keys from mtaio.changes
        where (xid >= pg_snapshot_xmax(since) and xid < horizon
          or xid = any (array(select xid from pg_snapshot_xip(since) xid where pg_visible_in_snapshot(xid, snapshot))))
          and relation = any (relations)
        limit ${MAX_STATEMENTS + 1}
      ), by_table as (
        select relation, count(*) as statements, bool_or(keys is null) or sum(cardinality(keys)) > ${MAX_KEYS} as is_whole
        from unseen group by relation
      )
      select case when coalesce(sum(statements), 0) <= ${MAX_STATEMENTS} then
        coalesce(jsonb_object_agg(relation, case when not is_whole then
          array(select distinct unnest(keys) from unseen where unseen.relation = by_table.relation)
        end), '{}')
      end
      into changed from by_table;
    end if;

    return (
      select jsonb_build_object(
        'version', coalesce(max(version), ${SCHEMA_VERSION}),
        -- A snapshot means nothing after a restart, a recovery, a failover or a restore, or in a log that was made anew.
        -- A database that was made anew from a template differs in nothing but its oid.
        'source', concat_ws(' ', extract(epoch from pg_postmaster_start_time()), is_standby, pg_relation_filenode('mtaio.changes'),
          (select oid from pg_database where datname = current_database()), recovered_to),
        'snapshot', snapshot,
        'isStandby', is_standby,
        -- Reading the tables has locked them, so their policies cannot have changed since.
        'filtered', array(select name from unnest(array['mtaio.changes', 'mtaio.state']) name where mtaio.is_filtered(name)),
        'isInTransaction', pg_current_xact_id_if_assigned() is not null
          or current_setting('transaction_isolation') <> 'read committed' and statement_timestamp() > now() + interval '1s',
        -- A mark beyond the horizon came with a dump of another server. Nothing here was pruned by it.
        'changes', case when bool_or(pruned_below > pg_snapshot_xmin(since)
          and pruned_below <= pg_snapshot_xmax(pg_current_snapshot())) is not true then changed end)
      from mtaio.state);
  end $$;`
