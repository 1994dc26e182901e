/**
 * Lets the current setup SQL and mtaio 1.1's run in either order, without locking followed tables, temporarily
 * disabling triggers, or blocking polls for the rest of the migration's transaction.
 */

/**
 * How long the migration waits for its lock on `mtaio.state`. Polls queue behind that request and time out after one
 * second, so this must be shorter.
 */
const LOCK_TIMEOUT = '200ms'

/**
 * Keeps tables followed if mtaio 1.1's setup SQL runs after the current version's.
 *
 * The 1.1 functions only recognize tables listed in `mtaio.followed`, which is normally kept empty because its primary
 * key would break data-only restores. Every version's setup SQL starts by inserting into `mtaio.state`, so a trigger on
 * that insert populates the list. Versions after 1.1 then empty it again.
 *
 * The trigger recognizes the setup's insert by its text in the call stack. Checking for the migration's lock would also
 * work, but some databases hide `pg_locks`.
 */
const BEFORE_EARLIER_SQL = `
  -- Lists the followed tables when a migration begins, in case it has the SQL of mtaio 1.1. A restore has other inserts.
  create or replace function mtaio.list_followed() returns trigger
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    callers text;
  begin
    get diagnostics callers = pg_context;
    if strpos(callers, 'insert into mtaio.state (version) select 1 ') > 0 then
      insert into mtaio.followed as listed
      select target::text, recorded->'columns'
      from (select mtaio.followed_tables() union select oid::regclass from pg_class where relkind = 'm') tables (target),
        mtaio.recorded(target) recorded
      where recorded is not null
      on conflict (relation) do update set columns = excluded.columns where listed.columns <> excluded.columns;
    end if;
    return null;
  end $$;
  if not exists (select from pg_trigger where tgrelid = 'mtaio.state'::regclass and tgname = 'list_followed') then
    -- Writers and followers skip pruning from here on, so none of them waits for the table. Polls and pg_dump only read it.
    perform pg_advisory_xact_lock(hashtext('mtaio.prune'));
    create or replace trigger list_followed after insert on mtaio.state for each statement execute function mtaio.list_followed();
    alter table mtaio.state enable always trigger list_followed;
  end if;`

/**
 * Release 1.1 gave `mtaio.state` a primary key, which makes a restore of the data fail. Dropping it locks out polls until the
 * transaction ends, so a deferred trigger does that as the last step before the commit. The trigger is on a temporary table, because
 * a table with a pending trigger cannot be altered or dropped by a later migration in the same transaction.
 */
const DROP_PRIMARY_KEY = `
  -- The primary key that mtaio 1.1 gave the state is dropped at the commit, so that polls do not wait for later migrations.
  if exists (select from pg_constraint where conrelid = 'mtaio.state'::regclass and contype = 'p')
    and to_regclass('pg_temp.mtaio_upgrade') is null then
    begin
      create or replace function pg_temp.mtaio_upgrade() returns trigger
      language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '${LOCK_TIMEOUT}' as $$
      declare
        key_name text := (select conname from pg_constraint where conrelid = to_regclass('mtaio.state') and contype = 'p');
      begin
        if key_name is not null then
          execute format('alter table mtaio.state drop constraint if exists %I, replica identity full', key_name);
        end if;
        return null;
      exception when lock_not_available then
        raise warning 'mtaio.state is in use, as by pg_dump, and keeps its primary key'
          using hint = 'Following works. Run this SQL again before you restore a --data-only dump into this database.';
        return null;
      end $$;
      -- The function lasts as long as the connection, and must not keep the migration's role from being dropped.
      execute format('alter function pg_temp.mtaio_upgrade() owner to %s',
        (select relowner::regrole from pg_class where oid = 'mtaio.state'::regclass));
      create temporary table mtaio_upgrade () on commit drop;
      create constraint trigger mtaio_upgrade after insert on pg_temp.mtaio_upgrade initially deferred
        for each row execute function pg_temp.mtaio_upgrade();
      alter table pg_temp.mtaio_upgrade enable always trigger mtaio_upgrade;
      set constraints pg_temp.mtaio_upgrade deferred;
      insert into pg_temp.mtaio_upgrade default values;
    exception when insufficient_privilege then
      raise warning 'this role may not create a temporary table, so mtaio.state keeps its primary key'
        using hint = 'Following works. Empty mtaio.state before you restore a --data-only dump into this database.';
    end;
  end if;`

export const UPGRADE = `${BEFORE_EARLIER_SQL}
${DROP_PRIMARY_KEY}

  declare
    earlier record;
    command text;
  begin
    -- Each trigger function of release 1.1 is replaced, also if this migration does not name its table.
    for earlier in
      delete from mtaio.followed where true
      returning *, xmin::text as since,
        'record_' || left(encode(sha256(convert_to(relation, 'UTF8')), 'hex'), 24) as recorder
    loop
      if exists (select from pg_proc where oid = to_regproc('mtaio.' || earlier.recorder) and prosrc !~ '-- Records: ') then
        perform mtaio.write_recorder(earlier.recorder, earlier.relation, earlier.columns, earlier.since);
      end if;
    end loop;

    -- A later migration may run as the owner of the log, and has to replace the functions that this one has added.
    for command in
      select format('alter function %s owner to %s', pg_proc.oid::regprocedure, relowner::regrole)
      from pg_proc join pg_class on pg_class.oid = 'mtaio.changes'::regclass
      where pronamespace = relnamespace and proowner <> relowner
    loop
      execute command;
    end loop;
    -- Followers need these, whatever the default privileges are. The functions run with their caller's rights.
    grant execute on function mtaio.catalog_digest, mtaio.recorded, mtaio.list_running to public;
    grant execute on function mtaio.parse_tree, mtaio.reads, mtaio.definitions to public;
  end;
`
