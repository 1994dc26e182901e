/**
 * Migrates a database from earlier setup SQL, for all followed tables at once, because services share a database. It
 * keeps the log, drops no trigger, and doesn't block reads or polls.
 */

/**
 * How long the migration waits for its lock on `mtaio.state`. Polls queue behind that request and time out after one
 * second, so this must be shorter.
 */
const LOCK_TIMEOUT = '200ms'

/**
 * Keeps tables followed if another service runs mtaio 1.1's setup SQL later, which would drop the columns it doesn't name.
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

/** Earlier SQL has no triggers for moved or replicated rows. `setup.ts` locks these tables, and then adds them. */
const TABLES_TO_CONVERT = `
  -- The followed tables that need triggers for moved or replicated rows, and whether this role can add them.
  create or replace function mtaio.tables_to_convert() returns table (target regclass, is_owned boolean)
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select followed, (
      select bool_and(pg_has_role(relowner, 'usage') and has_schema_privilege(relnamespace, 'usage'))
      from pg_class where oid = any (mtaio.members(followed)))
    from mtaio.followed_tables() followed
    where case when mtaio.recorded(followed) is not null and not exists (select from pg_inherits where inhrelid = followed)
      then mtaio.needs_row_triggers(followed) end
  $$;`

export const UPGRADE = `${BEFORE_EARLIER_SQL}
${DROP_PRIMARY_KEY}
${TABLES_TO_CONVERT}

  declare
    earlier record;
    command text;
    unconverted regclass;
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

    for unconverted in select target from mtaio.tables_to_convert() where not is_owned loop
      raise warning '% needs more triggers, which only its owner can add', unconverted
        using hint = 'Run this SQL as that role, too. Until then, followers from mtaio 2.0 on refuse that table.';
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
    grant execute on function mtaio.poll_v2, mtaio.list_running, mtaio.is_filtered to public;
    grant execute on function mtaio.describe_v2, mtaio.catalog_digest_v2, mtaio.recorded, mtaio.type_versions to public;
    grant execute on function mtaio.row_recorder, mtaio.row_columns, mtaio.row_triggers to public;
    grant execute on function mtaio.parse_tree, mtaio.reads_v2, mtaio.definitions_v2 to public;
  end;
`
