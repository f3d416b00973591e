#!/usr/bin/env bash
# Plants each bug of the directory planted-bugs in a copy of the sources and expects its test to fail.
#
#   backend/src/test/planted-bugs.sh              all bugs
#   backend/src/test/planted-bugs.sh NAME...      some, by file name without .patch
#   backend/src/test/planted-bugs.sh --control    no bug: the same tests must pass
#
# A patch has a line "Test: Class#method" that names the test. Maven builds the copy once; for each
# bug only the patched files are compiled. JOBS bugs (default 2) are tested at a time.
#
# Prints a Markdown table, and progress on standard error. The table and each test's output are kept
# in backend/target/planted-bugs. Exit code 0 if everything came out as expected, else 1.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
bugs=$root/backend/src/test/planted-bugs
logs=$root/backend/target/planted-bugs
work=$(mktemp -d "${TMPDIR:-/tmp}/nextval-planted-XXXXXX")
copy=$work/nextval
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
trap 'rm -rf "$work"' EXIT

# Everything but what git ignores, so that half a build is not copied.
copy_sources() {
    mkdir "$copy"
    git -C "$root" ls-files --cached --others --exclude-standard -z |
        (cd "$root" && { xargs -0 ls -d 2>/dev/null || true; } | tr '\n' '\0') |
        tar -C "$root" --null -T - -cf - | tar -C "$copy" -xf -
}

build() {
    (cd "$copy" && mvn -B -ntp -pl backend -am -DskipTests -Dmaven.test.skip=false \
        -Denforcer.skip -Dmaven.source.skip \
        package dependency:build-classpath -Dmdep.outputFile=target/test.classpath) \
        >"$logs/build.log" 2>&1 </dev/null || { tail -n 40 "$logs/build.log" >&2; exit 1; }
    distribution=$(echo "$copy"/backend/target/nextval-[0-9]*/)
    # A class archive for each bug's jars would take longer than it saves.
    sed -i.old '1a\
[ "${1:-}" != prepare ] || exit 0
' "$distribution/bin/nextval"
    compile "$work/runner" "$(classpath backend)" "$copy/backend/src/test/RunOneTest.java"
    launcher=$(classpath backend | tr ':' '\n' | grep junit-platform-launcher)
}

# classpath MODULE: that of its tests
classpath() {
    echo "$copy/$1/target/test-classes:$copy/$1/target/classes:$(cat "$copy/$1/target/test.classpath")"
}

# compile DIRECTORY CLASSPATH FILE...
compile() {
    "${bin}javac" -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -parameters -g -proc:none -nowarn \
        -d "$1" -cp "$2" "${@:3}"
}

# plant PATCH DIRECTORY: fills DIRECTORY/classes, and updates the jars in DIRECTORY/distribution.
plant() {
    local modules module
    modules=$(sed -n 's|^+++ b/\(.*\)/src/main/java/.*|\1|p' "$1" | sort -u)
    [ -n "$modules" ] || { echo "the patch changes no Java source"; return 1; }
    for module in $modules; do
        mkdir -p "$2/$module/src/main" && cp -R "$copy/$module/src/main/java" "$2/$module/src/main" ||
            return 1
    done
    (cd "$2" && git init -q && git apply "$1") || return 1
    for module in $modules; do
        rebuild "$1" "$2" "$module" || return 1
    done
}

# rebuild PATCH DIRECTORY MODULE: compiles the patched files of one module into its jar.
rebuild() {
    local jar sources
    case $3 in
        backend/state-machine | backend/server | backend/cli) jar=nextval-${3#backend/} ;;
        jdbc-driver) jar=nextval-jdbc ;;
        *) echo "a patch may change only jdbc-driver and backend/{state-machine,server,cli}"; return 1 ;;
    esac
    if grep -E '^-.*static final' "$1" | grep -q -v private; then # other classes inline constants
        sources=$(cd "$2" && find "$3" -name '*.java')
    else
        sources=$(sed -n "s|^+++ b/\($3/src/\)|\1|p" "$1")
    fi
    # shellcheck disable=SC2086
    (cd "$2" && compile "$3/classes" "$(classpath "$3")" $sources) &&
        "${bin}jar" uf "$2/distribution/lib/$jar"-[0-9]*.jar -C "$2/$3/classes" . &&
        cp -R "$2/$3/classes/." "$2/classes"
}

# run_test CLASS METHOD DIRECTORY: writes DIRECTORY/outcome.
run_test() {
    local source module class
    source=$(cd "$copy" && grep -rl --include="$1.java" "void $2(" \
        {backend{,/state-machine,/server,/cli},jdbc-driver}/src/test/java)
    module=${source%%/src/*}
    class=${source#*/src/test/java/}
    class=${class%.java}
    (cd "$copy/$module" && "${bin}java" -ea -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        -Djava.io.tmpdir="$3/tmp" -Djazzer.hooks=false -Dnextval.distribution="$3/distribution" \
        -Djunit.jupiter.extensions.autodetection.enabled=true \
        -Djunit.jupiter.extensions.autodetection.include='io.nextval.*' \
        -cp "$3/classes:$(classpath "$module"):$launcher:$work/runner" \
        RunOneTest "${class//\//.}" "$2" "$3/outcome")
}

# check NAME: writes the bug's row of the table.
check() {
    local patch=$bugs/$1.patch directory=$work/$1 test outcome="did not run" message= result
    local begin=$SECONDS
    test=$(sed -n 's/^Test: //p; /^diff /q' "$patch")
    mkdir -p "$directory/classes" "$directory/tmp"
    cp -R "$distribution" "$directory/distribution"
    if [ $control = no ] && ! plant "$patch" "$directory" >"$logs/$1.log" 2>&1; then
        message="the patch does not apply or compile: $(head -n 1 "$logs/$1.log")"
    else
        run_test "${test%#*}" "${test#*#}" "$directory" >"$logs/$1.log" 2>&1 </dev/null || true
        [ ! -s "$directory/outcome" ] || { read -r outcome; read -r message; } <"$directory/outcome"
    fi
    case $control-$outcome in
        no-failed) result=caught ;;
        yes-passed) result="passes without the bug" ;;
        no-passed) result="**MISSED**" ;;
        yes-failed) result="**FAILS WITHOUT THE BUG**" ;;
        *-"timed out") result="**TIMED OUT**" ;;
        *) result="**DID NOT RUN**" ;;
    esac
    message=$(tr '`' "'" <<<"$message" | sed 's/|/\\|/g')
    echo "| $1 | \`$test\` | $result | ${message:+\`$message\` }|" >"$work/$1.row"
    echo "$1: $result ($((SECONDS - begin)) s)" >&2
    rm -rf "$directory"
}

control=no
names=()
for argument in "$@"; do
    if [ "$argument" = --control ]; then
        control=yes
    elif [ -f "$bugs/$argument.patch" ]; then
        names+=("$argument")
    else
        echo "there is no $bugs/$argument.patch" >&2
        exit 1
    fi
done
if [ ${#names[@]} -eq 0 ]; then
    for patch in "$bugs"/*.patch; do names+=("$(basename "$patch" .patch)"); done
fi

mkdir -p "$logs"
copy_sources
build
echo "built in $SECONDS s" >&2
for name in "${names[@]}"; do
    while [ "$(jobs -rp | wc -l)" -ge "${JOBS:-2}" ]; do sleep 0.2; done
    check "$name" &
done
wait

{
    echo "| bug | test | result | failure message |"
    echo "|---|---|---|---|"
    for name in "${names[@]}"; do
        cat "$work/$name.row" 2>/dev/null || echo "| $name | | **DID NOT RUN** | |"
    done
} | tee "$logs/table.md"
! grep -q '| \*\*' "$logs/table.md"
