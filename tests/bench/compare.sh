#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Measures sending beside RabbitMQ's quorum queues and NATS JetStream, on the same work in one run; see --help. Not a
# test: but each load fails when its system has not stored every message that it acknowledged.
set -u -o pipefail

# shellcheck source=tests/bench/servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
# shellcheck source=tests/bench/sending/loads.sh
. "$(dirname "${BASH_SOURCE[0]}")/sending/loads.sh"

systems=(dsmsg rabbitmq nats) levels=(1 64 256 4000) sizes=(128) rounds=3 seconds=5
programs='' nats_program='' rabbitmq_program=''
usage() {
    cat <<END
usage: tests/bench/compare.sh [--systems NAME,NAME...] [--in-flight N,N...] [--size N,N...] [--rounds N] [--seconds N]
                              [--programs DIR] [--nats-server FILE] [--rabbitmq-server FILE]

Sends messages, each with an id of its own. A number of them is always in flight. Three local nodes of each
system, one system at a time, in turns. Installs what is missing but the servers of the others, which it only unpacks.

  --systems          some of: dsmsg rabbitmq nats (all)
  --in-flight N,N... messages without an acknowledgement, on all connections together (1,64,256,4000); at most 16 MiB of them
  --size N,N...      bytes of the payload of each message (128)
  --rounds N         of each system (3)
  --seconds N        length of each measurement; the warm-up before it does not count (5)
  --programs DIR     measure dsmsg-node and dsmsg in DIR instead of building them
  --nats-server, --rabbitmq-server FILE
                     measure these instead of Debian's. NATS must be 2.15 or later, and is otherwise taken from the PATH
END
}
read_options "systems in-flight=levels size=sizes rounds seconds programs nats-server=nats_program rabbitmq-server=rabbitmq_program" "$@"

for number in "${levels[@]}" "${sizes[@]}" "$rounds" "$seconds"; do
    [[ $number =~ ^[1-9][0-9]*$ ]] || usage_error "'$number' is not a whole number from 1 on."
done

loads=() # SIZE/IN_FLIGHT
for size in "${sizes[@]}"; do
    most=$((size < 16 << 20 ? (16 << 20) / size : 1))
    for in_flight in "${levels[@]}"; do
        load=$size/$((in_flight < most ? in_flight : most))
        [[ " ${loads[*]} " == *" $load "* ]] || loads+=("$load")
    done
done

# What each system promises with its acknowledgement, and what it does with a message that is sent again.
declare -A promise=(
    [dsmsg]="on the disks of a majority; sent again under its id, it is stored once"
    [rabbitmq]="on the disks of a majority; sent again, it is stored twice"
    [nats]="on the disks of a majority (sync_interval: always); sent again within 2 minutes, it is stored once"
)
declare -A ways=([dsmsg]="/send /ws /send/batch" [rabbitmq]=AMQP [nats]=JetStream)

# each_load SYSTEM SIZE: for each number in flight and each way. The results are SIZE/IN_FLIGHT SYSTEM WAY and the figures.
each_load() {
    local system=$1 size=$2 load way count figures
    for load in "${loads[@]}"; do
        [ "${load%/*}" = "$size" ] || continue
        for way in ${ways[$system]}; do
            count=$(connections "$way" "${load#*/}")
            if [ "$system" = dsmsg ]; then
                send_by_dsmsg "$way" "${load#*/}" "$count"
            else
                send_by_load "$system" "${load#*/}" "$count"
            fi || fail "the load of $system failed."
            figures=$(<"$bench_dir/figures")
            results+=("$load $system $way $figures")
            say "$size bytes, ${load#*/} in flight, $system, $way: $figures"
        done
    done
}

# measure SYSTEM SIZE: on new nodes.
measure() {
    "start_$1"
    each_load "$1" "$2"
    end_all
}

# measure_parts: measures a sync and a round trip, the lower bounds for every system.
measure_parts() {
    local figures
    mkdir -p "$bench_dir"
    run_load "$bench_dir/figures" "$load_programs/send_parts" "$bench_dir" || fail "the parts could not be measured."
    figures=$(<"$bench_dir/figures")
    results+=("- parts - $figures")
    say "fdatasync and round trip, ms: $figures"
}

# measure_disk SIZE: three writers append all messages in flight at once, and sync. The result is messages a second.
measure_disk() {
    local load
    mkdir -p "$bench_dir"
    for load in "${loads[@]}"; do
        [ "${load%/*}" = "$1" ] || continue
        run_load "$bench_dir/figures" "$load_programs/send_parts" "$bench_dir" "$(($1 * ${load#*/}))" "$seconds" ||
            fail "the disk could not be measured."
        results+=("$load disk - $(awk -v messages="${load#*/}" '{ printf "%.0f", $1 * messages }' "$bench_dir/figures")")
        say "$1 bytes, ${load#*/} at once, the disk: ${results[-1]##* }"
    done
}

# best LOAD: the rate of dsmsg's fastest way.
best() {
    local way
    for way in ${ways[dsmsg]}; do median_of 4 "$1" dsmsg "$way"; done | sort -n | tail -n 1
}

# lead LOAD RATE: how many times as fast dsmsg is.
lead() {
    awk -v ours="$(best "$1")" -v theirs="$2" 'BEGIN { if (ours && theirs) printf "%.2f", ours / theirs; else print "-" }'
}

# comparison LOAD: a row for each system and way, and one for the disk.
comparison() {
    local system way rate
    for system in "${systems[@]}"; do
        for way in ${ways[$system]}; do
            rate=$(median_of 4 "$1" "$system" "$way")
            row "${1%/*}" "${1#*/}" "$system" "$way" "$rate" "$(median_of 5 "$1" "$system" "$way")" \
                "$(median_of 6 "$1" "$system" "$way")" "$(median_of 7 "$1" "$system" "$way")" "$(lead "$1" "$rate")"
        done
    done
    rate=$(median_of 4 "$1" disk -)
    row "${1%/*}" "${1#*/}" "the disk" "synced appends" "$rate" - - - "$(lead "$1" "$rate")"
}

targets=(send_parts)
for system in "${systems[@]}"; do
    [ -n "${ways[$system]:-}" ] || usage_error "there is no system '$system'."
    [ "$system" = dsmsg ] || targets+=("send_$system")
done
stage "Packages" install_packages build run queues
prepare_systems

heading "$rounds rounds; messages a second, p50 and p99 in ms, processor time of servers and load in us a message, kB that the others write for it"
trap end_all EXIT
rm -rf "$bench_dir"
for ((round = 0; round < rounds; ++round)); do
    measure_parts
    for size in "${sizes[@]}"; do
        measure_disk "$size"
        for system in "${systems[@]}"; do measure "$system" "$size"; done
    done
done

heading "Medians"
say "| bytes | in flight | system | way | acknowledged/s | p50 ms | p99 ms | CPU of the servers, us a message | dsmsg's fastest way is so many times as fast |"
say "|---|---|---|---|---|---|---|---|---|"
for load in "${loads[@]}"; do comparison "$load"; done
say
for system in "${systems[@]}"; do say "$system: acknowledged is ${promise[$system]}. ${version[$system]:-}"; done
sync=$(median_of 4 - parts -) trip=$(median_of 5 - parts -)
say "One fdatasync of a small write takes $sync ms, a round trip over loopback $trip ms. A message alone needs one and two of them: $(awk -v sync="$sync" -v trip="$trip" 'BEGIN { printf "%.2f", sync + 2 * trip }') ms."
