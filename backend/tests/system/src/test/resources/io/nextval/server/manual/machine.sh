#!/bin/sh
# The tools that need root or systemd, on one machine of DocumentedOperationsFaultIT: its files are
# under $ROOT. The service runs as its unit file says, but without its limits and not restarted.
set -eu

unit=$ROOT/etc/systemd/system/nextval.service

# value KEY: from the unit file, with the paths of this machine
value() {
    sed -n "s/^$1=-\{0,1\}//p" "$unit" | sed -E "s,(^| )/,\1$ROOT/,g"
}

start() {
    folder=$(value WorkingDirectory)
    environment=$(value EnvironmentFile)
    mkdir -p "$folder"
    cd "$folder"
    if [ -f "$environment" ]; then
        while read -r line; do export "$line"; done <"$environment"
    fi
    rm -f "$ROOT/exit" "$ROOT/pid"
    # The words of the command are split on purpose.
    # shellcheck disable=SC2016,SC2046
    {
        sh -c 'echo $$ >"$ROOT/pid"; exec "$@"' sh $(value ExecStart) --exit-with-parent "$TEST" ||
            code=$?
        echo "${code:-0}" >"$ROOT/exit"
    } </dev/null >>"$ROOT/journal" 2>&1 &
    while [ ! -s "$ROOT/pid" ]; do sleep 0.1; done
}

stop() {
    if [ -f "$ROOT/pid" ]; then
        kill "$(cat "$ROOT/pid")" 2>/dev/null || true
        while [ ! -f "$ROOT/exit" ]; do sleep 0.1; done
    fi
}

case ${0##*/} in
    systemctl)
        case $1 in
            enable) start ;;
            restart) stop && start ;;
            *) echo "systemctl $1 is not there" >&2 && exit 1 ;;
        esac
        ;;
    journalctl) cat "$ROOT/journal" ;;
    useradd | chown) ;;
esac
