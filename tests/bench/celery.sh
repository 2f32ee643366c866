#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Measures Celery on dsmsg beside Celery on RabbitMQ's quorum queues, in one run; see --help. Not a test.
set -u -o pipefail

# shellcheck source=tests/bench/servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"

systems=(dsmsg rabbitmq) rounds=3 tasks=3000 programs='' rabbitmq_program=''
usage() {
    cat <<END
usage: tests/bench/celery.sh [--systems NAME,NAME] [--rounds N] [--tasks N] [--programs DIR] [--rabbitmq-server FILE]

One program sends tasks, each confirmed by a majority. One worker with two processes runs them, with acks_late and without results.
Three local nodes of each system, one system at a time, in turns.

  --systems               some of: dsmsg rabbitmq (both)
  --rounds N              of each system (3)
  --tasks N               of each measurement (3000)
  --programs DIR          measure dsmsg-node and dsmsg in DIR instead of building them
  --rabbitmq-server FILE  measure this instead of Debian's
END
}
read_options "systems rounds tasks programs rabbitmq-server=rabbitmq_program" "$@"

measure() {
    local broker
    "start_$1"
    broker=amqp://127.0.0.1:${node_ports[0]}
    [ "$1" != dsmsg ] || broker=dsmsg://$(joined "${node_ports[@]}")
    run_load "$bench_dir/figures" env -C "$bench_dir" BROKER="$broker" C_FORCE_ROOT=1 PYTHONDONTWRITEBYTECODE=1 PYTHONWARNINGS=ignore \
        PYTHONPATH="$DSMSG_ROOT/core/client/python:$DSMSG_ROOT/tests/bench/celery" "$DSMSG_ROOT/build/celery/bin/python" -m load "$tasks" ||
        fail "the load of $1 failed."
    results+=("celery on $1 $(<"$bench_dir/figures")")
    say "${results[-1]}"
    end_all
}

stage "Packages" install_packages build run queues
install_from_pypi celery || exit
! measures rabbitmq || find_rabbitmq "$rabbitmq_program"
prepare "$programs"

heading "$rounds rounds"
trap end_all EXIT
for ((round = 0; round < rounds; ++round)); do
    for system in "${systems[@]}"; do measure "$system"; done
done

heading "Medians, in tasks a second"
say "| broker | sent | run from a filled queue | sent and run at once |"
say "|---|---|---|---|"
for system in "${systems[@]}"; do
    row "${version[$system]:-$system}" "$(median_of 4 celery on "$system")" "$(median_of 5 celery on "$system")" "$(median_of 6 celery on "$system")"
done
