# psql. Each check is a line: its name, and ok or what went wrong.
export PGMAXPROTOCOLVERSION=latest
"$PSQL" --version >/dev/null || exit 127 # "command not found"

ask() { "$PSQL" -XAtq "$@" 2>&1; }

# check NAME PATTERN TEXT
check() {
    # shellcheck disable=SC2053 # it is a pattern
    if [[ $3 == $2 ]]; then echo "$1: ok"; else echo "$1: ${3//$'\n'/ }"; fi
}

ten=$(printf "SELECT nextval('orders');%.0s" {1..10})
numbers=$(ask <<<"$ten")
check numbers "$(sort -nu <<<"$numbers")" "$numbers"
numbers=$(ask <<<"BEGIN; $ten COMMIT;")
check transaction "$(sort -nu <<<"$numbers")" "$numbers"
check "bound name" "[1-9]*" "$(ask <<<'SELECT nextval($1) \bind orders \g')"
check "error, then reuse" '*relation "nowhere" does not exist*'$'\n'"[1-9]*" \
    "$(ask <<<"SELECT nextval('nowhere'); SELECT nextval('orders');")"
check "syntax error" "[1-9]*"$'\n''*syntax error at or near "SELEC"*'$'\n'"[1-9]*" \
    "$(ask <<<"SELECT nextval('orders'); SELEC 1; SELECT nextval('orders');")"
check prepare "[1-9]*" "$(ask <<<"PREPARE draw AS SELECT nextval('orders'); EXECUTE draw;")"
check do "*DO with a procedural block*HINT*CREATE SEQUENCE IF NOT EXISTS*" "$(ask <<<'DO $$ BEGIN END $$;')"
check pg_dump "*use nextval dump*" "$("$(dirname "$PSQL")/pg_dump" 2>&1)"
check cancel "*canceling statement due to user request*" \
    "$(timeout -s INT 1 "$PSQL" -c "SELECT nextval('orders') FROM generate_series(1, 1000000000)" 2>&1)"

# What people type to look around.
for command in '\l' '\ds' '\ds+' '\d orders' '\d+ orders' '\dn' '\dn+' '\du' '\du+' '\dp' '\df' '\dT' '\dt' '\conninfo'; do
    answer=$(ask <<<"$command")
    if [[ $answer == *ERROR* ]]; then echo "$command: ${answer//$'\n'/ }"; else echo "$command: ok"; fi
done
"$PSQL" -XAtq -c "CREATE USER anna" -c "GRANT USAGE ON SEQUENCE orders TO anna"
check privileges "*anna=U/*" "$(ask <<<'\dp orders')"
