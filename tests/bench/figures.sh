#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Measures every figure of docs/PERFORMANCE.md in one run; see --help. Not a test.
set -u -o pipefail

# shellcheck source=tests/bench/bench.sh
. "$(dirname "${BASH_SOURCE[0]}")/bench.sh"

usage() {
    cat <<END
usage: tests/bench/figures.sh --nats-server FILE [--rabbitmq-server FILE]

Runs the measurements of this folder one after the other, in an hour on two cores. Keep the machine idle meanwhile.
BullMQ needs the package redis-server.

  --nats-server FILE      NATS 2.15 or later
  --rabbitmq-server FILE  measure this instead of Debian's
END
}
nats_program='' rabbitmq_program=''
read_options "nats-server=nats_program rabbitmq-server=rabbitmq_program" "$@"
[ -n "$nats_program" ] || usage_error "--nats-server is missing."
nats=(--nats-server "$nats_program") rabbitmq=(--rabbitmq-server "$rabbitmq_program")

bench=$DSMSG_ROOT/tests/bench
programs=$DSMSG_ROOT/build/release/bin
failed=()

# measure TITLE COMMAND...
measure() { stage "$@" || failed+=("$1"); }

# thread_times: processor time of the leader's threads for a message, which limits nodes that have a machine each.
thread_times() (
    use_programs "$programs"
    node_options+=(--socket-threads "$1")
    fresh_cluster
    pid=$(node_pid "$(leader_index)")
    messages=$(figure acknowledged "$(dsmsg bench --connections 256 --duration 10 --warmup 0 --json --quiet)")
    for task in "/proc/$pid/task"/*; do
        awk -v name="$(<"$task/comm")" -v messages="$messages" '{ printf "%.1f us a message: %s\n", $1 / messages / 1000, name }' "$task/schedstat"
    done | sort -rn | head -n 5
)

stage "Packages" install_packages build run clients
install_outside_programs || exit
configure release >/dev/null && build release dsmsg-node dsmsg dsmsg-bridge suites_cluster || exit
say "Commit $(git -C "$DSMSG_ROOT" describe --always --dirty), $(nproc) cores"
measure "Sending" "$bench/compare.sh" --systems dsmsg,rabbitmq --size 128,4096,65536,1048576 --in-flight 1,256 \
    --seconds 2 --rounds 1 "${rabbitmq[@]}"
measure "Threads of the leader, without socket threads" thread_times 0
measure "Threads of the leader, with two socket threads" thread_times 2
measure "TLS" "$bench/tls.sh" --rounds 3 --seconds 3 --programs "$programs"
measure "Beside NATS, RabbitMQ and Kafka" "$bench/table.sh" "${nats[@]}" "${rabbitmq[@]}"
measure "Fresh and local reads" "$bench/reads.py" "$programs"
measure "Endpoints" "$bench/endpoints.py" "$programs" --rate 50
measure "Customers" "$bench/customers.py" "$programs" --rounds 1
measure "MQTT" "$bench/mqtt.sh" --rounds 1 "${rabbitmq[@]}"
measure "Devices" env DSMSG_PROGRAMS="$programs" "$DSMSG_ROOT/build/release/python/python3" -B "$bench/devices.py"
measure "Clients" "$bench/clients.py"
measure "Bridges" "$bench/bridges.py" "$programs" "${nats[@]}"
measure "Celery" "$bench/celery.sh" --programs "built=$programs" "${rabbitmq[@]}"
measure "Graphs and groups" "$bench/graphs.py" "$programs"
measure "Into Kafka" "$bench/into_kafka.py" "$programs"
measure "A new leader" "$programs/suites_cluster" kills
measure "A follower catches up" "$bench/catch_up.sh" --programs "$programs"
measure "Space under a rule" "$bench/years.py" "$programs" rule --millions 4 --no-purge
measure "Space of a queue, and a purge" "$bench/years.py" "$programs" queue --millions 3
measure "A full room" "$bench/room.py" "$programs" --times 4 --seconds 8
[ "${#failed[@]}" -eq 0 ] || (IFS=, && fail "these measurements failed: ${failed[*]}")
