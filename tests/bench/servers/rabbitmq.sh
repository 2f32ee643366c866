# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# Three nodes of RabbitMQ on this machine. Sourced by servers.sh.

# find_rabbitmq [PROGRAM]: that one, or else Debian's.
find_rabbitmq() {
    rabbitmq_program=${1:-}
    [ -z "$rabbitmq_program" ] || return 0
    unpack_server rabbitmq-server
    rabbitmq_program=$(find "$server_files/rabbitmq-server/usr/lib/rabbitmq" -path '*/sbin/rabbitmq-server')
}

# start_rabbitmq [mqtt]: with the erl, epmd and rabbitmqctl that lie beside the program, or else those of the system.
# With `mqtt` the ports are those of that plug-in.
start_rabbitmq() {
    local base i folder settings
    folder=$(cd "$(dirname "$rabbitmq_program")" && pwd)
    base=$(free_ports 11)
    node_ports=("$base" "$((base + 1))" "$((base + 2))")
    mkdir -p "$bench_dir"
    (umask 077 && head -c 30 /dev/urandom | base64 >"$bench_dir/.erlang.cookie")
    settings=(HOME="$bench_dir" PATH="$folder:$PATH" ERL_CRASH_DUMP_SECONDS=0
        ERL_EPMD_PORT=$((base + 6)) ERL_EPMD_ADDRESS=127.0.0.1
        RUNNING_UNDER_SYSTEMD=true # the process that we start is the node then, and not a shell around it
        RABBITMQ_CONF_ENV_FILE=/dev/null RABBITMQ_ENABLED_PLUGINS_FILE=/dev/null
        RABBITMQ_MNESIA_BASE="$bench_dir/data" RABBITMQ_LOG_BASE="$bench_dir/log"
        RABBITMQ_CTL_DIST_PORT_MIN=$((base + 7)) RABBITMQ_CTL_DIST_PORT_MAX=$((base + 7)))
    start_server "$bench_dir/epmd.log" env "${settings[@]}" epmd -port $((base + 6)) -address 127.0.0.1
    until port_busy $((base + 6)); do # without it a node would start another, which nobody ends
        kill -0 "${server_pids[0]}" 2>/dev/null || fail "epmd did not start: $(tail -n 1 "$bench_dir/epmd.log")"
        sleep 0.1
    done
    if [ "${1:-}" = mqtt ]; then
        settings+=(RABBITMQ_ENABLED_PLUGINS_FILE="$bench_dir/plugins")
        echo '[rabbitmq_mqtt].' >"$bench_dir/plugins"
        node_ports=("$((base + 8))" "$((base + 9))" "$((base + 10))")
    fi
    for i in 0 1 2; do
        cat >"$bench_dir/$i.conf" <<END
listeners.tcp.1 = 127.0.0.1:$((base + i))
cluster_formation.peer_discovery_backend = classic_config
cluster_formation.classic_config.nodes.1 = n0@localhost
cluster_formation.classic_config.nodes.2 = n1@localhost
cluster_formation.classic_config.nodes.3 = n2@localhost
END
        [ "${1:-}" != mqtt ] ||
            printf '%s\n' "mqtt.listeners.tcp.1 = 127.0.0.1:${node_ports[i]}" "mqtt.durable_queue_type = quorum" >>"$bench_dir/$i.conf"
        start_server "$bench_dir/$i.log" env "${settings[@]}" RABBITMQ_NODENAME="n$i@localhost" \
            RABBITMQ_DIST_PORT=$((base + 3 + i)) RABBITMQ_CONFIG_FILE="$bench_dir/$i.conf" \
            RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-kernel inet_dist_use_interface {127,0,0,1}' "$folder/rabbitmq-server"
    done
    node_pids=("${server_pids[@]:1}")
    await_rabbitmq env "${settings[@]}" "$folder/rabbitmqctl" --quiet --node n0@localhost
    await_ports
    version[rabbitmq]=$(grep -oh -m 1 'RabbitMQ [0-9.]*' "$bench_dir/0.log")
}

# await_rabbitmq CONTROL...: until all three are there, because a quorum queue gets only members that run when it is declared.
await_rabbitmq() {
    local deadline=$((SECONDS + 90))
    until "$@" await_online_nodes 3 --timeout 30 >"$bench_dir/control.log" 2>&1; do
        if [ "$SECONDS" -ge "$deadline" ]; then
            tail -n 5 "$bench_dir"/*.log >&2
            fail "RabbitMQ's nodes did not form a cluster."
        fi
        sleep 0.5
    done
}
