# Django's checks through PgBouncer in transaction mode, which listens on FREE_PORT.
PATH=$PATH:/usr/sbin
pgbouncer --version >/dev/null || exit 127 # "command not found"

config=$(mktemp -d)
chmod 755 "$config"
echo "\"$PGUSER\" \"$PGPASSWORD\"" >"$config/users"
cat >"$config/pgbouncer.ini" <<END
[databases]
nextval = host=$PGHOST port=$PGPORT
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = $FREE_PORT
unix_socket_dir =
auth_type = scram-sha-256
auth_file = $config/users
pool_mode = transaction
END
chmod 644 "$config"/*
user=()
[ "$(id -u)" != 0 ] || user=(-u nobody) # it refuses to run as root
: >pgbouncer.log # the loop below may read it before the background job has opened it
pgbouncer "${user[@]}" "$config/pgbouncer.ini" >pgbouncer.log 2>&1 &
bouncer=$!
trap 'kill "$bouncer"; wait; rm -rf "$config"' EXIT
export PGPORT=$FREE_PORT
until grep -q 'process up' pgbouncer.log; do
    kill -0 "$bouncer" || { cat pgbouncer.log; exit 1; }
    sleep 0.1
done

/usr/bin/python3 "$(dirname "$0")/django-client.py"
# PgBouncer sends SET client_encoding for such a client.
number=$(PGCLIENTENCODING=LATIN1 "$PSQL" -XAtqc "SELECT nextval('orders')" 2>&1)
if [[ $number == [1-9]* ]]; then echo "LATIN1: ok"; else echo "LATIN1: $number"; fi
