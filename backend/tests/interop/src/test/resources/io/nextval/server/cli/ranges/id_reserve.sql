-- Global ids for a column default, from a reserve inside the database. For PostgreSQL 13 or later.
-- This is the file of release 0.8.0, from which nextval ranges takes columns over.
--
-- Run this file in each database as a superuser, with these psql variables, and again to change them.
--   hosts, ports     of all Nextval nodes, separated by commas; one port applies to every host
--   user, password   of a Nextval user who has USAGE on the sequences
--   sslrootcert      optional: the cluster's CA certificate, as a file on the database's machine
--
-- How it works. For each sequence of the cluster, a local sequence counts tickets. A refill draws a
-- block of ids from the cluster, and stores it with a range of tickets. An INSERT takes the next
-- ticket and reads its id. It writes to no table, so inserts never wait for each other.
--
-- Why no id is used twice:
-- 1. The cluster issues an id once. A direct draw returns it once. A refill stores it in one row,
--    for one ticket, and no row is ever updated. An interrupted refill only loses its ids.
-- 2. So an id can repeat only if its ticket repeats while its block is usable. No rollback returns
--    a ticket. An old snapshot may see other blocks, but those obey the first point too.
-- 3. A ticket repeats in a copy, or if its sequence moves back. Each cause disables the blocks:
--    - A crash can lose the sequence's last changes. Recovery empties the unlogged table of blocks.
--    - A standby, a base backup and a copy of the files run in another server process, and a block
--      records the start time of its own.
--    - A TEMPLATE copy, a restored dump and ALTER SEQUENCE … RESTART give the tickets another file,
--      and a block records the path of its own.
--    - A data-only restore into the same database calls setval on every sequence, and so on
--      id_reserve.generation. A block records its generation.
--    The manual lists the remaining causes, such as a snapshot of a running machine.

\set ON_ERROR_STOP on
\if :{?sslrootcert}
\else
  \set sslrootcert ''
\endif

BEGIN;
SET LOCAL client_min_messages = warning;
SET LOCAL lock_timeout = '1s';
SELECT count(*) = 0 AS dblink_is_new FROM pg_catalog.pg_extension WHERE extname = 'dblink' \gset
CREATE EXTENSION IF NOT EXISTS dblink;
-- Some ORMs take a default whose text contains "nextval" for that of a serial column.
CREATE SCHEMA IF NOT EXISTS id_reserve;
SET LOCAL search_path = pg_catalog, pg_temp;
-- The first superuser to run this file owns the objects, and all connections use that role's mapping.
SELECT nspowner::regrole AS owner FROM pg_namespace WHERE nspname = 'id_reserve' \gset
SET LOCAL ROLE :owner;

-- The connections ---------------------------------------------------------------------------------
-- Each node is a foreign server of its own, because libpq would keep choosing a first host that
-- accepts the login and then does not answer.
SELECT format('DROP SERVER %I CASCADE', srvname)
FROM pg_foreign_server WHERE srvname ~ '^id_reserve_[0-9]+$' \gexec
SELECT format('CREATE SERVER %I FOREIGN DATA WRAPPER dblink_fdw OPTIONS'
              ' (host %L, port %L, dbname ''nextval'', connect_timeout ''2''%s)',
              'id_reserve_' || number, btrim(host), btrim(coalesce(port, :'ports'))::integer,
              CASE WHEN :'sslrootcert' <> ''
                   THEN format(', sslmode ''verify-full'', sslrootcert %L', :'sslrootcert') END),
       format('CREATE USER MAPPING FOR CURRENT_USER SERVER %I OPTIONS (user %L, password %L)',
              'id_reserve_' || number, :'user', :'password')
FROM unnest(string_to_array(:'hosts', ','), string_to_array(:'ports', ','))
     WITH ORDINALITY AS node (host, port, number) \gexec

-- Logs in to each node. This comes before any statement that locks what an INSERT needs, and a
-- failure rolls back to the former settings. The connections stay open, under the names that ask_node
-- gives them, and id_reserve.answered lists their servers.
SET LOCAL statement_timeout = '5s';
SET LOCAL id_reserve.answered = '';
SELECT format($check$ DO $$ DECLARE detail text; BEGIN
  PERFORM %1$s.dblink_connect('id_reserve ' || oid, srvname) FROM pg_foreign_server WHERE srvname = %2$L;
  PERFORM set_config('id_reserve.answered',
                     ltrim(current_setting('id_reserve.answered') || ' ' || %2$L), true);
EXCEPTION WHEN connection_exception OR query_canceled THEN
  GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL;
  IF detail ~ 'authentication failed for user' THEN RAISE; END IF;
  RAISE WARNING 'node %3$s in the list of hosts does not answer: %%. %%', SQLERRM, detail;
END $$ $check$, extnamespace::regnamespace, 'id_reserve_' || number, number)
FROM pg_extension, generate_subscripts(string_to_array(:'hosts', ','), 1) AS number
WHERE extname = 'dblink' \gexec
SELECT $fail$ DO $$ BEGIN RAISE 'no Nextval node has answered' USING ERRCODE = 'NV001'; END $$ $fail$
WHERE current_setting('id_reserve.answered') = '' \gexec
SET LOCAL statement_timeout TO DEFAULT;

-- All sessions share these variables. They are sequences, so that they outlast a rollback.
CREATE SEQUENCE IF NOT EXISTS id_reserve.preferred_node;
CREATE SEQUENCE IF NOT EXISTS id_reserve.outage MINVALUE 0 MAXVALUE 1;

-- From PostgreSQL 16 on, dblink ignores connect_timeout, and a login to a frozen node never ends.
-- A function cannot set a timeout for itself, so a second session of this database tries the login
-- first. It ignores any failure of that login but a timeout, because the caller's own login reports it.
CREATE OR REPLACE FUNCTION id_reserve.probe(dblink regnamespace, server text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  socket text := btrim(split_part(current_setting('unix_socket_directories'), ',', 1), ' "');
  loopback text := string_agg(key || '=' || regexp_replace(value, '\W', '\\\&', 'g'), ' ')
    FROM json_each_text(json_build_object(
      'host', coalesce(nullif(socket, ''), 'localhost'), 'port', current_setting('port'),
      'dbname', current_database(), 'user', current_user, 'options', '-c statement_timeout=2s'));
  detail text;
BEGIN
  EXECUTE format('SELECT %s.dblink_exec($1, $2)', dblink) USING loopback, 'DO ' || quote_literal(
    format('BEGIN PERFORM %s.dblink_connect(%L); EXCEPTION WHEN OTHERS THEN NULL;'
           ' WHEN query_canceled THEN RAISE connection_failure USING MESSAGE = %L; END',
           dblink, server, 'the node has not answered a login in time'));
EXCEPTION WHEN sqlclient_unable_to_establish_sqlconnection THEN
  GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL;
  -- Other trial logins may hold the last slots, above all while a node is frozen. The caller retries.
  IF detail ~ 'too many clients|connection slots' THEN
    RAISE connection_failure USING DETAIL = detail,
      MESSAGE = 'max_connections of this database leaves no connection for a trial login';
  END IF;
  RAISE WARNING 'role % cannot open a local connection, so a frozen Nextval node would block this'
    ' session; see docs/develop/column-default.md', current_user USING DETAIL = detail;
END $$;

-- Runs a statement on one node, and returns its row, or NULL if it has none. The session keeps the
-- connection, unless an answer may still arrive on it.
CREATE OR REPLACE FUNCTION id_reserve.ask_node(
  server text, statement text, columns text, timeout interval) RETURNS jsonb
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  -- The schema of dblink is on no search path here, because other roles may create functions in it.
  dblink regnamespace := (SELECT extnamespace FROM pg_extension WHERE extname = 'dblink');
  -- When this file runs again, a server gets a new OID, so sessions leave its former address.
  link text := (SELECT 'id_reserve ' || oid FROM pg_foreign_server WHERE srvname = server);
  is_connected text := format('$1 = ANY (%s.dblink_get_connections())', dblink);
  result text := format('SELECT to_jsonb(r) FROM %s.dblink_get_result($1) r (%s)', dblink, columns);
  deadline timestamptz;
  yes boolean;
  answer jsonb;
BEGIN
  EXECUTE 'SELECT ' || is_connected INTO yes USING link;
  IF yes IS NOT TRUE THEN
    PERFORM id_reserve.probe(dblink, server)
    WHERE current_setting('server_version_num')::integer >= 160000;
    EXECUTE format('SELECT %s.dblink_connect($1, $2)', dblink) USING link, server;
  END IF;
  -- dblink() would wait for a frozen node for ever.
  EXECUTE format('SELECT %s.dblink_send_query($1, $2) = 1', dblink) INTO yes USING link, statement;
  IF NOT yes THEN
    RAISE connection_failure USING MESSAGE = 'the connection is lost';
  END IF;
  deadline := clock_timestamp() + timeout;
  LOOP
    EXECUTE format('SELECT %s.dblink_is_busy($1) = 1', dblink) INTO yes USING link;
    EXIT WHEN NOT yes;
    IF clock_timestamp() > deadline THEN
      RAISE connection_failure USING MESSAGE = 'the node has not answered in time';
    END IF;
    PERFORM pg_sleep(0.001);
  END LOOP;
  EXECUTE result INTO answer USING link;
  EXECUTE result USING link; -- the end of the results
  RETURN answer;
EXCEPTION WHEN OTHERS OR query_canceled THEN
  EXECUTE format('SELECT %s.dblink_disconnect($1) WHERE %s', dblink, is_connected) USING link;
  RAISE;
END $$;

-- Runs a statement on the first node that answers, and records whether there is an outage. The
-- error is NV001, because a connection pool would take class 08 for a failure of this database.
CREATE OR REPLACE FUNCTION id_reserve.ask(
  statement text, columns text, timeout interval DEFAULT '15 seconds') RETURNS jsonb
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  began timestamptz := clock_timestamp();
  nodes integer := (SELECT count(*) FROM pg_foreign_server WHERE srvname ~ '^id_reserve_[0-9]+$');
  preferred bigint := (SELECT last_value FROM id_reserve.preferred_node);
  node bigint := least(preferred, nodes);
  answer jsonb;
  failure text;
  detail text;
BEGIN
  LOOP
    BEGIN
      answer := id_reserve.ask_node('id_reserve_' || node, statement, columns,
                                    least(timeout * 0.4, began + timeout - clock_timestamp()));
      PERFORM setval('id_reserve.outage', 0) FROM id_reserve.outage WHERE last_value = 1;
      PERFORM setval('id_reserve.preferred_node', node) WHERE node <> preferred;
      RETURN answer;
    EXCEPTION
      -- dblink reports some lost connections as internal errors.
      WHEN connection_exception OR admin_shutdown OR internal_error OR SQLSTATE 'NV001' THEN
        GET STACKED DIAGNOSTICS failure = MESSAGE_TEXT, detail = PG_EXCEPTION_DETAIL;
    END;
    IF detail ~ 'authentication failed for user' THEN
      -- A node delays each refusal, so the waiting inserts would fill the application's pool.
      PERFORM setval('id_reserve.outage', 1);
      RAISE SQLSTATE '28P01' USING MESSAGE = 'Nextval has refused the credentials', DETAIL = detail,
        HINT = 'Run id_reserve.sql again with the current ones.';
    END IF;
    EXIT WHEN clock_timestamp() + interval '0.1 seconds' > began + timeout;
    PERFORM pg_sleep(0.1);
    node := node % nodes + 1;
  END LOOP;
  -- The next call starts with the next node, so that each gets its turn in a large cluster.
  PERFORM setval('id_reserve.preferred_node', node % nodes + 1), setval('id_reserve.outage', 1);
  RAISE SQLSTATE 'NV001' USING
    MESSAGE = format('no Nextval node has answered in %s seconds', extract(epoch FROM timeout)::int),
    DETAIL = format('The last attempt was on server id_reserve_%s: %s. %s', node, failure, detail);
EXCEPTION WHEN query_canceled THEN
  -- Otherwise a short statement_timeout would hide an outage, or keep every call on a frozen node.
  IF clock_timestamp() > began + interval '0.5 seconds' THEN
    PERFORM setval('id_reserve.preferred_node', node % nodes + 1), setval('id_reserve.outage', 1);
  END IF;
  RAISE;
END $$;

-- Returns the result of a query, and releases the query's locks, because the caller then waits for
-- the cluster. A migration would queue behind such a lock, and the application behind the migration.
CREATE OR REPLACE FUNCTION id_reserve.read_unlocked(query text) RETURNS numeric
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  result numeric;
BEGIN
  EXECUTE query INTO result;
  RAISE SQLSTATE 'NVRBK';
EXCEPTION WHEN SQLSTATE 'NVRBK' THEN
  RETURN result;
END $$;

-- The check of a second run -----------------------------------------------------------------------
-- A second run discards the reserves, so the new settings must yield ids, and only unused ones.
-- This uses the open connections, because the trial login of ask would see the former settings.
DO $$
DECLARE
  servers text[] := string_to_array(current_setting('id_reserve.answered'), ' ');
  target record;
  highest numeric;
  reserved numeric;
  drawn bigint;
BEGIN
  IF to_regclass('id_reserve.sequences') IS NULL THEN RETURN; END IF;
  FOR target IN
    SELECT format('%I.%I', s.schema_name, s.sequence_name) AS sequence, s.tickets, shown,
           c.oid::regclass AS table_name, a.attname AS column_name
    FROM id_reserve.sequences s CROSS JOIN unnest(s.columns) AS shown
    JOIN pg_attribute a ON a.atthasdef AND format('%s.%I', a.attrelid::regclass, a.attname) = shown
    JOIN pg_class c ON c.oid = a.attrelid AND c.relkind IN ('r', 'p') AND c.relpersistence <> 't'
    JOIN pg_type t ON t.oid = a.atttypid AND t.typcategory = 'N'
  LOOP
    -- As in check_column, the draw comes second.
    highest := id_reserve.read_unlocked(
      format('SELECT max(%I) FROM %s', target.column_name, target.table_name));
    reserved := id_reserve.read_unlocked(
      format('SELECT max(first_id + (last_ticket - first_ticket) * increment)'
             ' FROM id_reserve.usable_blocks WHERE tickets = %s', target.tickets::oid));
    LOOP
      BEGIN
        drawn := id_reserve.ask_node(servers[1], format('SELECT nextval(%L)', target.sequence),
                                     'id bigint', '10 seconds') ->> 'id';
        EXIT;
      EXCEPTION WHEN connection_exception OR admin_shutdown OR internal_error OR SQLSTATE 'NV001' THEN
        servers := servers[2:];
        IF servers = '{}' THEN
          RAISE 'no Nextval node has issued a value of sequence %: %', target.sequence, SQLERRM
          USING ERRCODE = 'NV001', HINT = 'Run this file again when the cluster has a quorum.';
        END IF;
      END;
    END LOOP;
    -- The application goes on inserting the ids in reserve until this file has ended.
    IF greatest(highest, reserved) >= drawn THEN
      RAISE '% % has the id %, but sequence % is only at %',
        CASE WHEN highest >= drawn THEN 'column' ELSE 'the reserve of column' END, target.shown,
        CASE WHEN highest >= drawn THEN highest ELSE reserved END, target.sequence, drawn
      USING ERRCODE = 'object_not_in_prerequisite_state',
        HINT = 'Check the hosts, or move the sequence of that cluster above the id.';
    END IF;
  END LOOP;
END $$;

-- The reserve -------------------------------------------------------------------------------------
-- An INSERT locks usable_blocks before sequences. This file keeps that order, to avoid a deadlock.
CREATE UNLOGGED TABLE IF NOT EXISTS id_reserve.blocks (
  tickets regclass NOT NULL, first_ticket bigint NOT NULL, last_ticket bigint NOT NULL,
  first_id bigint NOT NULL, increment bigint NOT NULL,
  epoch bigint NOT NULL, -- changes on the cluster when the sequence is altered or moved
  generation bigint NOT NULL, server_start timestamptz NOT NULL, tickets_file text NOT NULL);
CREATE INDEX IF NOT EXISTS blocks_by_ticket ON id_reserve.blocks (tickets, last_ticket);

-- Its log_cnt is positive after a refill's nextval, and 0 after any setval.
CREATE SEQUENCE IF NOT EXISTS id_reserve.generation;

CREATE OR REPLACE VIEW id_reserve.usable_blocks AS
SELECT b.* FROM id_reserve.blocks b
WHERE b.server_start = pg_postmaster_start_time()
  AND b.tickets_file = pg_relation_filepath(b.tickets)
  AND b.generation = (SELECT last_value FROM id_reserve.generation WHERE log_cnt > 0);

-- Each sequence of the cluster that a column here has used. Its name is the comment of its tickets,
-- so that a dump of the schema has it, and logical replication has no table to publish.
CREATE OR REPLACE VIEW id_reserve.sequences AS
SELECT c.oid::regclass AS tickets,
       obj_description(c.oid, 'pg_class')::jsonb ->> 'schema' AS schema_name,
       obj_description(c.oid, 'pg_class')::jsonb ->> 'name' AS sequence_name,
       ARRAY(SELECT format('%s.%I', a.attrelid::regclass, a.attname)
             FROM pg_depend d
             JOIN pg_attrdef f ON d.classid = 'pg_attrdef'::regclass AND d.objid = f.oid
             JOIN pg_attribute a ON a.attrelid = f.adrelid AND a.attnum = f.adnum
             WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid = c.oid
             ORDER BY 1) AS columns
FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
WHERE n.nspname = 'id_reserve' AND c.relkind = 'S' AND starts_with(c.relname, 'tickets_');

-- The recent successful refills, from which the rate of use follows.
CREATE UNLOGGED TABLE IF NOT EXISTS id_reserve.refills (
  tickets regclass NOT NULL, refilled_at timestamptz NOT NULL, next_ticket bigint NOT NULL);

CREATE OR REPLACE FUNCTION id_reserve.next_ticket(tickets regclass) RETURNS bigint
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  ticket bigint;
BEGIN
  EXECUTE format('SELECT last_value + is_called::integer FROM %s', tickets) INTO ticket;
  RETURN ticket;
END $$;

-- The rate counts a minute at least, so that a few early inserts do not pass for a high rate.
CREATE OR REPLACE VIEW id_reserve.status AS
SELECT s.schema_name, s.sequence_name, s.columns, held.ids_left,
       round(used.rate, 2) AS ids_per_second,
       justify_hours(round(held.ids_left / nullif(used.rate, 0)) * interval '1 second') AS lasts,
       used.refilled_at
FROM id_reserve.sequences s,
     id_reserve.next_ticket(s.tickets) AS ticket,
     LATERAL (SELECT coalesce(sum(last_ticket - greatest(first_ticket, ticket) + 1), 0)::bigint
              FROM id_reserve.usable_blocks b
              WHERE b.tickets = s.tickets AND last_ticket >= ticket) AS held (ids_left),
     LATERAL (SELECT greatest(ticket - min(r.next_ticket), 0) / greatest(
                       extract(epoch FROM clock_timestamp() - min(r.refilled_at)), 60)::numeric,
                     max(r.refilled_at)
              FROM id_reserve.refills r
              WHERE r.tickets = s.tickets) AS used (rate, refilled_at)
WHERE s.columns <> '{}';

-- The column default ------------------------------------------------------------------------------
-- Only its value in the session matters, which lastval() returns.
SELECT format('CREATE %s SEQUENCE IF NOT EXISTS id_reserve.last_id MINVALUE %s CYCLE',
              CASE WHEN current_setting('server_version_num')::integer >= 150000 THEN 'UNLOGGED' END,
              -9223372036854775808) \gexec

CREATE OR REPLACE FUNCTION id_reserve.draw_directly(tickets regclass) RETURNS bigint
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  sequence text := (SELECT format('%I.%I', schema_name, sequence_name) FROM id_reserve.sequences s
                    WHERE s.tickets = draw_directly.tickets);
BEGIN
  IF sequence IS NULL THEN
    RAISE undefined_object USING MESSAGE = format('%s does not count tickets for Nextval', tickets);
  END IF;
  -- During an outage, one session waits for the cluster. The others return to their pool at once.
  IF (SELECT NOT pg_try_advisory_xact_lock('pg_class'::regclass::integer, tableoid::integer)
      FROM id_reserve.outage WHERE last_value = 1) THEN
    RAISE SQLSTATE 'NV001' USING MESSAGE = format(
      'the reserve of sequence %s is empty, and the Nextval cluster does not answer'
      ' or refuses the credentials', sequence);
  END IF;
  RETURN id_reserve.ask(format('SELECT nextval(%L)', sequence), 'id bigint', '5 seconds') ->> 'id';
END $$;

-- Runs for every row. It has the caller's privileges, which spares it the cost of a search path;
-- its operators all match those of pg_catalog exactly.
-- A setting keeps the rest of the block until the transaction ends, which halves the time of a bulk
-- load. It maps tickets as the table does, so a rollback to an earlier value is harmless.
CREATE OR REPLACE FUNCTION id_reserve.next_id(tickets regclass) RETURNS bigint
LANGUAGE plpgsql AS $$
DECLARE
  ticket bigint := pg_catalog.nextval(tickets);
  -- {tickets, first ticket, last ticket, first id, increment}
  block bigint[] := nullif(pg_catalog.current_setting('id_reserve.block', true), '');
  id bigint;
  unused bigint;
BEGIN
  IF block[1] = tickets::bigint AND ticket BETWEEN block[2] AND block[3] THEN
    id := block[4] + (ticket - block[2]) * block[5];
  ELSE
    SELECT ARRAY[b.tickets::bigint, ticket, b.last_ticket,
                 b.first_id + (ticket - b.first_ticket) * b.increment, b.increment] INTO block
    FROM id_reserve.usable_blocks b
    WHERE b.tickets::oid = next_id.tickets::oid
      AND b.last_ticket >= ticket AND b.first_ticket <= ticket;
    IF FOUND THEN
      id := block[4];
      block := pg_catalog.set_config('id_reserve.block', block::text, true);
    ELSE
      id := id_reserve.draw_directly(tickets);
    END IF;
  END IF;
  -- nextval points lastval() at this sequence, and setval then gives it the id.
  unused := pg_catalog.nextval('id_reserve.last_id');
  RETURN pg_catalog.setval('id_reserve.last_id', id);
END $$;

-- The refill --------------------------------------------------------------------------------------
-- Returns the cluster's row about a sequence, and refuses one that a reserve cannot serve.
CREATE OR REPLACE FUNCTION id_reserve.check_sequence(schema_name text, sequence_name text)
RETURNS jsonb LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  sequence text := format('%I.%I', schema_name, sequence_name);
  condition text := format(' WHERE "schema" = %L AND name = %L', schema_name, sequence_name);
  facts jsonb := id_reserve.ask(
    'SELECT epoch, increment, coalesce(last_value, start_value), max_value, cache, cycle,'
    ' with_series, per, format FROM nextval.sequences' || condition,
    'epoch bigint, increment bigint, position bigint, max_value bigint, cache bigint,'
    ' cycle boolean, with_series boolean, per text, format text');
  problem text;
BEGIN
  facts := facts || id_reserve.ask(
    'SELECT keys, accounts FROM nextval.sequence_usage' || condition, 'keys bigint, accounts bigint');
  IF facts IS NULL THEN
    RAISE undefined_table USING MESSAGE = format('the cluster has no sequence %s', sequence),
      HINT = 'Import or create the sequence, and grant USAGE on it.';
  END IF;
  problem := CASE
    WHEN (facts -> 'cycle')::boolean THEN 'it has CYCLE, so it repeats its values'
    WHEN (facts -> 'increment')::bigint < 0 THEN 'it descends, and the blocks of a reserve ascend'
    WHEN (facts -> 'cache')::bigint > 1 THEN 'it has CACHE, so its values are not consecutive'
    WHEN (facts -> 'with_series')::boolean OR facts ->> 'per' IS NOT NULL
      THEN 'it counts separately for each series or period'
    WHEN facts ->> 'format' IS NOT NULL THEN 'it has a FORMAT, and a reserve holds plain numbers'
    WHEN facts ->> 'accounts' IS NOT NULL THEN 'it keeps accounts, and a reserve leaves gaps'
    WHEN (facts ->> 'keys')::bigint > 0 THEN 'it has idempotency keys, and a reserve leaves gaps'
  END;
  IF problem IS NOT NULL THEN
    RAISE 'sequence % cannot have a reserve: %', sequence, problem USING
      ERRCODE = 'feature_not_supported', HINT = 'Alter it on the cluster, or use another one.';
  END IF;
  -- Each value is one id. The cluster refuses that if a Hibernate application could repeat the ids,
  -- and later refuses such an application. The claim is repeated, because a COMMENT erases it.
  PERFORM id_reserve.ask(format('ALTER SEQUENCE %s ADD OPTIMIZER ''none''', sequence), 'tag text');
  RETURN facts;
END $$;

-- Removes the blocks that are unusable, outdated or used up.
CREATE OR REPLACE PROCEDURE id_reserve.remove_old_blocks(tickets regclass, facts jsonb)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
  IF (SELECT log_cnt = 0 FROM id_reserve.generation) THEN
    -- No block of this server has the new generation, not even one that an old snapshot sees.
    PERFORM setval('id_reserve.generation',
                   greatest(max(generation), pg_current_xact_id()::text::bigint))
    FROM id_reserve.blocks;
    PERFORM nextval('id_reserve.generation');
  END IF;
  DELETE FROM id_reserve.blocks b
  WHERE b.tickets = remove_old_blocks.tickets
    AND (NOT EXISTS (SELECT FROM id_reserve.usable_blocks u
                     WHERE (u.tickets, u.last_ticket, u.generation, u.server_start, u.tickets_file)
                         = (b.tickets, b.last_ticket, b.generation, b.server_start, b.tickets_file))
         OR b.epoch <> (facts -> 'epoch')::bigint
         -- The sequence was replaced, and will issue these ids again.
         OR b.first_id + (b.last_ticket - b.first_ticket) * b.increment > (facts -> 'position')::bigint
         -- A block that ended since the last refill stays, for an INSERT that holds its ticket.
         OR b.last_ticket < (SELECT r.next_ticket FROM id_reserve.refills r
                             WHERE r.tickets = b.tickets ORDER BY r.refilled_at DESC LIMIT 1));
END $$;

-- Draws one block, and gives it the first tickets that are neither taken nor in another block.
CREATE OR REPLACE PROCEDURE id_reserve.add_block(source id_reserve.sequences, facts jsonb, size bigint)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  sequence text := format('%I.%I', source.schema_name, source.sequence_name);
  increment bigint := facts -> 'increment';
  generation bigint := (SELECT last_value FROM id_reserve.generation);
  drawn jsonb := id_reserve.ask(
    format('SELECT min(id), max(id) FROM (SELECT nextval(%L) AS id FROM generate_series(1, %s)) AS ids',
           sequence, size), 'first bigint, last bigint');
  ticket bigint;
BEGIN
  IF (drawn -> 'last')::numeric - (drawn -> 'first')::numeric <> (size - 1) * increment THEN
    RAISE 'sequence % was altered during the refill', sequence USING
      ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Repeat the refill.';
  END IF;
  SELECT greatest(max(last_ticket) + 1, id_reserve.next_ticket(source.tickets)) INTO ticket
  FROM id_reserve.blocks WHERE tickets = source.tickets;
  INSERT INTO id_reserve.blocks
  VALUES (source.tickets, ticket, ticket + size - 1, (drawn -> 'first')::bigint, increment,
          (facts -> 'epoch')::bigint, generation, pg_postmaster_start_time(),
          pg_relation_filepath(source.tickets));
END $$;

-- Fills the reserve of one sequence by its rate of use, and to at least the given number of ids.
CREATE OR REPLACE PROCEDURE id_reserve.fill(
  source id_reserve.sequences, at_least bigint DEFAULT 0,
  reserve_time interval DEFAULT '15 minutes', reserve_max bigint DEFAULT 100000)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '45s' AS $$
DECLARE
  block_min CONSTANT bigint := 1000;
  block_max CONSTANT bigint := 100000;
  facts jsonb;
  values_left numeric; rate numeric; wanted numeric;
  ids_max bigint; held bigint; missing bigint;
BEGIN
  -- Refills take turns, so that they do not both draw what is missing.
  PERFORM pg_advisory_xact_lock('pg_class'::regclass::integer, 'id_reserve.blocks'::regclass::integer);
  facts := id_reserve.check_sequence(source.schema_name, source.sequence_name);
  CALL id_reserve.remove_old_blocks(source.tickets, facts);

  -- The driver's limit, which the margin of a restore relies on: a distance of reserve_max, less in
  -- proportion once under a billion of the range is left, and a hundredth of that range at most.
  values_left := div((facts -> 'max_value')::numeric - (facts -> 'position')::numeric,
                     (facts -> 'increment')::numeric);
  ids_max := trunc(least(reserve_max / (facts -> 'increment')::numeric,
                         values_left * reserve_max / 1e9, values_left / 100));
  IF at_least > values_left / 100 THEN
    RAISE program_limit_exceeded USING MESSAGE = format(
      '%s ids are more than a hundredth of the %s that sequence %I.%I has left; ask for fewer',
      at_least, values_left, source.schema_name, source.sequence_name);
  END IF;

  SELECT coalesce(max(ids_left), 0), max(ids_per_second) INTO held, rate FROM id_reserve.status s
  WHERE s.schema_name = source.schema_name AND s.sequence_name = source.sequence_name;
  wanted := greatest(rate * extract(epoch FROM reserve_time), block_min);
  IF held < wanted THEN
    wanted := greatest(wanted, held + block_min); -- few large blocks, not many small ones
  END IF;
  missing := greatest(least(wanted, ids_max), at_least) - held;
  WHILE missing > 0 LOOP
    CALL id_reserve.add_block(source, facts, least(missing, block_max));
    missing := missing - block_max;
  END LOOP;

  INSERT INTO id_reserve.refills
  VALUES (source.tickets, clock_timestamp(), id_reserve.next_ticket(source.tickets));
  -- One refill from before the period stays, as the start of the measurement.
  DELETE FROM id_reserve.refills
  WHERE tickets = source.tickets
    AND (next_ticket > id_reserve.next_ticket(source.tickets)
         OR refilled_at < (SELECT max(refilled_at) FROM id_reserve.refills
                           WHERE tickets = source.tickets
                             AND refilled_at < clock_timestamp() - reserve_time));
END $$;

-- The scheduled statement. It commits after each sequence, so call it outside a transaction block.
CREATE OR REPLACE PROCEDURE id_reserve.refill(
  reserve_time interval DEFAULT '15 minutes', reserve_max bigint DEFAULT 100000)
LANGUAGE plpgsql AS $$
DECLARE
  source id_reserve.sequences;
  failures text[];
BEGIN
  -- A procedure that commits cannot have a SET clause.
  SET LOCAL search_path = pg_catalog, pg_temp;
  IF (reserve_time > '0' AND reserve_max > 0) IS NOT TRUE THEN
    RAISE invalid_parameter_value USING MESSAGE = 'reserve_time and reserve_max must be positive';
  END IF;
  FOREACH source IN ARRAY ARRAY(SELECT s FROM id_reserve.sequences s WHERE s.columns <> '{}') LOOP
    COMMIT;
    -- A serializable refill could make the application's transactions fail.
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    SET LOCAL search_path = pg_catalog, pg_temp;
    BEGIN
      CALL id_reserve.fill(source, 0, reserve_time, reserve_max);
    EXCEPTION
      WHEN SQLSTATE 'NV001' OR SQLSTATE '28P01' OR lock_not_available THEN RAISE;
      WHEN OTHERS THEN failures := failures || (source.sequence_name || ': ' || SQLERRM);
    END;
  END LOOP;
  COMMIT;
  SET LOCAL search_path = pg_catalog, pg_temp;
  IF failures IS NOT NULL THEN
    RAISE object_not_in_prerequisite_state USING
      MESSAGE = 'some reserves were not refilled: ' || array_to_string(failures, '; ');
  END IF;
END $$;

-- Before a bulk load: fills the reserve of one sequence to at least this many ids.
CREATE OR REPLACE PROCEDURE id_reserve.prefetch(
  sequence_name text, ids bigint, schema_name text DEFAULT 'public')
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  source id_reserve.sequences := (SELECT s FROM id_reserve.sequences s WHERE s.columns <> '{}'
    AND s.schema_name = prefetch.schema_name AND s.sequence_name = prefetch.sequence_name);
BEGIN
  IF source IS NULL THEN
    RAISE undefined_object USING MESSAGE = format(
      'no column takes its ids from sequence %I.%I; see id_reserve.status', schema_name, sequence_name);
  END IF;
  CALL id_reserve.fill(source, ids);
END $$;

-- The set-up of a column --------------------------------------------------------------------------
-- Refuses a column whose ids the cluster could repeat, or whose default would lose its meaning.
CREATE OR REPLACE PROCEDURE id_reserve.check_column(table_name regclass, column_name text, sequence text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  shown text := format('%s.%I', table_name, column_name);
  target record;
  own record;
  highest numeric;
  drawn bigint;
BEGIN
  SELECT a.attnum, format_type(a.atttypid, a.atttypmod) AS type, t.typcategory,
         f.oid AS default_id, pg_get_expr(f.adbin, f.adrelid) AS expression INTO target
  FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
  LEFT JOIN pg_attrdef f ON f.adrelid = a.attrelid AND f.adnum = a.attnum
  WHERE a.attrelid = table_name AND a.attname = column_name AND a.attnum > 0 AND NOT a.attisdropped;
  IF NOT FOUND THEN
    RAISE undefined_column USING MESSAGE = format('column %s does not exist', shown);
  ELSIF target.typcategory <> 'N' THEN
    RAISE 'column % has the type %, but ids are numbers', shown, target.type
    USING ERRCODE = 'datatype_mismatch';
  ELSIF target.expression !~ '^(nextval|public\.global_nextval|id_reserve\.next_id)'
                             '\(''([^'']|'''')*''::(regclass|text)\)$' THEN
    RAISE 'the default of column % is not a plain draw: %', shown, target.expression USING
      ERRCODE = 'feature_not_supported', HINT = 'If plain ids can replace it, drop the default first.';
  END IF;

  -- The draw comes second, so it lies above every id that the cluster has given to these rows.
  highest := id_reserve.read_unlocked(format('SELECT max(%I) FROM %s', column_name, table_name));
  drawn := id_reserve.ask(format('SELECT nextval(%L)', sequence), 'id bigint') ->> 'id';
  EXECUTE format('SELECT $1::%s', target.type) USING drawn;
  IF highest >= drawn THEN
    RAISE 'column % has the id %, but sequence % is only at %', shown, highest, sequence, drawn
    USING ERRCODE = 'object_not_in_prerequisite_state',
      HINT = 'Import all databases with --caps: see docs/develop/column-default.md.';
  END IF;

  -- The sequence of the default or of the identity, and one with the name of the cluster's.
  SELECT s.seqrelid::regclass AS name, s.seqmax INTO own FROM pg_sequence s
  WHERE s.seqmax >= drawn AND s.seqrelid NOT IN (SELECT tickets FROM id_reserve.sequences)
    AND (s.seqrelid = to_regclass(sequence) OR EXISTS (
      SELECT FROM pg_depend d
      WHERE (d.classid, d.objid, d.refclassid, d.refobjid)
            = ('pg_attrdef'::regclass, target.default_id, 'pg_class'::regclass, s.seqrelid)
         OR (d.classid, d.objid, d.refclassid, d.refobjid, d.refobjsubid, d.deptype)
            = ('pg_class'::regclass, s.seqrelid, 'pg_class'::regclass, table_name, target.attnum, 'i')));
  IF FOUND THEN
    RAISE 'sequence % is not capped: its MAXVALUE is %, and the cluster is at %',
      own.name, own.seqmax, drawn USING ERRCODE = 'object_not_in_prerequisite_state',
      DETAIL = 'A database that still uses its own sequence could repeat the ids of the cluster.',
      HINT = 'Cap the sequence in every database: see docs/develop/column-default.md.';
  END IF;
END $$;

-- Leaves an object to its owner alone. ALTER DEFAULT PRIVILEGES may have granted it to any role.
CREATE OR REPLACE FUNCTION id_reserve.revoke_all(object text, acl aclitem[], owner oid) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
  EXECUTE format('REVOKE ALL ON %s FROM PUBLIC%s CASCADE', object,
                 (SELECT string_agg(DISTINCT ', ' || grantee::regrole::text, '')
                  FROM aclexplode(acl) WHERE grantee NOT IN (0, owner)));
END $$;

-- Makes a column take its ids from a sequence of the cluster. The names are plain text, not SQL.
CREATE OR REPLACE PROCEDURE id_reserve.take_over(
  table_name regclass, column_name text, sequence_name text, schema_name text DEFAULT 'public')
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '1s'
SET client_min_messages = warning AS $$
DECLARE
  sequence text := format('%I.%I', schema_name, sequence_name);
  -- The name is the same in every database, and fits however long that of the sequence is.
  counter text := 'id_reserve.tickets_' || left(encode(sha256(convert_to(
                    jsonb_build_array(schema_name, sequence_name)::text, 'UTF8')), 'hex'), 16);
  source id_reserve.sequences;
BEGIN
  PERFORM id_reserve.check_sequence(schema_name, sequence_name);
  CALL id_reserve.check_column(table_name, column_name, sequence);

  -- The high MINVALUE stops a script that sets the sequence of each default to the highest id.
  EXECUTE format('CREATE SEQUENCE IF NOT EXISTS %s MINVALUE 5000000000000000000', counter);
  EXECUTE format('COMMENT ON SEQUENCE %s IS %L', counter,
                 jsonb_build_object('schema', schema_name, 'name', sequence_name));
  PERFORM id_reserve.revoke_all('SEQUENCE ' || counter, relacl, relowner)
  FROM pg_class WHERE oid = counter::regclass;
  EXECUTE format('GRANT USAGE, SELECT ON SEQUENCE %s TO PUBLIC', counter);
  SELECT * INTO STRICT source FROM id_reserve.sequences WHERE tickets = counter::regclass;
  CALL id_reserve.fill(source);

  -- The table's lock comes last, so that its other statements never wait for the cluster.
  EXECUTE format('ALTER TABLE %1$s ALTER %2$I DROP IDENTITY IF EXISTS', table_name, column_name);
  EXECUTE format('ALTER TABLE %1$s ALTER %2$I SET DEFAULT id_reserve.next_id(%3$L)',
                 table_name, column_name, counter);
END $$;

-- Privileges --------------------------------------------------------------------------------------
-- Every role may take ids, and read what pg_dump reads. Only a superuser may refill or set up.
DO $$ BEGIN
  PERFORM id_reserve.revoke_all('SCHEMA id_reserve', nspacl, nspowner)
  FROM pg_namespace WHERE nspname = 'id_reserve';
  PERFORM id_reserve.revoke_all('TABLE ' || oid::regclass::text, relacl, relowner)
  FROM pg_class WHERE relnamespace = 'id_reserve'::regnamespace AND relkind IN ('r', 'v', 'S');
  PERFORM id_reserve.revoke_all('ROUTINE ' || oid::regprocedure::text, proacl, proowner)
  FROM pg_proc WHERE pronamespace = 'id_reserve'::regnamespace;
END $$;
\if :dblink_is_new
  -- This function lets its caller log in as any role that needs no password.
  DO $$ BEGIN
    PERFORM id_reserve.revoke_all('ROUTINE ' || p.oid::regprocedure::text, proacl, proowner)
    FROM pg_proc p JOIN pg_extension ON extnamespace = pronamespace
    WHERE extname = 'dblink' AND proname = 'dblink_connect_u';
  END $$;
\endif
GRANT USAGE ON SCHEMA id_reserve TO PUBLIC;
GRANT SELECT ON ALL TABLES IN SCHEMA id_reserve TO PUBLIC;
GRANT SELECT ON ALL SEQUENCES IN SCHEMA id_reserve TO PUBLIC;
SELECT format('GRANT USAGE ON SEQUENCE %s TO PUBLIC', tickets) FROM id_reserve.sequences \gexec
GRANT UPDATE ON SEQUENCE id_reserve.last_id TO PUBLIC;
GRANT EXECUTE ON FUNCTION id_reserve.next_id, id_reserve.draw_directly, id_reserve.next_ticket TO PUBLIC;
COMMIT;

-- The new hosts may belong to another cluster, so a second run replaces every reserve.
DO $$ BEGIN PERFORM setval('id_reserve.generation', last_value) FROM id_reserve.generation; END $$;
CALL id_reserve.refill();
