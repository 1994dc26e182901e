/**
 * The SQL functions that read PostgreSQL's catalog to detect changes that don't fire triggers, such as `ALTER TABLE`.
 */

/**
 * A SQL expression that extracts the JSON in a trigger function's `-- Records:` comment from its `pg_proc` row. It's
 * null for functions installed by mtaio 1.1.
 */
export const RECORDS = "split_part(substring(prosrc from '-- Records: (.*)'), chr(10), 1)::jsonb"

export const CATALOG = `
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
      (select ${RECORDS}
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

  -- What the catalog says about a table and its partitions. The fingerprint differs after all that fires no trigger:
  -- ALTER TABLE, REFRESH MATERIALIZED VIEW, a partition that comes or goes, triggers that were off for a while,
  -- a changed enum or policy.
  create or replace function mtaio.describe(target regclass) returns jsonb
  language plpgsql stable strict set search_path = pg_catalog, pg_temp as $$
  declare
    recorder oid := to_regproc('mtaio.' || mtaio.recorder(target));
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
      'columns', mtaio.spellings(target),
      'labels', labels,
      'followed', recorded->'columns',
      -- ENABLE TRIGGER leaves a trigger in the mode O, in which it fires for all but replication tools.
      'untriggered', array(
        select oid::regclass::text from pg_class
        where oid = any (members) and relkind <> 'm'
          and (select count(*) from pg_trigger
               where tgrelid = pg_class.oid and tgfoid = recorder and tgenabled in ('A', 'O')) < 4),
      -- The xmin of a row in the catalog is the transaction that changed it last.
      'fingerprint', left(encode(sha256(convert_to(concat(
        array(select row(oid, xmin, relfilenode) from pg_class where oid = any (members) order by oid),
        array(select xmin from pg_inherits where inhrelid = any (members) order by inhrelid, inhseqno),
        array(select xmin from pg_trigger where tgrelid = any (members) and tgfoid = recorder order by tgrelid, tgname),
        array(select xmin from pg_attribute where attrelid = target and attnum > 0 order by attnum),
        labels,
        array(select xmin from pg_policy where polrelid = target order by oid),
        array_remove(array[recorded->>'since'], null)), 'UTF8')), 'hex'), 16));
  end $$;

  -- A hash over all that mtaio.describe reads for these tables, at a small part of its cost.
  -- A follower describes its tables only when this hash has changed.
  create or replace function mtaio.catalog_digest(targets regclass[]) returns text
  language plpgsql stable
  set search_path = pg_catalog, pg_temp set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
  declare
    members oid[] := array(
      with recursive tree (member) as (
        select unnest(targets)::oid union select inhrelid from pg_inherits join tree on inhparent = member)
      select member from tree);
  begin
    return (
      with attributes as (select xmin, atttypid from pg_attribute where attrelid = any (targets::oid[]) and attnum > 0)
      select encode(sha256(convert_to(concat(targets) || concat(
        array(select xmin from pg_class where oid = any (members)),
        array(select xmin from pg_inherits where inhrelid = any (members)),
        array(select xmin from pg_trigger where tgrelid = any (members)),
        array(select xmin from attributes),
        array(select xmin from pg_enum where enumtypid = any (array(
          select coalesce(nullif(typbasetype, 0), oid) from pg_type where oid = any (array(select atttypid from attributes))))),
        array(select xmin from pg_policy where polrelid = any (members)),
        array(select xmin from pg_proc where proname between 'record_0' and 'record_g')), 'UTF8')), 'hex'));
  end $$;`
