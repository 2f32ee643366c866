#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Measures what readers of large pages cost writers: eight clients read pages of 1 MiB messages from the leader without a
# pause, while a few send. Three local nodes, sync_quorum. Not a test: nothing is asserted.
set -u -o pipefail

# shellcheck source=tests/bench/bench.sh
. "$(dirname "${BASH_SOURCE[0]}")/bench.sh"

connections=4 rounds=9 programs=''
usage() {
    cat <<END
usage: tests/bench/readers.sh [--connections N] [--rounds N] [--programs DIR]

  --connections N  of the clients that send, each with one request in flight (4)
  --rounds N       of one second with readers and one without (9)
  --programs DIR   measure the programs in DIR instead of building them
END
}
while [ $# -gt 0 ]; do
    case "$1" in
        --connections) connections=$2 && shift ;;
        --rounds) rounds=$2 && shift ;;
        --programs) programs=$2 && shift ;;
        -h | --help) usage && exit 0 ;;
        *) usage_error "unknown argument '$1'." ;;
    esac
    shift
done

stage "Packages" install_packages bench
prepare "$programs"
fresh_cluster
leader=$(leader_index) || fail "no leader."
# With its quotes, each payload is the largest that a node takes.
dsmsg bench --quiet --messages 50 --warmup 0 --connections 1 --size $(((1 << 20) - 2)) >/dev/null || fail "the messages were not stored."
for ((round = 0; round < rounds; ++round)); do
    load 1 --warmup 0.3 --connections "$connections" >>"$bench_dir/usual"
    wrk --threads 1 --connections 8 --duration 2 --timeout 10 "${cluster_urls[$leader]}/messages?after=0&limit=50" >"$bench_dir/wrk" &
    load 1 --warmup 0.3 --connections "$connections" >>"$bench_dir/beside"
    wait "$!" || fail "wrk failed."
    ! grep 'Non-2xx' "$bench_dir/wrk" || fail "the leader refused pages."
    sed -n 's/^Transfer.sec: *//p' "$bench_dir/wrk" >>"$bench_dir/read"
done
waits_beside "beside eight readers" "$bench_dir/beside" "$bench_dir/usual"
say "The readers got $(median <"$bench_dir/read") a second."
