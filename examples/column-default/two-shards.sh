#!/bin/sh
# two-shards.sh HOSTS PORTS SHARD1 SHARD2
#
# Gives a table in two PostgreSQL databases its ids from one sequence of Nextval. HOSTS and PORTS are
# those of the nodes' PostgreSQL ports, separated by commas; a shard is a connection URI for psql.
# NEXTVAL_USER and NEXTVAL_PASSWORD name a Nextval user, if the cluster asks for one.
set -eu
[ $# = 4 ] || { echo "Usage: two-shards.sh HOSTS PORTS SHARD1 SHARD2" >&2; exit 2; }
hosts=$1 ports=$2 user=${NEXTVAL_USER:-nextval} password=${NEXTVAL_PASSWORD:-}
shift 2
sql() { psql -XAtq -v ON_ERROR_STOP=1 "$@"; }

PGPASSWORD=$password sql -h "$hosts" -p "$ports" -U "$user" -c "CREATE SEQUENCE order_ids" nextval
for shard in "$@"; do
    sql -v hosts="$hosts" -v ports="$ports" -v user="$user" -v password="$password" \
        -f "$(dirname "$0")/global_nextval.sql" "$shard"
    sql -c "CREATE TABLE orders (id bigint PRIMARY KEY DEFAULT global_nextval('order_ids'), item text)" "$shard"
done

for item in tea milk; do
    number=1
    for shard in "$@"; do
        id=$(sql -c "INSERT INTO orders (item) VALUES ('$item') RETURNING id" "$shard")
        echo "Shard $number: $item has the id $id"
        number=$((number + 1))
    done
done
