-- Lets mtaio follow the changes of the tables at the end of this statement. Safe to run again.
-- To stop for one table:  select mtaio.unfollow('users');
-- To remove all of it:    select mtaio.unfollow(name) from mtaio.followed_tables() name; drop schema mtaio cascade;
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

  if exists (select from pg_publication where puballtables) then
    raise warning 'a publication for all tables includes the schema mtaio, and its subscribers stop until they have that schema'
      using hint = 'Run this SQL on each subscriber, too. If one has PostgreSQL 15 or earlier, also drop and recreate the '
        || 'publication without mtaio, in one transaction. Those versions scan the whole log for each row that is pruned.';
  end if;

  -- The version of this schema, and how far the log has been pruned.
  if to_regclass('mtaio.state') is null then
    create table mtaio.state (
      version integer not null,
      pruned_below xid8 not null default '0',
      prune_next xid8 not null default '0',
      prune_next_since timestamptz not null default now()
    );
    -- Without this, a publication of all tables would forbid updates.
    alter table mtaio.state replica identity full;
  end if;
  if exists (select from mtaio.state where version <> 1) then
    raise 'the schema mtaio is of a later release: take the SQL from that release';
  end if;
  insert into mtaio.state (version) select 1 where not exists (select from mtaio.state);

  -- The SQL of mtaio 1.1 lists the followed columns here. This SQL moves them into the trigger functions.
  if to_regclass('mtaio.followed') is null then
    create table mtaio.followed (relation text primary key, columns jsonb not null);
  end if;

  -- The log: a row for each statement, with keys such as 'id=7'. Null stands for all rows of the table.
  if to_regclass('mtaio.changes') is null then
    create table mtaio.changes (xid xid8 not null default pg_current_xact_id(), relation text not null, keys text[]);
    create index on mtaio.changes (xid);
    alter table mtaio.changes replica identity full;
  end if;

  -- The columns of a table, each with how its values are spelled in keys; null if they cannot be.
  create or replace function mtaio.spellings(target regclass) returns jsonb
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
  begin
    return (
      select coalesce(jsonb_object_agg(attname, case
        -- A trigger sees null for a virtual generated column.
        when attgenerated = 'v' then null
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

  -- The expression for the key of a column. Values that are equal have one key.
  -- Only concat() touches the column, and calls nothing but the output function of its type. Any other function could reach a
  -- cast that the table's owner has written, after a change of the column's type, and would run it with the trigger's rights.
  create or replace function mtaio.key_expression(column_name text, spelling text) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select format(
      case when spelling in ('integer', 'uuid', 'bool', 'date')
        then 'case when %1$I is null then %2$L else concat(%3$L, %1$I) end'
        else $key$case when %1$I is null then %2$L
          when octet_length(convert_to(%5$s, 'UTF8')) > 200 then %4$L else concat(%3$L, %5$s) end$key$
      end,
      column_name, column_name || ' is null', column_name || '=', column_name || ' is long',
      format(case spelling
        when 'numeric' then 'trim_scale(concat(%I)::numeric)::text'
        when 'bpchar' then 'rtrim(concat(%I))'
        -- Only the characters whose lower case is the same in every locale.
        when 'citext' then $key$regexp_replace(lower(concat(%I) collate "default"), '[^0-9a-hjl-z]', '', 'g')$key$
        when 'bytea' then 'substr(concat(%I), 3)'
        else 'concat(%I)'
      end, column_name))
  $$;

  -- The name of a table's trigger function. A hash keeps it below the limit of 63 bytes.
  create or replace function mtaio.recorder(target regclass) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select 'record_' || left(encode(sha256(convert_to(target::text, 'UTF8')), 'hex'), 24)
  $$;

  -- What a table's triggers record: "columns" with their spellings, and "since" which transaction. Null if it is not followed.
  create or replace function mtaio.recorded(target regclass) returns jsonb
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
  begin
    return coalesce(
      (select split_part(substring(prosrc from '-- Records: (.*)'), chr(10), 1)::jsonb
       from pg_proc where oid = to_regproc('mtaio.' || mtaio.recorder(target))),
      (select jsonb_build_object('columns', columns, 'since', xmin::text) from mtaio.followed where relation = target::text));
  end $$;

  -- The tables and partitions that have triggers of mtaio.
  create or replace function mtaio.followed_tables() returns setof regclass
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select distinct tgrelid::regclass from pg_trigger join pg_proc on pg_proc.oid = tgfoid
    where pronamespace = 'mtaio'::regnamespace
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

  -- The versions of the enum values and composite attributes that these tables' columns contain, at any depth.
  create or replace function mtaio.type_versions(targets oid[]) returns xid[]
  language plpgsql stable set search_path = pg_catalog, pg_temp set jit = off as $$
  begin
    return (
      with recursive types (type) as (
        select atttypid from pg_attribute where attrelid = any (targets) and attnum > 0 and atttypid >= 16384
        union
        select part from types join pg_type on pg_type.oid = type, lateral (
          values (typbasetype), (typelem)
          union all select atttypid from pg_attribute where attrelid = typrelid and attnum > 0
          union all select rngsubtype from pg_range where type in (rngtypid, rngmultitypid)) parts (part)
        where part >= 16384)
      select array_agg(version order by type, place) from types join pg_type on pg_type.oid = type, lateral (
        select oid::bigint, xmin from pg_enum where enumtypid = type
        union all select attnum, xmin from pg_attribute where attrelid = typrelid and attnum > 0) versions (place, version));
  end $$;

  -- What the catalog says about a table and its partitions. The fingerprint differs after all that fires no trigger:
  -- ALTER TABLE, REFRESH MATERIALIZED VIEW, a partition that comes or goes, triggers that were off for a while,
  -- a changed type or policy.
  create or replace function mtaio.describe_v2(target regclass) returns jsonb
  language plpgsql stable strict set search_path = pg_catalog, pg_temp as $$
  declare
    recorder oid := to_regproc('mtaio.' || mtaio.recorder(target));
    row_recorder oid := to_regproc('mtaio.' || mtaio.row_recorder(target));
    recorded jsonb := mtaio.recorded(target);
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
      'otherParent', (
        select min(inhparent::regclass::text) from pg_inherits where inhrelid = any (members) and inhparent <> all (members)),
      'columns', mtaio.spellings(target),
      'virtual', array(select attname from pg_attribute where attrelid = target and attgenerated = 'v'),
      'labels', labels,
      'followed', recorded->'columns',
      -- ENABLE TRIGGER leaves a trigger in the mode O, in which it fires for all but replication tools.
      'untriggered', array(
        select oid::regclass::text from pg_class
        where oid = any (members) and relkind <> 'm'
          and (select count(*) from pg_trigger
               where tgrelid = pg_class.oid and tgfoid = recorder and tgenabled in ('A', 'O')) < 4),
      'rowTriggers', (
        select jsonb_build_object(
          'followed', mtaio.row_columns(target),
          'areEnabled', bool_and((mode in ('A', needed_mode) or mode = 'O' and needed_mode = 'A') is true))
        from mtaio.row_triggers(target) having count(*) > 0),
      -- The xmin of a row in the catalog is the transaction that changed it last.
      'fingerprint', left(encode(sha256(convert_to(concat(
        array(select row(oid, xmin, relfilenode) from pg_class where oid = any (members) order by oid),
        array(select xmin from pg_inherits where inhrelid = any (members) order by inhrelid, inhseqno),
        array(select xmin from pg_trigger where tgrelid = any (members) and tgfoid in (recorder, row_recorder) order by tgrelid, tgname),
        (select array_agg(srsubid order by srsubid) from pg_subscription_rel where srrelid = any (members)),
        array(select xmin from pg_attribute where attrelid = target and attnum > 0 order by attnum),
        mtaio.type_versions(array[target]),
        array(select xmin from pg_policy where polrelid = target order by oid),
        array_remove(array[recorded->>'since'], null)), 'UTF8')), 'hex'), 16));
  end $$;

  -- A hash over all that mtaio.describe_v2 reads for these tables, at a small part of its cost.
  -- A follower describes its tables only when this hash has changed.
  create or replace function mtaio.catalog_digest_v2(targets regclass[]) returns text
  language plpgsql stable
  set search_path = pg_catalog, pg_temp set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
  declare
    members oid[] := array(
      with recursive tree (member) as (
        select unnest(targets)::oid union select inhrelid from pg_inherits join tree on inhparent = member)
      select member from tree);
  begin
    return (
      select encode(sha256(convert_to(concat(targets) || concat(
        array(select xmin from pg_class where oid = any (members)),
        array(select xmin from pg_inherits where inhrelid = any (members)),
        array(select xmin from pg_trigger where tgrelid = any (members)),
        array(select xmin from pg_attribute where attrelid = any (targets::oid[]) and attnum > 0),
        mtaio.type_versions(targets::oid[]),
        array(select (srrelid, srsubid) from pg_subscription_rel where srrelid = any (members)),
        array(select xmin from pg_policy where polrelid = any (members)),
        array(select xmin from pg_proc where proname between 'record_0' and 'record_g')), 'UTF8')), 'hex'));
  end $$;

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
      select (select coalesce(max(version), 1) from restored), mark, mark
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
    first_page := 8 * (abs(hashtext(clock_timestamp()::text)::bigint)
      % (pg_relation_size('mtaio.changes') / current_setting('block_size')::bigint / 8 + 1));
    delete from mtaio.changes where ctid = any (array(
      select place from (
        select ctid as place, xid from mtaio.changes
        where ctid >= format('(%s,0)', first_page)::tid and ctid < format('(%s,0)', first_page + 128)::tid
        limit 1250) seen
      where xid < old_below
        or xid >= pg_snapshot_xmax(pg_current_snapshot()) and xid is distinct from pg_current_xact_id_if_assigned()));
  end $$;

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
    perform mtaio.write_trigger_function(recorder, spellings, format($body$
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
        end $body$,
      relation,
      mtaio.keys_expression(spellings),
      100 * (select count(*) from jsonb_object_keys(spellings)) + 1,
      jsonb_build_object('columns', spellings, 'since', since)));
  end $$;

  -- The name of the function that a table's row triggers call.
  create or replace function mtaio.row_recorder(target regclass) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select mtaio.recorder(target) || '_row'
  $$;

  -- The columns that a table's row triggers record. The SQL of mtaio 1.x adds columns to the statement triggers only.
  create or replace function mtaio.row_columns(target regclass) returns jsonb
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select split_part(substring(prosrc from '-- Records: (.*)'), chr(10), 1)::jsonb->'columns'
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
    perform mtaio.write_trigger_function(recorder, spellings, format($body$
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
          if counted > 200 or tg_argv[0] = 'move' and tg_op = 'INSERT' and counted = 0 then
            return null;
          end if;
          execute concat('set local %5$s = ', counted + 1);
          if to_regclass('mtaio.changes') is null then
            return null;
          end if;
          begin
            if counted < 200 then
              changed := array(
                select %2$s from (select %6$s) old_row where tg_op <> 'INSERT'
                union select %2$s from (select %7$s) new_row where tg_op <> 'DELETE');
            end if;
          exception when others then
            -- The keys cannot be made, as after a column was renamed. The write must not fail for that.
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
        end $body$,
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
  end $$;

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
    for attempt in 1..100 loop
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
  end $$;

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
  end $$;

  -- The snapshot of a standby does not list the running transactions. This returns one that does.
  create or replace function mtaio.list_running(snapshot pg_snapshot, since pg_snapshot) returns pg_snapshot
  language plpgsql set search_path = pg_catalog, pg_temp set jit = off as $$
  declare
    oldest bigint := pg_snapshot_xmin(snapshot)::text;
    horizon bigint := pg_snapshot_xmax(snapshot)::text;
    first_unknown bigint := greatest(oldest, pg_snapshot_xmax(since)::text::bigint);
    checked_below bigint := least(horizon, first_unknown + 100000);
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

    return (
      select jsonb_build_object(
        'version', coalesce(max(version), 1),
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
  end $$;

  -- The parse tree of one statement, as a session with these schemas in its path would read it. The statement is not run.
  create or replace function mtaio.parse_tree(statement text, path name[]) returns text
  language plpgsql set search_path = pg_catalog, pg_temp set check_function_bodies = off as $$
  declare
    own_path constant text := 'pg_catalog, pg_temp';
    their_path constant text := (select string_agg(quote_ident(each), ', ') from unnest(path) each) || ', pg_temp';
    unusable constant name := (select each from unnest(path) each where not has_schema_privilege(each, 'usage') limit 1);
    command text := 'prepare mtaio_reads as ' || statement;
    tree text;
  begin
    if strpos(statement, ';') > 0 then
      raise syntax_error using message = 'only one statement can be analysed';
    end if;
    if unusable is not null then
      raise insufficient_privilege using message = format('permission denied for schema %I', unusable);
    end if;
    -- A prepared statement outlasts a rollback, so a call that was cancelled may have left one.
    if exists (select from pg_prepared_statements where name = 'mtaio_reads') then
      deallocate mtaio_reads;
    end if;
    -- Only the statement is read with the other path. No operator of this function is looked up there.
    begin
      -- PREPARE finds the types of the parameters.
      perform set_config('search_path', their_path, true);
      execute command;
      perform pg_catalog.set_config('search_path', own_path, true);
      command := (
        select format('create function pg_temp.mtaio_reads(%s) returns void language sql begin atomic %s; end',
          array_to_string(parameter_types, ', '), parse_tree.statement)
        from pg_prepared_statements where name = 'mtaio_reads');
      deallocate mtaio_reads;

      perform set_config('search_path', their_path, true);
      execute command;
      perform pg_catalog.set_config('search_path', own_path, true);
      tree := (select prosqlbody from pg_proc where proname = 'mtaio_reads' and pronamespace = pg_my_temp_schema());
      raise sqlstate 'MT000';
    exception when sqlstate 'MT000' then
      -- The error has rolled the temporary function back.
      return tree;
    end;
  end $$;

  -- What a statement and its views read and call, or why PostgreSQL cannot tell.
  create or replace function mtaio.reads_v2(statement text, path name[]) returns jsonb
  language plpgsql set search_path = pg_catalog, pg_temp set lock_timeout = '200ms' set jit = off as $$
  declare
    tree text;
    unread text;
    relations oid[] := '{}';
    added oid[];
    called oid[];
    exempt oid[];
    definitions text;
  begin
    begin
      tree := mtaio.parse_tree(statement, path);
    exception when others then
      return jsonb_build_object('failure', jsonb_build_object('code', sqlstate, 'message', sqlerrm));
    end;

    unread := tree;
    while unread is not null loop
      added := array(select hit[1]::oid from regexp_matches(unread, 'relid ([0-9]+)', 'g') hit except select unnest(relations));
      relations := relations || added;
      unread := (
        select string_agg(ev_action::text, ' ') from pg_rewrite join pg_class on pg_class.oid = ev_class
        where ev_class = any (added) and relkind = 'v' and ev_type = '1');
      tree := concat(tree, unread);
    end loop;

    called := array(
      select hit[2]::oid from regexp_matches(tree, '(funcid|fnoid) ([0-9]+)', 'g') hit
      union
      -- A comparison of rows names its operators, and not their functions.
      select oprcode::oid from pg_operator where oid = any (array(
        select unnest(string_to_array(hit[1], ' '))::oid from regexp_matches(tree, 'opnos [(]o ([0-9 ]+)[)]', 'g') hit)));
    -- Functions such as to_json look for a cast to json while they run, so the tree does not show that cast.
    if exists (select from pg_proc where oid = any (called) and provolatile = 's' and strpos(proname, 'json') > 0) then
      called := called || array(select castfunc from pg_cast where oid >= 16384 and casttarget = 'json'::regtype);
    end if;

    -- The roles to which no policy applies. A view reads with the rights of its owner, who has to be one of them, too.
    if exists (select from pg_class where oid = any (relations) and relrowsecurity) then
      -- A right that a role has for a moment leaves no trace in the hash, so the caller checks that it knows this version.
      -- One statement reads both, because each statement has a snapshot of its own.
      select mtaio.definitions_v2(), array(
        select oid from pg_roles where rolsuper or rolbypassrls or not exists (
          select from pg_class where oid = any (relations) and relrowsecurity
            and (relforcerowsecurity or not pg_has_role(pg_roles.oid, relowner, 'usage'))))
      into definitions, exempt;
      if exists (select from pg_class where oid = any (relations) and relkind = 'v' and relowner <> all (exempt)) then
        exempt := null;
      end if;
    end if;

    return jsonb_build_object(
      'nodes', array(select distinct hit[1] from regexp_matches(tree, '[{]([A-Z_]+)', 'g') hit),
      'writes', tree ~ 'commandType [02-9]|hasForUpdate true',
      'hasSystemColumn', strpos(tree, 'varattno -') > 0,
      'relations', array(
        select jsonb_build_object(
          'name', relname, 'root', coalesce(pg_partition_root(oid)::oid, oid)::text, 'hasRowSecurity', relrowsecurity)
        from pg_class where oid = any (relations) and relkind <> 'v' order by relname),
      'exemptRoles', array(select rolname from pg_roles where oid = any (exempt)),
      'definitions', definitions,
      -- The built-in types of all values.
      'types', array(
        select typname from pg_type
        where oid = any (array(select distinct hit[1]::oid from regexp_matches(tree, 'type ([0-9]+) ', 'g') hit))
          and oid < 16384),
      -- The types that text is turned into while the statement runs.
      'casts', array(
        select jsonb_build_object('name', typname, 'category', typcategory) from pg_type
        where oid = any (array(
          select hit[1]::oid from regexp_matches(tree, 'resulttype ([0-9]+) .resultcollid [0-9]+ .coerceformat', 'g') hit))),
      -- The types of constants and parameters, and for an array the type of its elements.
      'inputs', array(
        select jsonb_build_object('name', typname, 'category', typcategory) from pg_type
        where oid = any (array(
          select case when typcategory = 'A' and typelem <> 0 then typelem else oid end from pg_type
          where oid = any (array(select hit[2]::oid from regexp_matches(tree, '(const|param)type ([0-9]+) ', 'g') hit))))),
      'calls', array(
        select jsonb_build_object('name', proname, 'volatility', provolatile, 'isBuiltIn', pg_proc.oid < 16384,
          'isCompiled', prokind = 'f' and lanname in ('c', 'internal'))
        from pg_proc join pg_language on pg_language.oid = prolang
        where pg_proc.oid = any (called)
        order by proname));
  end $$;

  -- A hash that differs after all that can change what a statement means, or who may run it. Temporary objects do not count.
  create or replace function mtaio.definitions_v2() returns text
  language plpgsql stable set search_path = pg_catalog, pg_temp set jit = off as $$
  declare
    temporary oid[] := array(select oid from pg_namespace where nspname ~ '^pg_(toast_)*temp_');
    relations oid[] := array(
      select oid from pg_class
      where oid >= 16384 and relpersistence <> 't' and relkind in ('r', 'p', 'v', 'm', 'f', 'c'));
  begin
    -- The xmin of a row in the catalog is the transaction that changed it last.
    return (
      select concat(count(*), ' ', sum(hashtextextended(version, 0))) from (
        -- TRUNCATE and REFRESH change the xmin of a table, so its columns count instead. With row security the xmin counts
        -- all the same, because a result must not outlast a moment in which the policies were off.
        select (oid, relname, relnamespace, relowner, relacl, relkind, relrowsecurity, relforcerowsecurity, relispartition,
          reloptions, case when relkind = 'v' or relrowsecurity then xmin end)::text
        from pg_class where oid = any (relations)
        union all select xmin::text from pg_attribute where attrelid = any (relations) and attnum > 0
        union all select xmin::text from pg_rewrite where ev_class = any (relations)
        -- A built-in function has the xmin 1 until it is changed, as by REVOKE.
        union all select xmin::text from pg_proc where xmin <> '1'::xid and pronamespace <> all (temporary)
        union all select xmin::text from pg_type where oid >= 16384 and typnamespace <> all (temporary)
        union all select xmin::text from pg_namespace where oid <> all (temporary)
        union all select xmin::text from pg_operator where oid >= 16384
        union all select xmin::text from pg_cast where oid >= 16384
        union all select xmin::text from pg_collation where oid >= 16384
        union all select xmin::text from pg_opclass where oid >= 16384
        union all select xmin::text from pg_enum
        -- The check of a domain runs on the values of a query, and GROUP BY may rely on a primary key.
        union all select (oid, case when contypid <> 0 then xmin end)::text from pg_constraint
          where oid >= 16384 and (contypid <> 0 or contype = 'p') and connamespace <> all (temporary)
        -- The index of an extension may be approximate, and find other rows than a scan does.
        union all select (indexrelid, relfilenode)::text from pg_index join pg_class on pg_class.oid = indexrelid
          where indisvalid and relam >= 16384 and relpersistence <> 't'
            and exists (select from pg_am where oid >= 16384)
        union all select xmin::text from pg_ts_config
        union all select xmin::text from pg_ts_config_map
        union all select xmin::text from pg_ts_dict
        union all select xmin::text from pg_auth_members
        union all select (datdba, datacl)::text from pg_database where datname = current_database()
        union all select (oid, rolname, rolsuper, rolinherit, rolbypassrls)::text from pg_roles
      ) versions (version));
  end $$;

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
  end if;

  -- The primary key that mtaio 1.1 gave the state is dropped at the commit, so that polls do not wait for later migrations.
  if exists (select from pg_constraint where conrelid = 'mtaio.state'::regclass and contype = 'p')
    and to_regclass('pg_temp.mtaio_upgrade') is null then
    begin
      create or replace function pg_temp.mtaio_upgrade() returns trigger
      language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '200ms' as $$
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
  end if;

  -- The followed tables that need triggers for moved or replicated rows, and whether this role can add them.
  create or replace function mtaio.tables_to_convert() returns table (target regclass, is_owned boolean)
  language sql stable set search_path = pg_catalog, pg_temp as $$
    select followed, (
      select bool_and(pg_has_role(relowner, 'usage') and has_schema_privilege(relnamespace, 'usage'))
      from pg_class where oid = any (mtaio.members(followed)))
    from mtaio.followed_tables() followed
    where case when mtaio.recorded(followed) is not null and not exists (select from pg_inherits where inhrelid = followed)
      then mtaio.needs_row_triggers(followed) end
  $$;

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

  -- All locks are taken together, because a table at a time could deadlock with a writer.
  perform mtaio.lock_tables(array(
    select target from mtaio.tables_to_convert() where is_owned
    union select target from to_regclass('users') target where mtaio.needs_lock(target, array['id'])
    union select target from to_regclass('posts') target where mtaio.needs_lock(target, array['id', 'author_id'])));
  perform mtaio.add_row_triggers(target) from mtaio.tables_to_convert() where is_owned;

  perform mtaio.follow('users', array['id']);
  perform mtaio.follow('posts', array['id', 'author_id']);
end
$mtaio$;
