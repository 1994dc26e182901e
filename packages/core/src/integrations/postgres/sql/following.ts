/** `mtaio.follow` and `mtaio.unfollow`, which install and remove a table's triggers. */

export const FOLLOWING = `
  -- The spellings of the columns that a table's triggers record once these columns are added.
  create or replace function mtaio.spellings_with(target regclass, column_names text[]) returns jsonb
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select coalesce(jsonb_object_agg(key, value), '{}')
    from mtaio.recorded(target) recorded, jsonb_each_text(mtaio.spellings(target))
    where value is not null and (key = any (column_names) or recorded->'columns'->key is not null)
  $$;

  -- Whether mtaio.follow has to wait for open transactions, whose changes were recorded without the new columns or not at all.
  create or replace function mtaio.needs_lock(target regclass, column_names text[] default '{}') returns boolean
  language sql stable strict set search_path = pg_catalog, pg_temp as $$
    select mtaio.spellings_with(target, column_names) is distinct from described->'followed'
      or described->'untriggered' <> '[]' or mtaio.needs_row_triggers(target)
    from mtaio.describe_v2(target) described
  $$;

  -- Gives a table and its partitions their triggers, and adds to its followed columns.
  create or replace function mtaio.follow(target regclass, column_names text[] default '{}') returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    described jsonb := mtaio.describe_v2(target);
    spellings jsonb := mtaio.spellings_with(target, column_names);
    refused text;
    member text;
    event text;
    transition_tables text;
  begin
    if described->>'kind' not in ('r', 'p', 'm') then
      raise '% is no table or materialized view: follow the tables that it reads', target;
    elsif described->>'parent' is not null then
      raise '% is part of %: follow that table', target, described->>'parent';
    elsif described->>'otherParent' is not null then
      raise '% shares a child table with %, and writes through that table cannot be followed: remove one parent with NO INHERIT',
        target, described->>'otherParent';
    end if;
    select name into refused from unnest(column_names) name where described->'columns'->>name is null;
    if found and described->'columns'->refused is null then
      raise '% has no column "%"', target, refused;
    elsif found then
      raise '%."%" is virtual, or its type or collation cannot be followed: leave the column out', target, refused;
    end if;

    if mtaio.needs_lock(target, column_names) then
      perform mtaio.lock_tables(array[target]);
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
    perform mtaio.add_row_triggers(target);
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
      where pronamespace = 'mtaio'::regnamespace and tgrelid = any (mtaio.members(target)) and tgparentid = 0
    loop
      execute command;
    end loop;
    execute format('drop function if exists mtaio.%I(), mtaio.%I() cascade', mtaio.recorder(target), mtaio.row_recorder(target));
    delete from mtaio.followed where relation = target::text;
  end $$;`
