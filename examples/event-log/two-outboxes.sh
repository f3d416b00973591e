#!/bin/sh
# two-outboxes.sh URL NODES FOLDER
#
# Creates the databases orders and payments, gives their outbox tables one order, and reads it.
# URL is the cluster's JDBC URL, and NODES the libpq URL of its PostgreSQL ports. FOLDER gets the
# table files. PGHOST, PGPORT, PGUSER and PGPASSWORD name the PostgreSQL server.
set -eu
[ $# = 3 ] || { echo "Usage: two-outboxes.sh URL NODES FOLDER" >&2; exit 2; }
url=$1 nodes=$2 folder=$3 here=$(dirname "$0")
export PGHOST="${PGHOST:-localhost}" PGPORT="${PGPORT:-5432}" PGUSER="${PGUSER:-postgres}"
[ -z "${PGPASSWORD:-}" ] || export NEXTVAL_FROM_PASSWORD="$PGPASSWORD"
sql() { psql -XAtq -v ON_ERROR_STOP=1 "$@"; }

mkdir -p "$folder"
for database in orders payments; do
    sql -c "CREATE DATABASE $database" postgres
    sql -f "$here/outbox.sql" $database
    cat >"$folder/$database.table" <<END
database = jdbc:postgresql://$PGHOST:$PGPORT/$database
database-user = $PGUSER
sequence = events
table = outbox
key-column = nextval_key
number-column = number
event-log = true
END
done
set -- --table-file "$folder/orders.table" --table-file "$folder/payments.table"
nextval attach "$url" "$@" --apply >&2

# In production, one `nextval number` runs all the time, without --once.
event="INSERT INTO outbox (payload) VALUES"
sql -c "$event ('{\"placed\": 17}')" orders
sql -c "BEGIN" -c "$event ('{\"placed\": 18}')" -c "ROLLBACK" orders
nextval number "$url" "$@" --once >&2
sql -c "$event ('{\"paid\": 17}')" payments
nextval number "$url" "$@" --once >&2
sql -c "$event ('{\"shipped\": 17}')" orders
nextval number "$url" "$@" --once >&2

"${PYTHON:-python3}" "$here/reader.py" --once "$nodes" dbname=orders dbname=payments
