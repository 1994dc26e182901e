/**
 * The trigger functions that write the change log, plus `mtaio.follow` and `mtaio.unfollow`, which install and remove
 * them.
 *
 * PL/pgSQL prepares every expression that it evaluates again in each transaction, which costs thousands of instructions
 * per function or operator. A typical write therefore evaluates only one query, three conditions, and the insert.
 * Statement triggers are slower than row triggers for single-row writes, but they do a bounded amount of work for large
 * statements and keep no per-row state in memory.
 */

/** A statement that changes more than this many rows invalidates the whole table. */
const MAX_ROWS = 100

/**
 * The body of a table's trigger function, as a `format` template. The arguments are (1) the table name, (2) the
 * expression for a row's keys, (3) the key count that indicates too many rows, and (4) the JSON that `mtaio.recorded`
 * returns.
 */
const RECORDER = `
        -- Records: %4$s
        #variable_conflict use_column
        declare
          old_keys text[];
          changed text[];
        begin
          begin
            if tg_op = 'UPDATE' then
              select array(select %2$s from old_rows limit %3$s),
                     array(select %2$s from new_rows limit %3$s)
              into old_keys, changed;
            elsif tg_op = 'INSERT' then
              changed := array(select %2$s from new_rows limit %3$s);
            elsif tg_op = 'DELETE' then
              changed := array(select %2$s from old_rows limit %3$s);
            end if;
            -- Most statements change a few rows, and leave their keys as they are. The cast fails if the log was dropped.
            if old_keys <> changed or changed[1] is null or changed[%3$s] is not null or 'mtaio.changes'::regclass is null then
              changed := case when coalesce(old_keys[%3$s], changed[%3$s]) is null then old_keys || changed end;
              if changed = '{}' then
                return null;
              end if;
            end if;
          exception when others then
            -- The keys cannot be made, as after a column was renamed. The write must not fail for that.
            if to_regclass('mtaio.changes') is null then
              return null;
            end if;
            changed := null;
          end;
          -- Outside of the block above, which would make each write a subtransaction.
          insert into mtaio.changes (relation, keys) values (%1$L, changed);
          -- About one statement in 256 prunes, so the log stays bounded while no follower runs. random() would disturb setseed().
          if get_byte(timestamptz_send(clock_timestamp()), 7) = 0 then
            begin
              perform mtaio.prune_some_pages();
            exception when others then
              null;
            end;
          end if;
          return null;
        end `

export const TRIGGERS = `
  -- Writes the trigger function of a table, unless it is up to date. Each table has a function of its own, because PostgreSQL
  -- keeps the plans of static SQL only. The function runs with its owner's rights, so that writers need none on this schema.
  create or replace function mtaio.write_recorder(recorder text, relation text, spellings jsonb, since text) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    column_count integer := (select count(*) from jsonb_object_keys(spellings));
    expressions text := (select string_agg(mtaio.key_expression(key, value), ', ') from jsonb_each_text(spellings));
    -- The output of these types depends on the writer's settings.
    settings text := concat(
      case when 'date' in (select value from jsonb_each_text(spellings)) then ' set datestyle = iso' end,
      case when 'bytea' in (select value from jsonb_each_text(spellings)) then ' set bytea_output = hex' end);
    body text := format($body$${RECORDER}$body$,
      relation,
      case column_count when 0 then quote_literal('') when 1 then expressions else format('unnest(array[%s])', expressions) end,
      ${MAX_ROWS} * column_count + 1,
      jsonb_build_object('columns', spellings, 'since', since));
  begin
    if exists (select from pg_proc where oid = to_regproc('mtaio.' || recorder) and prosrc = body) then
      return;
    end if;
    execute format(
      'create or replace function mtaio.%I() returns trigger language plpgsql
       security definer set search_path = pg_catalog, pg_temp %s as %L', recorder, settings, body);
    execute format('revoke all on function mtaio.%I() from public', recorder);
    -- The role that runs a migration may lose its rights afterwards. The owner of the log can always write to it.
    execute format('alter function mtaio.%I() owner to %s', recorder,
      (select relowner::regrole from pg_class where oid = 'mtaio.changes'::regclass));
  end $$;

  -- Gives a table and its partitions their triggers, and adds to its followed columns.
  create or replace function mtaio.follow(target regclass, column_names text[] default '{}') returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    described jsonb := mtaio.describe(target);
    spellings jsonb;
    refused text;
    member text;
    event text;
    transition_tables text;
  begin
    if described->>'kind' not in ('r', 'p', 'm') then
      raise '% is no table or materialized view: follow the tables that it reads', target;
    elsif described->>'parent' is not null then
      raise '% is part of %: follow that table', target, described->>'parent';
    end if;
    select name into refused from unnest(column_names) name where described->'columns'->>name is null;
    if found and described->'columns'->refused is null then
      raise '% has no column "%"', target, refused;
    elsif found then
      raise '%."%" is virtual, or its type or collation cannot be followed: leave the column out', target, refused;
    end if;

    select coalesce(jsonb_object_agg(key, value), '{}') into spellings
    from jsonb_each_text(described->'columns')
    where value is not null and (key = any (column_names) or described->'followed'->key is not null);

    -- Waits for open transactions, whose changes were recorded without the new columns or not at all.
    if described->>'kind' <> 'm' and (spellings is distinct from described->'followed' or described->'untriggered' <> '[]') then
      execute format('lock table %s in share row exclusive mode', target);
    end if;
    perform mtaio.write_recorder(mtaio.recorder(target), target::text, spellings,
      case when spellings = described->'followed' then mtaio.recorded(target)->>'since' else pg_current_xact_id()::text end);

    for member in
      select oid::regclass::text from pg_class
      where oid = any (mtaio.members(target)) and relkind <> 'm' and 4 > (
        select count(*) from pg_trigger
        where tgrelid = pg_class.oid and tgfoid = to_regproc('mtaio.' || mtaio.recorder(target)) and tgenabled = 'A')
    loop
      for event, transition_tables in values
        ('insert', 'referencing new table as new_rows'),
        ('update', 'referencing old table as old_rows new table as new_rows'),
        ('delete', 'referencing old table as old_rows'),
        ('truncate', '')
      loop
        execute format(
          'create or replace trigger mtaio_%1$s after %1$s on %2$s %3$s for each statement execute function mtaio.%4$I()',
          event, member, transition_tables, mtaio.recorder(target));
        -- Also for tools that set session_replication_role.
        execute format('alter table %s enable always trigger mtaio_%s', member, event);
      end loop;
    end loop;
  end $$;

  -- Removes the triggers of a table and its partitions.
  create or replace function mtaio.unfollow(target regclass) returns void
  language plpgsql strict set search_path = pg_catalog, pg_temp as $$
  declare
    command text;
  begin
    -- The triggers of a table that was renamed call the function of its old name, which another table may have by now.
    for command in
      select format('drop trigger %I on %s', tgname, tgrelid::regclass)
      from pg_trigger join pg_proc on pg_proc.oid = tgfoid
      where pronamespace = 'mtaio'::regnamespace and tgrelid = any (mtaio.members(target))
    loop
      execute command;
    end loop;
    execute format('drop function if exists mtaio.%I() cascade', mtaio.recorder(target));
    delete from mtaio.followed where relation = target::text;
  end $$;`
