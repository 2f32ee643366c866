#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Says whether a change makes the nodes slower; see --help.
set -u -o pipefail

# shellcheck source=tests/bench/bench.sh
. "$(dirname "${BASH_SOURCE[0]}")/bench.sh"
# shellcheck source=packaging/scripts/checking/base.sh
. "$checking/base.sh"

rounds_min=8
all_seconds=210 # after that no round begins, but for the first ones
# A single message waits for everything once, so that its time shows most; but there are few of them in a second.
loads=("1 connection:--duration 2 --connections 1" "256 connections:--duration 0.7 --connections 256"
    "batches of 100:--duration 0.7 --connections 8 --transport batch --batch 100")

usage() {
    cat <<END
usage: tests/bench/speed-change.sh [BASE]

Compares the speed of dsmsg-node with that of the commit BASE. Three nodes of each get the
same load at the same moment, again and again for three minutes, so that whatever else the machine does slows both. It prints
for each load the medians before and now, their ratio, and the range in which the ratio lies as far as the rounds can tell.
"slower" or "faster" stands where 1 is outside that range. Both share the machine: alone, each does about twice as much.
Takes 4 minutes on two cores after both are built. Needs a configured build/release.
$base_help
Environment: DSMSG_EARLIER, a dsmsg-node of BASE that is built already.
Exit codes: 0 compared, 1 nothing could be compared, 2 wrong usage.
END
}

choose_base "$@"
earlier=$DSMSG_ROOT/build/before
data=$DSMSG_ROOT/build/compared-nodes
ports=()

clean_up() {
    local port
    for port in "${ports[@]}"; do
        use_ports "$port" "$data"
        stop_nodes "${!node_names[@]}"
    done
    rm -rf "$data"
    [ ! -e "$earlier" ] || git worktree remove --force "$earlier"
}

# build_earlier: dsmsg-node of the base. The load comes from this commit's dsmsg on both sides.
build_earlier() {
    rm -rf "$earlier" # left by a run that was killed
    git worktree add --quiet --force --detach "$earlier" "$base" || fail "the commit $base_name cannot be checked out."
    cmake --preset release -S "$earlier" -DDSMSG_MONITOR=OFF >/dev/null || fail "the commit $base_name cannot be configured."
    ninja -C "$earlier/build/release" -j "$(build_jobs)" dsmsg-node || fail "dsmsg-node of $base_name does not build."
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

# run_side SIDE LOAD: messages a second, median latency in ms, and processor time of the nodes in us a message; SIDE is 0 before the change, 1 after.
run_side() {
    local json options
    read -r -a options <<<"${loads[$2]#*:}"
    use_ports "${ports[$1]}" "$data"
    json=$(dsmsg bench --warmup 0.2 --json --quiet "${options[@]}")
    [ -n "$json" ] || return
    printf '%s %s %s\n' "$(figure acknowledged_per_s "$json")" "$(figure p50 "$json")" "$(figure nodes "$json")"
}

# measure: a line for each round and load: the number of the load, the three figures before, the three now. Both sides work at the same
# moment: what else the machine does changes from second to second, which would distort consecutive runs.
measure() {
    local round load other before now
    for ((round = 0; round < rounds_min || SECONDS < deadline; round++)); do
        for load in "${!loads[@]}"; do
            exec {other}< <(run_side 0 "$load")
            now=$(run_side 1 "$load")
            read -r before <&"$other"
            exec {other}<&-
            [ -n "$before" ] && [ -n "$now" ] || return
            printf '%s %s %s\n' "$load" "$before" "$now"
        done
    done
}

trap clean_up EXIT
[ -f build/release/build.ninja ] || fail "build/release is not configured; ./test.sh does it."
build release dsmsg-node dsmsg || fail "this commit does not build."
use_programs "$DSMSG_ROOT/build/release/bin"
[ -n "${DSMSG_EARLIER:-}" ] || build_earlier
deadline=$((SECONDS + all_seconds))
start_side "${DSMSG_EARLIER:-$earlier/build/release/bin/dsmsg-node}"
start_side "$DSMSG_ROOT/build/release/bin/dsmsg-node"
say "dsmsg-node of $base_name, and as it is now:"
measure | awk -v names="$(printf '%s\n' "${loads[@]%%:*}")" -f tests/bench/speed-change.awk || fail "dsmsg bench gave no figures."
