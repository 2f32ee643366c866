#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Measures what TLS costs: `dsmsg bench` in turns on three new nodes that know nothing of it, and on three that encrypt
# everything, the links between them too. Not a test: nothing is asserted.
set -u -o pipefail

# shellcheck source=tests/bench/bench.sh
. "$(dirname "${BASH_SOURCE[0]}")/bench.sh"

seconds=5 rounds=5 connections=256 programs='' options=()
usage() {
    cat <<END
usage: tests/bench/tls.sh [--seconds N] [--rounds N] [--connections N] [--programs DIR] [-- BENCH OPTIONS]

  --seconds N      length of each measurement (5)
  --rounds N       of one measurement each way (5)
  --connections N  kept connections (256)
  --programs DIR   measure the programs in DIR instead of building them
  --               what follows goes to dsmsg bench
END
}
read_options "seconds rounds connections programs --" "$@"

prepare "$programs"
with_tls
tls_options=("${node_options[@]}")
heading "$connections connections"
say "| | acknowledged/s | p50 ms | p99 ms | max ms | CPU of the nodes, us a message | not acknowledged |"
say "|---|---|---|---|---|---|---|"
clear=() secure=()
for ((round = 0; round < rounds; ++round)); do
    for scheme in http https; do
        node_options=()
        [ "$scheme" = http ] || node_options=("${tls_options[@]}")
        fresh_cluster
        figures=$(load "$seconds" --warmup 12 --node "$(cluster_list | sed "s/http:/$scheme:/g")" \
            --connections "$connections" "${options[@]}") || fail "dsmsg bench failed."
        end_cluster
        # shellcheck disable=SC2086 # the words of one line
        row "$scheme" $figures
        [ "$scheme" = http ] && clear+=("${figures%% *}") || secure+=("${figures%% *}")
    done
done
plain_rate=$(printf '%s\n' "${clear[@]}" | median) tls_rate=$(printf '%s\n' "${secure[@]}" | median)
say "Medians: $plain_rate without TLS, $tls_rate with it: $((100 * tls_rate / plain_rate)) %."
