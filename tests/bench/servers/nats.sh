# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# Three nodes of NATS on this machine. Sourced by servers.sh.

# find_nats [PROGRAM]: that one, or else the one on the PATH.
find_nats() {
    local advice="Name NATS 2.15 or later by --nats-server, or leave it out by --systems."
    nats_program=${1:-nats-server}
    version[nats]=$("$nats_program" --version) || fail "$nats_program does not run. $advice"
    [[ ${version[nats]} =~ ^nats-server:\ v([0-9]+)\.([0-9]+) ]] || fail "$nats_program is no nats-server. $advice"
    ((BASH_REMATCH[1] * 1000 + BASH_REMATCH[2] >= 2015)) || fail "${version[nats]} is too old. $advice"
}

# start_nats: the nodes are named 0, 1 and 2. They sync before they acknowledge, and ask for the password of shared/nats.cpp.
start_nats() {
    local base i
    base=$(free_ports 6)
    node_ports=("$base" "$((base + 1))" "$((base + 2))")
    mkdir -p "$bench_dir"
    for i in 0 1 2; do
        cat >"$bench_dir/$i.conf" <<END
server_name: "$i"
listen: 127.0.0.1:$((base + i))
max_payload: 2MB
authorization { user: bench, password: bench }
jetstream {
  store_dir: "$bench_dir/$i"
  sync_interval: always
}
cluster {
  name: bench
  listen: 127.0.0.1:$((base + 3 + i))
  routes: [ "nats://127.0.0.1:$((base + 3))", "nats://127.0.0.1:$((base + 4))", "nats://127.0.0.1:$((base + 5))" ]
}
END
        start_server "$bench_dir/$i.log" "$nats_program" -c "$bench_dir/$i.conf"
    done
    node_pids=("${server_pids[@]}")
    await_ports
}
