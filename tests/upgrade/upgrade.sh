#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Upgrades a cluster node by node while messages are sent, goes back on two nodes, upgrades all, and checks that every
# acknowledged message is there once on every node. Then the cluster uses what the older version cannot read, and that
# version has to say so. The older programs are built from the history, once.
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../packaging/scripts/common.sh"

from=95aca1a9 programs=build/release/bin older=build/older
usage() {
    cat <<END
usage: tests/upgrade/upgrade.sh [--from COMMIT] [--programs DIR] [--older DIR]

  --from COMMIT    the older version ($from, the release before)
  --programs DIR   the programs to upgrade to ($programs)
  --older DIR      where the older version is built, and found again ($older)
END
}
read_options "from programs older" "$@"
cd "$DSMSG_ROOT" || exit 1

old=$older/$from/build/bin
tests/upgrade/build-older.sh "$from" "$older" dsmsg-node || exit 1

data=$(mktemp -d) || exit 1
declare -A pids=()
port=$((20000 + RANDOM % 10000))
url() { echo "http://127.0.0.1:$((port + $1))"; }
DSMSG_NODES=$(url 1),$(url 2),$(url 3)
export DSMSG_NODES
trap 'kill "${pids[@]}" 2>/dev/null; wait; rm -rf "$data"' EXIT

fail() {
    echo "FAILED: $*" >&2
    tail -n 5 "$data"/*.log >&2
    exit 1
}
start() { # NODE FOLDER-OF-PROGRAMS
    "$2/dsmsg-node" --id "n$1" --port $((port + $1)) --peers "$DSMSG_NODES" --data-dir "$data/$1" \
        --replication-mode sync_quorum >>"$data/$1.log" 2>&1 &
    pids[$1]=$!
}
messages() { # NODE: how many it has applied; nothing while it does not answer
    curl --silent --noproxy '*' --max-time 2 "$(url "$1")/status" | sed -n 's/.*"committed_seq":\([0-9]*\).*/\1/p'
}
change() { # NODE FOLDER-OF-PROGRAMS WORDS
    kill "${pids[$1]}" && wait "${pids[$1]}"
    start "$1" "$2"
    local least
    least=$("$programs/dsmsg" messages --limit 1 --json 2>/dev/null | sed -n 's/.*"seq":\([0-9]*\).*/\1/p')
    for _ in $(seq 600); do
        [ "$(messages "$1")" -ge "${least:-1}" ] 2>/dev/null && echo "n$1 runs the $3 version" && return
        sleep 0.1
    done
    fail "n$1 does not come back with the $3 version"
}

for node in 1 2 3; do start "$node" "$old"; done
"$programs/dsmsg" status --wait 30 --quiet || fail "the older nodes elect no leader"
"$programs/dsmsg" soak --seconds 45 --rate 300 --json >"$data/soak.json" 2>"$data/soak.log" &
soak=$!
for step in "1 $programs newer" "2 $programs newer" "2 $old older" "1 $old older" "1 $programs newer" \
    "2 $programs newer" "3 $programs newer"; do
    # shellcheck disable=SC2086 # three words
    change $step
done
wait "$soak" || fail "messages are missing, doubled or different: $(cat "$data/soak.json" "$data/soak.log")"
cat "$data/soak.json"

# Only the newer version knows the notes of backups, so this report waits for the new level.
curl --silent --show-error --fail --noproxy '*' --retry 10 --retry-delay 1 --retry-all-errors --location \
    --json '{"warn_after":3600}' "$(url 3)/cluster/backup" >"$data/new.log" 2>&1 ||
    fail "what the older version does not know is not used: $(cat "$data/new.log")"
"$programs/dsmsg" messages --limit 1 --node "$(url 3)" >/dev/null # it answers when it has applied that
kill "${pids[3]}" && wait "${pids[3]}"
: >"$data/3.log"
start 3 "$old"
for _ in $(seq 100); do
    said=$(grep -m 1 -E "(newer|later) (version|program)" "$data/3.log") && echo "The older version says: $said" && exit 0
    sleep 0.1
done
fail "the older version does not say that it cannot read the data"
