#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Measures queues beside RabbitMQ's quorum queues and NATS JetStream's pull consumers, on the same work in one run; see
# --help. Not a test: but each load fails when its system has not counted every job that was settled.
set -u -o pipefail

# shellcheck source=tests/bench/bench.sh
. "$(dirname "${BASH_SOURCE[0]}")/bench.sh"
# shellcheck source=tests/bench/servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
# shellcheck source=tests/bench/servers/nats.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers/nats.sh"
# shellcheck source=tests/bench/servers/rabbitmq.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers/rabbitmq.sh"

systems=(dsmsg rabbitmq nats) rounds=3 workers=20 programs='' nats_program='' rabbitmq_program=''
declare -A jobs=([1]=5000 [64]=100000) # to be settled, by the size of a batch
usage() {
    cat <<END
usage: tests/bench/queues.sh [--systems NAME,NAME...] [--rounds N] [--workers N] [--jobs N,N] [--programs DIR]
                             [--nats-server FILE] [--rabbitmq-server FILE]

Workers take jobs of 128 bytes from one queue and settle them, one by one and 64 at once. Three local nodes of each system,
one system at a time, in turns. Installs what is missing but the servers of the others, which it only unpacks.

  --systems          some of: dsmsg rabbitmq nats (all)
  --rounds N         of each system (3)
  --workers N        each with a connection of its own (20)
  --jobs N,N         settled one by one, and 64 at once (5000,100000)
  --programs DIR     measure dsmsg-node and dsmsg in DIR instead of building them
  --nats-server, --rabbitmq-server FILE
                     measure these instead of Debian's. NATS must be 2.15 or later, and is otherwise taken from the PATH
END
}
while [ $# -gt 0 ]; do
    case "$1" in
        --systems) IFS=, read -r -a systems <<<"$2" && shift ;;
        --rounds) rounds=$2 && shift ;;
        --workers) workers=$2 && shift ;;
        --jobs) jobs=([1]=${2%,*} [64]=${2#*,}) && shift ;;
        --programs) programs=$2 && shift ;;
        --nats-server) nats_program=$2 && shift ;;
        --rabbitmq-server) rabbitmq_program=$2 && shift ;;
        -h | --help) usage && exit 0 ;;
        *) usage_error "unknown argument '$1'." ;;
    esac
    shift
done

# What each system promises when a job counts as settled.
declare -A promise=(
    [dsmsg]="on the disks of a majority"
    [rabbitmq]="on the disks of a majority"
    [nats]="on the disks of a majority (sync_interval: always)"
)
# How its workers settle: see queues/shift.h.
declare -A ways=([dsmsg]="turn ahead" [rabbitmq]="turn ahead" [nats]="turn ahead unanswered")

# each_load SYSTEM: fills a queue and works on it, for each batch and way. The results are BATCH SYSTEM WAY
# and the figures.
each_load() {
    local system=$1 program=$load_programs/queue_$1 batch way step figures nodes
    nodes=("$(joined "${node_ports[@]}")" "$(joined "${node_pids[@]}")")
    for batch in 1 64; do
        for way in ${ways[$system]}; do
            for step in fill work; do
                run_load "$bench_dir/figures" "$program" "$step" "${nodes[@]}" "${jobs[$batch]}" "$workers" "$batch" "$way" ||
                    fail "the load of $system failed."
            done
            figures=$(<"$bench_dir/figures")
            results+=("$batch $system $way $figures")
            say "$batch at once, $system, $way: $figures"
        done
    done
}

measure() {
    "start_$1"
    each_load "$1"
    end_all
}

# times_as_fast BATCH SYSTEM WAY: what dsmsg settles in the same way, divided by that. It has no way `unanswered`.
times_as_fast() {
    awk -v ours="$(median_of 4 "$1" dsmsg "${3/unanswered/ahead}")" -v theirs="$(median_of 4 "$@")" \
        'BEGIN { if (ours) printf "%.2f", ours / theirs; else print "-" }'
}

# comparison BATCH: a row for each system and way.
comparison() {
    local system way
    for system in "${systems[@]}"; do
        for way in ${ways[$system]}; do
            row "$1" "$system" "$way" "$(median_of 4 "$1" "$system" "$way")" "$(median_of 5 "$1" "$system" "$way")" \
                "$(median_of 6 "$1" "$system" "$way")" "$(median_of 7 "$1" "$system" "$way")" "$(times_as_fast "$1" "$system" "$way")"
        done
    done
}

targets=()
for system in "${systems[@]}"; do
    [ -n "${ways[$system]:-}" ] || usage_error "there is no system '$system'."
    targets+=("queue_$system")
done
stage "Packages" install_packages build run queues
prepare_systems

heading "$rounds rounds; jobs a second, p50 and p99 in ms, processor time of servers and load in us a job, kB written for it"
trap end_all EXIT
trap 'exit 130' INT # rabbitmqctl survives Ctrl+C, and bash would go on
for ((round = 0; round < rounds; ++round)); do
    for system in "${systems[@]}"; do measure "$system"; done
done

heading "Medians; the time is from asking for a batch until its jobs are settled"
say "| at once | system | way | jobs/s | p50 ms | p99 ms | CPU of the servers, us a job | dsmsg is so many times as fast |"
say "|---|---|---|---|---|---|---|---|"
for batch in 1 64; do comparison "$batch"; done
say
for system in "${systems[@]}"; do say "$system: settled is ${promise[$system]}. ${version[$system]:-}"; done
