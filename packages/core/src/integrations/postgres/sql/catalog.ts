/**
 * The SQL functions that read PostgreSQL's catalog to detect changes that don't fire triggers, such as `ALTER TABLE`.
 */

/**
 * A SQL expression that extracts the JSON in a trigger function's `-- Records:` comment from its `pg_proc` row. It's
 * null for functions installed by mtaio 1.1.
 */
export const RECORDS = "split_part(substring(prosrc from '-- Records: (.*)'), chr(10), 1)::jsonb"

/** Objects with a smaller oid come with PostgreSQL: `FirstNormalObjectId` in `src/include/access/transam.h`. */
export const FIRST_USER_OID = 16384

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

  -- The versions of the enum values and composite attributes that these tables' columns contain, at any depth.
  create or replace function mtaio.type_versions(targets oid[]) returns xid[]
  language plpgsql stable set search_path = pg_catalog, pg_temp set jit = off as $$
  begin
    return (
      with recursive types (type) as (
        select atttypid from pg_attribute where attrelid = any (targets) and attnum > 0 and atttypid >= ${FIRST_USER_OID}
        union
        select part from types join pg_type on pg_type.oid = type, lateral (
          values (typbasetype), (typelem)
          union all select atttypid from pg_attribute where attrelid = typrelid and attnum > 0
          union all select rngsubtype from pg_range where type in (rngtypid, rngmultitypid)) parts (part)
        where part >= ${FIRST_USER_OID})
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
  end $$;`
