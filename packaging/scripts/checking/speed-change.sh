#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Says whether a change makes the nodes slower; see --help.
set -u -o pipefail

# shellcheck source=tests/bench/bench.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../../tests/bench/bench.sh"
# shellcheck source=packaging/scripts/checking/base.sh
. "$DSMSG_ROOT/packaging/scripts/checking/base.sh"

rounds_min=8
rounds_min_seconds=75 # for the first rounds, and to start and stop the nodes
all_seconds=210 # after that no round begins, but for the first ones
# A single message waits for everything once, so that its time shows most; but there are few of them in a second.
loads=("1 connection:--duration 2 --connections 1" "256 connections:--duration 0.7 --connections 256"
    "batches of 100:--duration 0.7 --connections 8 --transport batch --batch 100")

usage() {
    cat <<END
usage: packaging/scripts/checking/speed-change.sh [--seconds N] [BASE]

Compares the speed of dsmsg-node with that of the commit BASE. Three nodes of each get the
same load at the same moment, again and again for three minutes, so that whatever else the machine does slows both. It prints
for each load the medians before and now, their ratio, and the range in which the ratio lies as far as the rounds can tell.
"slower" or "faster" stands where 1 is outside that range. Both share the machine: alone, each does about twice as much.
Takes 4 minutes on two cores, and up to 7 when all of BASE must be built. Needs a configured build/release.
$options_help
Exit codes: 0 always, also where nothing could be compared, which one line explains; 2 wrong usage.
END
}

choose_base "$@"
build_deadline=$((limit_seconds - rounds_min_seconds))
earlier=$DSMSG_ROOT/build/before # always the same place, or ccache would never know a file again
data=$earlier/build/nodes
ports=()

clean_up() {
    local port
    for port in "${ports[@]}"; do
        use_ports "$port" "$data"
        stop_nodes "${!node_names[@]}"
    done
    [ ! -e "$earlier" ] || git worktree remove --force "$earlier"
    exit 0
}

# build_estimate: the seconds that the changed objects of dsmsg-node took in build/release. Those of the base take about as long.
build_estimate() {
    changed_objects | grep -Fxf <(ninja -C build/release -t inputs dsmsg-node) |
        awk -v jobs="$(build_jobs)" 'FILENAME == "-" { changed[$0]; next }
             $4 in changed { ms[$4] = $2 - $1 }
             END { for (object in ms) sum += ms[object]; print int(sum / 1000 / jobs) }' - build/release/.ninja_log
}

# build_earlier: dsmsg-node of the base. The load comes from this commit's dsmsg on both sides.
build_earlier() {
    local options=(-DDSMSG_MONITOR=OFF -DBUILD_TESTING=OFF) status=0
    rm -rf "$earlier" # of a run that was killed
    git worktree add --quiet --force --detach "$earlier" "$base" || fail "the commit $base_name cannot be checked out."
    mkdir "$earlier/build"
    export DSMSG_CHANGED=$earlier/build/changed
    changed_objects >"$DSMSG_CHANGED"
    # Other flags make other objects of the same source.
    if git diff --quiet "$base" -- CMakeLists.txt CMakePresets.json core/CMakeLists.txt packaging/cmake; then
        options+=("-DDSMSG_CCACHE=$DSMSG_ROOT/packaging/scripts/checking/reuse-object.sh")
    fi
    cmake --preset release -S "$earlier" "${options[@]}" >/dev/null || fail "the commit $base_name cannot be configured."
    within "$build_deadline" ninja -C "$earlier/build/release" -j "$(build_jobs)" dsmsg-node >"$earlier/build/log" || status=$?
    [ "$status" -ne 124 ] || out_of_time "its dsmsg-node is not built after $build_deadline s"
    [ "$status" -eq 0 ] || fail "dsmsg-node of $base_name does not build: $(grep -m 1 -E 'error|FAILED' "$earlier/build/log")"
}

# start_side PROGRAM: three nodes of it, and their ports in `ports`.
start_side() {
    node_program=$1
    choose_ports "$data" >/dev/null
    ports+=("$cluster_base")
    started_nodes=()
    start_cluster
    await_cluster 20
}

# turn SIDE LOAD: messages a second, median latency in ms, and processor time of the nodes in us a message; SIDE is 0 before the change, 1 after.
turn() {
    local json options
    read -r -a options <<<"${loads[$2]#*:}"
    use_ports "${ports[$1]}" "$data"
    json=$(dsmsg bench --warmup 0.2 --json --quiet "${options[@]}")
    [ -n "$json" ] || return
    printf '%s %s %s\n' "$(figure acknowledged_per_s "$json")" "$(figure p50 "$json")" "$(figure nodes "$json")"
}

# measure: a line for each round and load: the number of the load, the three figures before, the three now. Both sides work at the same
# moment: what else the machine does changes from second to second, and turns one after the other differ by that.
measure() {
    local round load other before now
    for ((round = 0; round < rounds_min || SECONDS < deadline; round++)); do
        for load in "${!loads[@]}"; do
            exec {other}< <(turn 0 "$load")
            now=$(turn 1 "$load")
            read -r before <&"$other"
            exec {other}<&-
            [ -n "$before" ] && [ -n "$now" ] || return
            printf '%s %s %s\n' "$load" "$before" "$now"
        done
    done
}

if git diff --quiet "$base" -- CMakeLists.txt CMakePresets.json packaging/cmake core app/node app/program; then
    say "Nothing has changed since $base_name that dsmsg-node is made of."
    exit 0
fi
trap clean_up EXIT
[ -f build/release/build.ninja ] || fail "build/release is not configured; ./test.sh does it."
build release dsmsg-node dsmsg || fail "this commit does not build."
use_programs "$DSMSG_ROOT/build/release/bin"
needed=$((SECONDS + $(build_estimate) + rounds_min_seconds))
[ "$needed" -le "$limit_seconds" ] || out_of_time "it needs about $needed s and has $limit_seconds"
deadline=$((SECONDS + all_seconds))
[ "$deadline" -le $((limit_seconds - 15)) ] || deadline=$((limit_seconds - 15))
build_earlier
start_side "$earlier/build/release/bin/dsmsg-node"
start_side "$DSMSG_ROOT/build/release/bin/dsmsg-node"
say "dsmsg-node of $base_name, and as it is now:"
measure | awk -v names="$(printf '%s\n' "${loads[@]%%:*}")" -f packaging/scripts/checking/speed-change.awk || fail "dsmsg bench gave no figures."
