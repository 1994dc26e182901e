-- Lets mtaio follow the changes of the tables at the end of this statement. Safe to run again.
-- To stop for one table:  select mtaio.unfollow('users');
-- To remove all of it:    select mtaio.unfollow(to_regclass(relation)) from mtaio.followed; drop schema mtaio cascade;
do $mtaio$
begin
  -- Two migrations may run at once.
  perform pg_advisory_xact_lock(hashtext('mtaio.setup'));
  if not exists (select from pg_namespace where nspname = 'mtaio') then
    create schema mtaio;
  end if;

  -- Only the role that owns the functions below can replace them.
  declare
    log_owner regrole := (
      select relowner from pg_class where relnamespace = to_regnamespace('mtaio') and relname = 'changes');
  begin
    if not pg_has_role(log_owner, 'usage') then
      raise 'mtaio was set up by the role %: run this as that role, or as a member of it', log_owner;
    end if;
  end;

  -- One row: the version of this schema, and how far the log has been pruned.
  if to_regclass('mtaio.state') is null then
    create table mtaio.state (
      version integer primary key,
      pruned_below xid8 not null default '0',
      prune_next xid8 not null default '0',
      prune_next_since timestamptz not null default now()
    );
  end if;
  if exists (select from mtaio.state where version <> 1) then
    raise 'the schema mtaio is of a later release: take the SQL from that release';
  end if;
  insert into mtaio.state (version) select 1 where not exists (select from mtaio.state);

  -- The followed tables, each with its columns and how their values are spelled.
  if to_regclass('mtaio.followed') is null then
    create table mtaio.followed (relation text primary key, columns jsonb not null);
  end if;

  -- The log: a row for each statement, with keys such as 'id=7'. Null stands for all rows of the table.
  if to_regclass('mtaio.changes') is null then
    create table mtaio.changes (xid xid8 not null default pg_current_xact_id(), relation text not null, keys text[]);
    create index on mtaio.changes (xid);
    -- Without this, a publication of all tables would forbid pruning.
    alter table mtaio.changes replica identity full;
  end if;

  -- The columns of a table, each with how its values are spelled in keys; null if they cannot be.
  create or replace function mtaio.spellings(target regclass) returns jsonb
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
  begin
    return (
      select coalesce(jsonb_object_agg(attname, case
        when (select not collisdeterministic from pg_collation where oid = attcollation) then null
        when base.typname in ('int2', 'int4', 'int8') then 'integer'
        when base.typname in ('text', 'varchar') or base.typtype = 'e' then 'text'
        when base.typname in ('numeric', 'bpchar', 'citext', 'uuid', 'bool', 'date', 'bytea') then base.typname::text
      end), '{}')
      from pg_attribute
      join pg_type own on own.oid = atttypid
      join pg_type base on base.oid = coalesce(nullif(own.typbasetype, 0), own.oid)
      where attrelid = target and attnum > 0 and not attisdropped);
  end $$;

  -- The expression for the key of a column in the row r. Values that are equal have one key.
  create or replace function mtaio.key_expression(column_name text, spelling text) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select format(
      $key$%1$L || case when r.%1$I is null then ' is null'
        when octet_length(convert_to(%2$s, 'UTF8')) > 200 then ' is long' else '=' || %2$s end$key$,
      column_name,
      format(case spelling
        when 'numeric' then 'trim_scale(r.%I)::text'
        when 'bpchar' then 'rtrim(concat(r.%I))'
        -- Only the characters whose lower case is the same in every locale.
        when 'citext' then $key$regexp_replace(lower(concat(r.%I) collate "default"), '[^0-9a-hjl-z]', '', 'g')$key$
        when 'date' then $key$(to_jsonb(r.%I) #>> '{}')$key$
        when 'bytea' then $key$encode(r.%I, 'hex')$key$
        else 'concat(r.%I)'
      end, column_name))
  $$;

  -- The name of a table's trigger function. A hash keeps it below the limit of 63 bytes.
  create or replace function mtaio.recorder(target regclass) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select 'record_' || left(encode(sha256(convert_to(target::text, 'UTF8')), 'hex'), 24)
  $$;

  -- A table and its partitions.
  create or replace function mtaio.members(target regclass) returns oid[]
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
  begin
    return array(
      with recursive tree (member) as (
        select target::oid union select inhrelid from pg_inherits join tree on inhparent = member)
      select member from tree order by member);
  end $$;

  -- What the catalog says about a table and its partitions. The fingerprint differs after all that fires no trigger:
  -- ALTER TABLE, REFRESH MATERIALIZED VIEW, a partition that comes or goes, triggers that were off for a while,
  -- a changed enum or policy.
  create or replace function mtaio.describe(target regclass) returns jsonb
  language plpgsql stable strict set search_path = pg_catalog, pg_temp as $$
  declare
    recorder oid := to_regproc('mtaio.' || mtaio.recorder(target));
    members oid[] := mtaio.members(target);
    -- The labels of each enum column, also through a domain.
    labels jsonb := (
      select jsonb_object_agg(attname, array(select enumlabel from pg_enum where enumtypid = base.oid order by oid))
      from pg_attribute
      join pg_type own on own.oid = atttypid
      join pg_type base on base.oid = coalesce(nullif(own.typbasetype, 0), own.oid)
      where attrelid = target and base.typtype = 'e');
  begin
    return jsonb_build_object(
      'relation', target::text,
      'kind', (select relkind from pg_class where oid = target),
      'parent', (select inhparent::regclass::text from pg_inherits where inhrelid = target limit 1),
      'columns', mtaio.spellings(target),
      'labels', labels,
      'followed', (select columns from mtaio.followed where relation = target::text),
      'untriggered', array(
        select oid::regclass::text from pg_class
        where oid = any (members) and relkind <> 'm'
          and (select count(*) from pg_trigger where tgrelid = pg_class.oid and tgfoid = recorder and tgenabled = 'A') < 4),
      -- The xmin of a row in the catalog is the transaction that changed it last.
      'fingerprint', left(encode(sha256(convert_to(concat(
        array(select row(oid, xmin, relfilenode) from pg_class where oid = any (members) order by oid),
        array(select xmin from pg_inherits where inhrelid = any (members) order by inhrelid, inhseqno),
        array(select xmin from pg_trigger where tgrelid = any (members) and tgfoid = recorder order by tgrelid, tgname),
        array(select xmin from pg_attribute where attrelid = target and attnum > 0 order by attnum),
        labels,
        array(select xmin from pg_policy where polrelid = target order by oid),
        array(select xmin from mtaio.followed where relation = target::text)), 'UTF8')), 'hex'), 16));
  end $$;

  -- Gives a table and its partitions their triggers, and adds to its followed columns.
  create or replace function mtaio.follow(target regclass, column_names text[] default '{}') returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    described jsonb := mtaio.describe(target);
    spellings jsonb;
    expressions text;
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
      raise 'the type or collation of %."%" cannot be followed: leave the column out', target, refused;
    end if;

    select coalesce(jsonb_object_agg(key, value), '{}'), string_agg(mtaio.key_expression(key, value), ', ')
    into spellings, expressions
    from jsonb_each_text(described->'columns')
    where value is not null and (key = any (column_names) or described->'followed'->key is not null);
    if spellings = described->'followed' and described->'untriggered' = '[]' then
      return;
    end if;

    -- Waits for open transactions, whose changes were recorded without the new columns or not at all.
    if described->>'kind' <> 'm' then
      execute format('lock table %s in share row exclusive mode', target);
    end if;
    insert into mtaio.followed values (target::text, spellings) on conflict (relation) do update set columns = spellings;

    -- A function for each table, because PostgreSQL keeps the plans of static SQL only.
    -- It runs with its owner's rights, so that writers need none on this schema.
    execute format(
      'create or replace function mtaio.%I() returns trigger language plpgsql
       security definer set search_path = pg_catalog, pg_temp as %L',
      mtaio.recorder(target),
      format($body$
        #variable_conflict use_variable
        declare
          old_keys text[];
          new_keys text[];
          changed text[];
        begin
          -- A statement of more than 100 rows counts as a change of all rows. So does one whose keys cannot be
          -- made, as after a column was renamed: the write must not fail for that.
          begin
            if tg_op in ('UPDATE', 'DELETE') then
              old_keys := array(select unnest(array[%2$s]) from (select * from old_rows limit 101) r);
            end if;
            if tg_op in ('UPDATE', 'INSERT') then
              new_keys := array(select unnest(array[%2$s]) from (select * from new_rows limit 101) r);
            end if;
            changed := case when old_keys = new_keys then new_keys else old_keys || new_keys end;
            if cardinality(changed) = 0 then
              return null;
            elsif greatest(cardinality(old_keys), cardinality(new_keys)) > 100 * %3$s then
              changed := null;
            end if;
          exception when others then
            changed := null;
          end;
          -- Outside of the block above, which would make each write a subtransaction.
          if to_regclass('mtaio.changes') is not null then
            insert into mtaio.changes (relation, keys) values (%1$L, changed);
          end if;
          -- About one statement in 500 prunes, so the log stays bounded while no follower runs.
          -- At a stricter isolation level that could make the writer's commit fail.
          if date_part('microseconds', clock_timestamp())::integer %% 499 = 0
            and current_setting('transaction_isolation') = 'read committed' then
            begin
              perform mtaio.prune(2500);
            exception when others then
              null;
            end;
          end if;
          return null;
        end $body$,
        target, coalesce(expressions, 'null'), (select count(*) from jsonb_object_keys(spellings))));
    execute format('revoke all on function mtaio.%I() from public', mtaio.recorder(target));
    -- The role that runs a migration may lose its rights afterwards. The owner of the log can always write to it.
    execute format('alter function mtaio.%I() owner to %s', mtaio.recorder(target),
      (select relowner::regrole from pg_class where oid = 'mtaio.changes'::regclass));

    for member in select jsonb_array_elements_text(mtaio.describe(target)->'untriggered') loop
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
  end $$;

  -- What has changed in these tables since a snapshot: the keys by table, with null for all rows.
  -- "changes" is null if that cannot be told. The plan is kept, so it must suit a log of any size.
  create or replace function mtaio.poll(since pg_snapshot, relations text[]) returns jsonb
  language plpgsql stable
  set search_path = pg_catalog, pg_temp set lock_timeout = '1s' set enable_seqscan = off set jit = off as $$
  declare
    snapshot pg_snapshot := pg_current_snapshot();
    horizon xid8 := pg_snapshot_xmax(snapshot);
    -- The snapshot of a standby does not list the running transactions, so all since the oldest one count.
    first_unseen xid8 := case when pg_is_in_recovery() then pg_snapshot_xmin(since) else pg_snapshot_xmax(since) end;
    ended xid8[] := array(select xid from pg_snapshot_xip(since) xid where pg_visible_in_snapshot(xid, snapshot));
    state mtaio.state;
    changed jsonb;
  begin
    select * into state from mtaio.state;
    -- A mark beyond the horizon came with a dump of another server. Nothing here was pruned by it.
    if pg_snapshot_xmax(since) <= horizon
      and (state.pruned_below <= pg_snapshot_xmin(since) or state.pruned_below > horizon) then
      with unseen as (
        select relation, keys from mtaio.changes
        where (xid >= first_unseen and xid < horizon or xid = any (ended)) and relation = any (relations)
        limit 200001
      ), by_table as (
        select relation, count(*) as statements, bool_or(keys is null) or sum(cardinality(keys)) > 10000 as is_whole
        from unseen group by relation
      )
      select case when coalesce(sum(statements), 0) <= 200000 then
        coalesce(jsonb_object_agg(relation, case when not is_whole then
          array(select distinct unnest(keys) from unseen where unseen.relation = by_table.relation)
        end), '{}')
      end
      into changed from by_table;
    end if;
    return jsonb_build_object(
      'version', state.version,
      -- A snapshot means nothing after a restart, a failover or a restore, or in a log that was made anew.
      -- A database that was made anew from a template differs in nothing but its oid.
      'source', concat_ws(' ', extract(epoch from pg_postmaster_start_time()), pg_is_in_recovery(),
        pg_relation_filenode('mtaio.changes'), (select oid from pg_database where datname = current_database())),
      'snapshot', snapshot::text,
      'isStandby', pg_is_in_recovery(),
      'isInTransaction', pg_current_xact_id_if_assigned() is not null
        or current_setting('transaction_isolation') <> 'read committed' and statement_timestamp() > now() + interval '1s',
      'changes', changed);
  end $$;

  -- Deletes old rows of the log, and returns how many. A row is old if its transaction had ended ten minutes ago.
  -- The time at which it was written would not do: it may have been committed just now.
  create or replace function mtaio.prune(max_rows integer) returns integer
  language plpgsql security definer
  set search_path = pg_catalog, pg_temp set lock_timeout = '1s' set enable_seqscan = off set jit = off as $$
  declare
    snapshot pg_snapshot := pg_current_snapshot();
    deleted integer;
  begin
    if current_setting('transaction_read_only')::boolean or not pg_try_advisory_xact_lock(hashtext('mtaio.prune')) then
      return 0;
    end if;
    -- Transaction ids from the future, here and in the log, came with a dump of another server.
    if (select prune_next from mtaio.state) > pg_snapshot_xmax(pg_current_snapshot()) then
      update mtaio.state set pruned_below = '0', prune_next = '0' where true;
    end if;
    update mtaio.state
    set pruned_below = prune_next, prune_next = pg_snapshot_xmin(snapshot), prune_next_since = clock_timestamp()
    where prune_next_since < clock_timestamp() - interval '10 minutes';
    delete from mtaio.changes where ctid = any (array(
      (select ctid from mtaio.changes where xid < (select pruned_below from mtaio.state) order by xid limit max_rows)
      union all
      (select ctid from mtaio.changes
       where xid >= pg_snapshot_xmax(pg_current_snapshot()) and xid is distinct from pg_current_xact_id_if_assigned()
       order by xid limit max_rows)));
    get diagnostics deleted = row_count;
    return deleted;
  end $$;

  perform mtaio.follow('users', array['id']);
  perform mtaio.follow('posts', array['id', 'author_id']);
end
$mtaio$;
