/**
 * The SQL that normalizes column values to row keys, such as `id=7`. `../row-keys.ts` must produce the same keys for
 * `follower.rows`.
 */

export const KEYS = `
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
  $$;`
