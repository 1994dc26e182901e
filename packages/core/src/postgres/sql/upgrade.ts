/** Brings what the SQL of release 1.1 has made up to date. No followed table is locked, no trigger is off for a moment, and no entry is invalidated. */

export const UPGRADE = `
  declare
    earlier record;
    command text;
  begin
    -- A primary key on the state would make a restore of the data fail.
    for earlier in select conname from pg_constraint where conrelid = 'mtaio.state'::regclass and contype = 'p' loop
      -- Writers skip pruning from here on, so none of them waits for the table.
      perform pg_advisory_xact_lock(hashtext('mtaio.prune'));
      execute format('alter table mtaio.state drop constraint %I, replica identity full', earlier.conname);
    end loop;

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

    -- A later migration may run as the owner of the log, and has to replace the functions that this one has added.
    for command in
      select format('alter function %s owner to %s', pg_proc.oid::regprocedure, relowner::regrole)
      from pg_proc join pg_class on pg_class.oid = 'mtaio.changes'::regclass
      where pronamespace = relnamespace and proowner <> relowner
    loop
      execute command;
    end loop;
    -- Followers need these, whatever the default privileges are. The functions run with their caller's rights.
    grant execute on function mtaio.catalog_digest, mtaio.recorded, mtaio.list_running to public;
  end;
`
