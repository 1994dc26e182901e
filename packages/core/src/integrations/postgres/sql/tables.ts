/**
 * The schema `mtaio` and its tables.
 *
 * No table holds configuration, and each may be empty or have duplicates. A database from `pg_dump --schema-only` therefore works,
 * and so does a `--data-only` restore into a database whose migrations have run.
 */

/**
 * The value of `mtaio.state.version`. Followers reject any other version, so only change it if older followers can't
 * work with the schema.
 */
export const SCHEMA_VERSION = 1

export const TABLES = `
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
  if exists (select from mtaio.state where version <> ${SCHEMA_VERSION}) then
    raise 'the schema mtaio is of a later release: take the SQL from that release';
  end if;
  insert into mtaio.state (version) select ${SCHEMA_VERSION} where not exists (select from mtaio.state);

  -- The SQL of mtaio 1.1 lists the followed columns here. This SQL moves them into the trigger functions.
  if to_regclass('mtaio.followed') is null then
    create table mtaio.followed (relation text primary key, columns jsonb not null);
  end if;

  -- The log: a row for each statement, with keys such as 'id=7'. Null stands for all rows of the table.
  if to_regclass('mtaio.changes') is null then
    create table mtaio.changes (xid xid8 not null default pg_current_xact_id(), relation text not null, keys text[]);
    create index on mtaio.changes (xid);
    alter table mtaio.changes replica identity full;
  end if;`
