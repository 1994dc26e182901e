/**
 * The SQL functions for query caching (`cachedDriver`). They run with the caller's privileges, and a follower never
 * calls them on its own.
 *
 * `mtaio.reads_v2` reports which tables a statement reads and which functions it calls. PostgreSQL stores the parse tree
 * of any function with a `begin atomic` body, so the statement is wrapped in a temporary function that's rolled back
 * without being called. A query plan wouldn't work, because the planner prunes tables and inlines functions.
 *
 * The tree is text such as `{QUERY :commandType 1 … {RANGETBLENTRY … :relid 16402 …}}`. Spaces in identifiers are
 * escaped, so an identifier can't hide a field. At worst, it looks like an extra field, which makes the analysis more
 * conservative.
 *
 * @see `src/backend/nodes/outfuncs.c` and `interpret_AS_clause` in `src/backend/commands/functioncmds.c`
 */
import { FIRST_USER_OID } from './catalog.js'

const PARSE_TREE = `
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
  end $$;`

/**
 * Defines `mtaio.reads_v2`. Its lock timeout is only 200 ms, because the follower's polls queue behind it on the same
 * connection.
 */
const READS = `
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
      called := called || array(select castfunc from pg_cast where oid >= ${FIRST_USER_OID} and casttarget = 'json'::regtype);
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
          and oid < ${FIRST_USER_OID}),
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
        select jsonb_build_object('name', proname, 'volatility', provolatile, 'isBuiltIn', pg_proc.oid < ${FIRST_USER_OID},
          'isCompiled', prokind = 'f' and lanname in ('c', 'internal'))
        from pg_proc join pg_language on pg_language.oid = prolang
        where pg_proc.oid = any (called)
        order by proname));
  end $$;`

const DEFINITIONS = `
  -- A hash that differs after all that can change what a statement means, or who may run it. Temporary objects do not count.
  create or replace function mtaio.definitions_v2() returns text
  language plpgsql stable set search_path = pg_catalog, pg_temp set jit = off as $$
  declare
    temporary oid[] := array(select oid from pg_namespace where nspname ~ '^pg_(toast_)*temp_');
    relations oid[] := array(
      select oid from pg_class
      where oid >= ${FIRST_USER_OID} and relpersistence <> 't' and relkind in ('r', 'p', 'v', 'm', 'f', 'c'));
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
        union all select xmin::text from pg_type where oid >= ${FIRST_USER_OID} and typnamespace <> all (temporary)
        union all select xmin::text from pg_namespace where oid <> all (temporary)
        union all select xmin::text from pg_operator where oid >= ${FIRST_USER_OID}
        union all select xmin::text from pg_cast where oid >= ${FIRST_USER_OID}
        union all select xmin::text from pg_collation where oid >= ${FIRST_USER_OID}
        union all select xmin::text from pg_opclass where oid >= ${FIRST_USER_OID}
        union all select xmin::text from pg_enum
        -- The check of a domain runs on the values of a query, and GROUP BY may rely on a primary key.
        union all select (oid, case when contypid <> 0 then xmin end)::text from pg_constraint
          where oid >= ${FIRST_USER_OID} and (contypid <> 0 or contype = 'p') and connamespace <> all (temporary)
        -- The index of an extension may be approximate, and find other rows than a scan does.
        union all select (indexrelid, relfilenode)::text from pg_index join pg_class on pg_class.oid = indexrelid
          where indisvalid and relam >= ${FIRST_USER_OID} and relpersistence <> 't'
            and exists (select from pg_am where oid >= ${FIRST_USER_OID})
        union all select xmin::text from pg_ts_config
        union all select xmin::text from pg_ts_config_map
        union all select xmin::text from pg_ts_dict
        union all select xmin::text from pg_auth_members
        union all select (datdba, datacl)::text from pg_database where datname = current_database()
        union all select (oid, rolname, rolsuper, rolinherit, rolbypassrls)::text from pg_roles
      ) versions (version));
  end $$;`

export const ANALYSIS: string = [PARSE_TREE, READS, DEFINITIONS].join('\n')
