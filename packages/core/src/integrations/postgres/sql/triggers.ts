/**
 * The functions that a table's statement triggers call to write the change log.
 *
 * PL/pgSQL prepares every expression that it evaluates again in each transaction, which costs thousands of instructions
 * per function or operator. A typical write therefore evaluates only one query, three conditions, and the insert.
 * Statement triggers are slower than row triggers for single-row writes, but they do a bounded amount of work for large
 * statements and keep no per-row state in memory.
 */

/** A statement that changes more than this many rows invalidates the whole table. */
export const MAX_ROWS = 100

/** The end of every trigger function, which logs the keys in `changed` for the table in `format`'s first argument. */
export const APPEND_TO_LOG = `          -- Outside of the block above, which would make each write a subtransaction.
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
${APPEND_TO_LOG}`

export const TRIGGERS = `
  -- The expression that returns the keys of a row.
  create or replace function mtaio.keys_expression(spellings jsonb) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select format(case count(*) when 0 then quote_literal('') when 1 then '%s' else 'unnest(array[%s])' end,
      string_agg(mtaio.key_expression(key, value), ', '))
    from jsonb_each_text(spellings)
  $$;

  -- Writes a trigger function, unless it is up to date. Each table has functions of its own, because PostgreSQL keeps the
  -- plans of static SQL only. They run with their owner's rights, so that writers need none on this schema.
  create or replace function mtaio.write_trigger_function(recorder text, spellings jsonb, body text) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    -- The output of these types depends on the writer's settings.
    settings text := concat(
      case when 'date' in (select value from jsonb_each_text(spellings)) then ' set datestyle = iso' end,
      case when 'bytea' in (select value from jsonb_each_text(spellings)) then ' set bytea_output = hex' end);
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

  -- Writes the function of a table's statement triggers.
  create or replace function mtaio.write_recorder(recorder text, relation text, spellings jsonb, since text) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  begin
    perform mtaio.write_trigger_function(recorder, spellings, format($body$${RECORDER}$body$,
      relation,
      mtaio.keys_expression(spellings),
      ${MAX_ROWS} * (select count(*) from jsonb_object_keys(spellings)) + 1,
      jsonb_build_object('columns', spellings, 'since', since)));
  end $$;`
