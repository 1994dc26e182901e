/**
 * `mtaio.lock_tables`, which waits for open writes to several tables without deadlocking with them.
 *
 * Writers lock tables in any order, so locking one table after another can deadlock. PostgreSQL only looks for a
 * deadlock once a writer has waited for `deadlock_timeout`. The function therefore waits as long as necessary for its
 * first lock, while it holds no other, but for later locks only until half of that time has passed. It then releases
 * them all, and starts again with the table that was busy.
 */

const MAX_ATTEMPTS = 100

export const LOCKING = `
  -- Blocks writes to these tables and their partitions until the transaction ends, and waits for those that are open.
  create or replace function mtaio.lock_tables(targets regclass[]) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    -- Most writers lock a parent first.
    members regclass[] := array(
      select oid::regclass from pg_class
      where oid in (select unnest(mtaio.members(target)) from unnest(targets) target) and relkind in ('r', 'p')
      order by oid <> all (targets::oid[]), oid);
    busy regclass := members[1];
    own_timeout constant text := current_setting('lock_timeout');
    wait_until timestamptz;
    milliseconds_left integer;
    holds_lock boolean;
  begin
    if busy is null then
      return;
    end if;
    for attempt in 1..${MAX_ATTEMPTS} loop
      wait_until := clock_timestamp() + current_setting('deadlock_timeout')::interval / 2;
      holds_lock := false;
      begin
        execute format('lock table only %s in share row exclusive mode', busy);
        holds_lock := true;
        foreach busy in array members loop
          milliseconds_left := 1000 * extract(epoch from wait_until - clock_timestamp());
          execute format('set local lock_timeout = %s', greatest(milliseconds_left, 1));
          execute format('lock table only %s in share row exclusive mode %s', busy,
            case when milliseconds_left < 1 then 'nowait' end);
        end loop;
        execute format('set local lock_timeout = %L', own_timeout);
        return;
      exception when lock_not_available then
        -- The error has released this attempt's locks. The first lock only fails by the session's own lock_timeout.
        if not holds_lock then
          raise;
        end if;
      end;
    end loop;
    raise lock_not_available using message = format(
      'long transactions keep writing to %s and other followed tables: run this SQL again when they have ended', busy);
  end $$;`
