-- Run in each PostgreSQL shard, as a superuser, with these psql variables:
--   hosts, ports     of all Nextval nodes, separated by commas
--   user, password   of a Nextval user who has USAGE on the sequences
CREATE EXTENSION IF NOT EXISTS dblink;
CREATE SERVER nextval FOREIGN DATA WRAPPER dblink_fdw
  OPTIONS (host :'hosts', port :'ports', dbname 'nextval', connect_timeout '3');
CREATE USER MAPPING FOR CURRENT_USER SERVER nextval OPTIONS (user :'user', password :'password');

CREATE FUNCTION global_nextval(sequence_name text) RETURNS bigint
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  draw text := format('SELECT nextval(%L)', sequence_name);
  deadline timestamptz;
  id bigint;
BEGIN
  -- dblink never reconnects by itself. A node that is dying may still accept a connection, so
  -- one more attempt is not enough.
  FOR attempt IN 1..5 LOOP
    BEGIN
      IF NOT coalesce('nextval' = ANY (dblink_get_connections()), false) THEN
        PERFORM dblink_connect('nextval', 'nextval');
      END IF;
      -- dblink() would wait for a frozen node for ever, whatever statement_timeout says.
      IF dblink_send_query('nextval', draw) = 0 THEN
        RAISE connection_failure USING MESSAGE = 'the connection to Nextval is lost';
      END IF;
      deadline := clock_timestamp() + interval '10 seconds';
      WHILE dblink_is_busy('nextval') = 1 LOOP
        IF clock_timestamp() > deadline THEN
          RAISE connection_failure USING MESSAGE = 'Nextval has not answered in 10 seconds';
        END IF;
        PERFORM pg_sleep(0.001);
      END LOOP;
      SELECT n INTO STRICT id FROM dblink_get_result('nextval') AS drawn (n bigint);
      PERFORM FROM dblink_get_result('nextval') AS no_more (n bigint);
      RETURN id;
    -- dblink reports some lost connections as internal errors.
    EXCEPTION WHEN connection_exception OR admin_shutdown OR internal_error THEN
      IF 'nextval' = ANY (dblink_get_connections()) THEN
        PERFORM dblink_disconnect('nextval');
      END IF;
      IF attempt = 5 THEN
        RAISE;
      END IF;
      PERFORM pg_sleep(0.1 * attempt);
    END;
  END LOOP;
END $$;
