/**
 * The additional triggers for two kinds of writes that statement triggers miss. Other tables don't get them.
 *
 * - **A `MERGE` moves a row between partitions.** PostgreSQL runs a move as a delete and an insert, and only adds it to
 *   the update's transition tables if the statement is an `UPDATE`. Two statement triggers count the running updates in
 *   a transaction-local setting, and a row trigger records deletes and inserts while that count isn't zero. Ordinary
 *   inserts and deletes only evaluate that condition. It's a count because a trigger or function can nest updates.
 * - **Logical replication writes to a subscriber**, which fires only row triggers. Local writes skip this trigger.
 *
 * They have a function of their own, which the setup SQL of 1.x doesn't know and so can't replace.
 *
 * @see `ExecDeleteEpilogue` in PostgreSQL's `src/backend/executor/nodeModifyTable.c`
 */
import { RECORDS } from './catalog.js'
import { APPEND_TO_LOG, MAX_ROWS } from './triggers.js'

/**
 * After this many row events in a statement or replicated transaction, the whole table is invalidated. A move has two.
 * Since PostgreSQL 16, replication undoes the count after each row unless it runs as the table's owner. Each row is then
 * logged, like a statement of its own.
 */
const MAX_EVENTS = 2 * MAX_ROWS

/**
 * The body of the function, as a `format` template. The arguments are (1) the table name, (2) the expression for a
 * row's keys, (3) the JSON that lists the columns, the settings that count (4) running updates and (5) row events, and
 * the select lists of (6) the old row and (7) the new row.
 *
 * It uses `SET LOCAL` because some databases forbid `set_config`. A rollback undoes the counts with the log's rows.
 */
const ROW_RECORDER = `
        -- Records: %3$s
        #variable_conflict use_column
        declare
          counted integer;
          changed text[];
        begin
          if tg_level = 'STATEMENT' then
            counted := concat('0', current_setting(%4$L, true));
            if tg_when = 'AFTER' and counted <= 1 then
              set local %4$s = 0;
            elsif counted = 0 then
              set local %4$s = 1;
              set local %5$s = 0;
            else
              execute concat('set local %4$s = ', counted + case tg_when when 'BEFORE' then 1 else -1 end);
            end if;
            return null;
          end if;

          counted := concat('0', current_setting(%5$L, true));
          -- A move begins with a delete. Skipping earlier inserts keeps upserts cheap, which also count as updates.
          if counted > ${MAX_EVENTS} or tg_argv[0] = 'move' and tg_op = 'INSERT' and counted = 0 then
            return null;
          end if;
          execute concat('set local %5$s = ', counted + 1);
          if to_regclass('mtaio.changes') is null then
            return null;
          end if;
          begin
            if counted < ${MAX_EVENTS} then
              changed := array(
                select %2$s from (select %6$s) old_row where tg_op <> 'INSERT'
                union select %2$s from (select %7$s) new_row where tg_op <> 'DELETE');
            end if;
          exception when others then
            -- The keys cannot be made, as after a column was renamed. The write must not fail for that.
            changed := null;
          end;
${APPEND_TO_LOG}`

export const ROW_TRIGGERS = `
  -- The name of the function that a table's row triggers call.
  create or replace function mtaio.row_recorder(target regclass) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select mtaio.recorder(target) || '_row'
  $$;

  -- The columns that a table's row triggers record. The SQL of mtaio 1.x adds columns to the statement triggers only.
  create or replace function mtaio.row_columns(target regclass) returns jsonb
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select ${RECORDS}->'columns'
    from pg_proc where oid = to_regproc('mtaio.' || mtaio.row_recorder(target))
  $$;

  -- The triggers that a table and its partitions need for moved and replicated rows. A mode is a value of pg_trigger.tgenabled,
  -- and is null if the trigger is missing.
  create or replace function mtaio.row_triggers(target regclass)
  returns table (member regclass, kind text, needed_mode text, mode text)
  language plpgsql stable set search_path = pg_catalog, pg_temp set jit = off as $$
  declare
    members oid[] := mtaio.members(target);
    is_partitioned boolean := (select relkind = 'p' from pg_class where oid = target);
    is_subscribed boolean := exists (select from pg_subscription_rel where srrelid = any (members));
    recorder oid;
  begin
    if not is_partitioned and not is_subscribed then
      return;
    end if;
    recorder := to_regproc('mtaio.' || mtaio.row_recorder(target));
    return query
      select pg_class.oid::regclass, needed.kind, needed.mode, (
        select tgenabled::text from pg_trigger
        where tgrelid = pg_class.oid and tgfoid = recorder and starts_with(tgname, 'mtaio_' || needed.kind) limit 1)
      from pg_class, lateral (values
        ('before_update', 'A', relkind = 'p'),
        ('after_update', 'A', relkind = 'p'),
        ('move', 'A', is_partitioned),
        ('replica', 'R', is_subscribed)) needed (kind, mode, applies)
      where pg_class.oid = any (members) and applies;
  end $$;

  -- Whether mtaio.add_row_triggers has something to do for a followed table.
  create or replace function mtaio.needs_row_triggers(target regclass) returns boolean
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select count(*) > 0 and (bool_or(mode is distinct from needed_mode)
      or mtaio.row_columns(target) is distinct from mtaio.recorded(target)->'columns')
    from mtaio.row_triggers(target)
  $$;

  -- Gives a followed table its triggers for moved and replicated rows, if it needs any. The caller has locked the table.
  create or replace function mtaio.add_row_triggers(target regclass) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    spellings jsonb := mtaio.recorded(target)->'columns';
    recorder text := mtaio.row_recorder(target);
    running_updates text := format('mtaio.%s_updates', recorder);
    missing record;
    trigger_name text;
  begin
    if not exists (select from mtaio.row_triggers(target)) then
      return;
    end if;
    -- A trigger's condition runs with the writer's rights.
    if not has_function_privilege('public', 'current_setting(text, boolean)', 'execute') then
      raise 'the triggers of % would make writes fail, because not every role may read settings', target
        using hint = 'Run: grant execute on function current_setting(text, boolean) to public';
    end if;
    perform mtaio.write_trigger_function(recorder, spellings, format($body$${ROW_RECORDER}$body$,
      target,
      mtaio.keys_expression(spellings),
      jsonb_build_object('columns', spellings),
      running_updates,
      format('mtaio.%s_events', recorder),
      (select string_agg(format('old.%I', name), ', ') from jsonb_object_keys(spellings) name),
      (select string_agg(format('new.%I', name), ', ') from jsonb_object_keys(spellings) name)));

    for missing in
      -- PostgreSQL copies a partitioned table's row triggers to its partitions, also to later ones.
      select distinct kind, needed_mode,
        coalesce(case when kind in ('move', 'replica') then pg_partition_root(member) end, member) as member
      from mtaio.row_triggers(target) where mode is distinct from needed_mode
      order by kind
    loop
      -- Those copies keep their name, so each table needs another one, or it could not be attached to a followed table.
      trigger_name := coalesce(
        (select min(tgname) from pg_trigger
         where tgrelid = missing.member and tgparentid = 0 and starts_with(tgname, 'mtaio_' || missing.kind)),
        (select format('mtaio_%s_%s', missing.kind, coalesce(max(substring(tgname from '[0-9]+$')::integer), 0) + 1)
         from pg_trigger where starts_with(tgname, 'mtaio_' || missing.kind)));
      execute format('create or replace trigger %I %s on %s %s execute function mtaio.%I(%L)',
        trigger_name,
        case missing.kind
          when 'before_update' then 'before update'
          when 'after_update' then 'after update'
          when 'move' then 'after insert or delete'
          when 'replica' then 'after insert or update or delete'
        end,
        missing.member,
        case missing.kind
          when 'move' then format($when$for each row when (current_setting(%L, true) not in ('', '0'))$when$, running_updates)
          when 'replica' then 'for each row'
        end,
        recorder, missing.kind);
      execute format('alter table %s enable %s trigger %I',
        missing.member, case missing.needed_mode when 'R' then 'replica' else 'always' end, trigger_name);
    end loop;
  end $$;`
