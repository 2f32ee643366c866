#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Proves that programs for two processors work together and read each other's files. See --help.
# shellcheck disable=SC2317 # called by stage, must and trap
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/scripts/common.sh"
# shellcheck source=packaging/scripts/packaging/trials.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/trials.sh"

usage() {
    cat <<END
usage: packaging/check-mixed.sh OWN OTHER

OWN and OTHER are folders with dsmsg-node, dsmsg and dsmsg-sim: build/release/bin and build/release-arm64/emulated. Two nodes of OWN and one
of OTHER pass dsmsg soak, with a leader of each kind. Then they exchange their data directories and backups. Both simulators must write the
same trace for a seed. ./test.sh --full arm64 builds all that, and runs this. Exit codes: 0 all is well, 1 not so, 2 wrong usage.
END
}

folders=()
read_options @folders "$@"
[ "${#folders[@]}" -eq 2 ] || usage_error "it needs two folders."
own=${folders[0]} other=${folders[1]}

# Processes and ports are in namespaces, and vanish with them.
if [ $$ -ne 1 ]; then
    work=$(mktemp -d "${TMPDIR:-/var/tmp}/dsmsg-mixed.XXXXXX") || exit
    trap 'rm -rf "$work"' EXIT
    work=$work unshare --map-root-user --pid --net --fork --kill-child "$0" "$own" "$other"
    exit
fi
unset "${!DSMSG_@}"
export DSMSG_NODES=http://127.0.0.1:8001,http://127.0.0.1:8002,http://127.0.0.1:8003 XDG_CONFIG_HOME=/nonexistent
mkdir "$work/logs" && ip link set lo up || exit
running=()

# start PROGRAMS NUMBER [OPTION...]
start() {
    "$1/dsmsg-node" --id "n$2" --port "800$2" --data-dir "$work/n$2" --replication-mode sync_quorum "${@:3}" >>"$work/logs/n$2" 2>&1 &
    running+=($!)
}

stop_all() {
    local process
    kill "${running[@]}"
    for process in "${running[@]}"; do wait "$process" || fail "a node has ended with exit code $?."; done
    running=()
}

# start_cluster PROGRAMS PROGRAMS PROGRAMS
start_cluster() {
    local number
    for number in 1 2 3; do start "${!number}" "$number" --peers "$DSMSG_NODES"; done
    must "the three find each other" "$own/dsmsg" status --all --wait 90
}

# contents PROGRAMS NUMBER: without the place in the order by time, which a message gets later.
contents() { "$1/dsmsg" messages --node "800$2" --to 'Grüße' --after 0 --json | sed 's/"delivery_seq":[^,]*,//'; }
# has_everything PROGRAMS NUMBER
has_everything() { contents "$@" | diff "$work/contents" - && has 06:15 "$1/dsmsg" schedule list noon --node "800$2"; }

# make_leader ID: a node that has won the election refuses the transfer.
make_leader() { "$own/dsmsg" status | grep "^$1 .* Leader " || "$own/dsmsg" cluster transfer "$1"; }

soak() {
    local leader
    start_cluster "$own" "$own" "$other"
    for leader in n1 n3; do
        must "$leader leads" make_leader "$leader"
        "$own/dsmsg" soak --seconds 15 --rate 100 --timeout 60 || return
    done
    must "the other's command line sends bytes above 127, and fractions" "$other/dsmsg" send --to 'Grüße' --key 'ä' --value '["€", 0.1, -1e-300]'
    must "its node takes a schedule" "$other/dsmsg" schedule set noon daily --cron '0 12 * * *' --timezone Asia/Kathmandu tick
    contents "$own" 3 >"$work/contents"
    must "the message is there" grep -F '€' "$work/contents"
    must "the own node writes a backup" "$own/dsmsg" backup "$work/own.backup" --node 8001
    must "so does the other" "$other/dsmsg" backup "$work/other.backup" --node 8003
    stop_all
}

directories() {
    must "the other's directory is sound" "$own/dsmsg" verify "$work/n3"
    must "so is the own one, for the other" "$other/dsmsg" verify "$work/n1"
    start_cluster "$other" "$own" "$own"
    must "the other node has all of the own one's directory" has_everything "$own" 1
    must "and the reverse" has_everything "$own" 3
    "$own/dsmsg" soak --seconds 5 --rate 100 --timeout 60 || return
    stop_all
}

# restores PROGRAMS NUMBER BACKUP
restores() {
    must "$1 restores $3" "$1/dsmsg" restore "$work/$3" --data-dir "$work/n$2" --id "n$2" --url "http://127.0.0.1:800$2"
    start "$1" "$2"
    must "its node starts" "$own/dsmsg" status --node "800$2" --wait 90
    must "and has all of it" has_everything "$1" "$2"
    stop_all
}

backups() { restores "$own" 4 other.backup && restores "$other" 5 own.backup; }

# trace PROGRAMS SEED
trace() { "$1/dsmsg-sim" --seeds "$2..$2" --trace; }

seeds() {
    local seed
    for seed in 1 2 3; do
        trace "$own" "$seed" >"$work/own.trace" && trace "$other" "$seed" >"$work/other.trace" || return
        must "seed $seed has the same $(wc -l <"$work/own.trace") events" cmp "$work/own.trace" "$work/other.trace"
    done
}

for step in soak directories backups seeds; do
    stage "$step" "$step" || fail "$step failed; see above."
done
heading "All is well."
