#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Measures the MQTT broker beside Mosquitto and RabbitMQ's plug-in, on the same work in one run; see --help. Not a test.
set -u -o pipefail

# shellcheck source=tests/bench/servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"

systems=(dsmsg mosquitto rabbitmq) rounds=3 programs='' rabbitmq_program=''
usage() {
    cat <<END
usage: tests/bench/mqtt.sh [--systems NAME,NAME...] [--rounds N] [--programs DIR] [--rabbitmq-server FILE]

256 publishers at QoS 1, and one publisher to 1000 subscribers, on three local nodes of dsmsg and of RabbitMQ, and on one
Mosquitto. Then 1000 and 10 000 clients of dsmsg return together. Clients are spread over the nodes.

  --systems               some of: dsmsg mosquitto rabbitmq (all)
  --rounds N              of each system (3)
  --programs DIR          measure dsmsg-node in DIR instead of building it
  --rabbitmq-server FILE  measure this instead of Debian's
END
}
read_options "systems rounds programs rabbitmq-server=rabbitmq_program" "$@"

# load SYSTEM WORK CLIENTS: adds a result.
load() {
    run_load "$bench_dir/figures" "$load_programs/mqtt_load" "$2" "$(joined "${node_ports[@]}")" \
        "$(joined "${node_pids[@]}")" "$3" 3 || fail "the load of $1 failed."
    results+=("$* $(<"$bench_dir/figures")")
    say "${results[-1]}"
}

start_mosquitto() {
    unpack_server mosquitto
    node_ports=("$(free_ports 1)")
    mkdir -p "$bench_dir"
    printf '%s\n' "listener ${node_ports[0]} 127.0.0.1" "allow_anonymous true" "max_queued_messages 0" "set_tcp_nodelay true" \
        "log_type error" >"$bench_dir/0.conf"
    start_server "$bench_dir/0.log" "$server_files/mosquitto/usr/sbin/mosquitto" -c "$bench_dir/0.conf"
    node_pids=("${server_pids[@]}")
    await_ports
}

measure() {
    case "$1" in
        dsmsg) start_dsmsg ;;
        mosquitto) start_mosquitto ;;
        rabbitmq) start_rabbitmq mqtt ;;
        *) usage_error "there is no system '$1'." ;;
    esac
    load "$1" fanout 1000
    load "$1" publish 256
    end_all
    [ "$1" = dsmsg ] || return 0
    for clients in 1000 10000; do
        start_dsmsg
        load dsmsg return "$clients"
        end_all
    done
}

# medians SYSTEM WORK CLIENTS: a row.
medians() { row "$@" "$(median_of 4 "$@")" "$(median_of 5 "$@")" "$(median_of 6 "$@")" "$(median_of 7 "$@")"; }

ulimit -n "$(ulimit -H -n)"
targets=(mqtt_load)
stage "Packages" install_packages build run queues mqtt
prepare_systems
trap end_all EXIT
for ((round = 0; round < rounds; ++round)); do
    for system in "${systems[@]}"; do measure "$system"; done
done

heading "Medians"
say "| system | work | clients | messages or deliveries a second | p50 ms | p99 ms | CPU of the servers, us each |"
say "|---|---|---|---|---|---|---|"
for system in "${systems[@]}"; do medians "$system" publish 256; done
for system in "${systems[@]}"; do medians "$system" fanout 1000; done
measures dsmsg || exit 0
say
say "| system | work | clients | MB of a node: idle | all connected | after the return | ms until all have caught up |"
say "|---|---|---|---|---|---|---|"
for clients in 1000 10000; do medians dsmsg return "$clients"; done
