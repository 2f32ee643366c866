#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: try-container.sh FILE FOLDER ROOT HEALTH [VARIABLE=VALUE...]
#
# Run by packaging/check-container.sh in namespaces of its own: starts the nodes that FILE describes, compose.yaml or kubernetes.yaml, and
# does the first steps of docs/TUTORIAL.md with them. Volumes and logs go to FOLDER. The image is unpacked in ROOT; HEALTH is its command
# for the health, and the variables are what it sets. Ends at the first thing that is not as it should be, with 1.
# shellcheck disable=SC2034,SC2154,SC2317 # of containers.sh; called by stage
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../common.sh"
# shellcheck source=packaging/scripts/packaging/containers.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/containers.sh"
# shellcheck source=packaging/scripts/packaging/trials.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/trials.sh"

file=$1 work=$2 image_root=$3 health=$4
image_variables=("${@:5}")
nodes=()
scheme=http
declare -A settings

# start NODE: starts it with the settings from FILE.
start() {
    local variables
    read -r -a variables <<<"${settings[$1]}"
    run_container "$1" "${variables[@]}" -- dsmsg-node
}

# client NODE ARGUMENT...: the command line, in the container of a node.
client() {
    local IFS=, access=() addresses=("${nodes[@]/%/:8000}")
    [[ "${settings[$1]}" != *DSMSG_ADMIN_TOKEN_FILE* ]] || access=("DSMSG_TOKEN=$(cat "$work/secrets/admin")")
    [ "$scheme" = http ] || access+=(DSMSG_CA=/run/secrets/dsmsg-tls/ca.crt)
    inside_container "$1" "DSMSG_NODES=${addresses[*]/#/$scheme://}" "${access[@]}" dsmsg "${@:2}"
}

# certify: one certificate for all nodes, made by the image.
certify() {
    local made=$work/volumes/certs/tls names
    names=$(IFS=, && echo "dsmsg,${nodes[*]}")
    scheme=https
    place certs 10.89.0.10 && run_container certs -- dsmsg certs /var/lib/dsmsg/tls "$names" && wait "${container_pids[certs]}" || return
    cp -p "$made/ca.pem" "$work/tls/ca.crt" && cp -p "$made/dsmsg.pem" "$work/tls/tls.crt" && cp -p "$made/dsmsg-key.pem" "$work/tls/tls.key"
}

# prepare: a network and the secrets for the nodes.
prepare() {
    local name rest address=10
    open_network || return
    for name in cluster admin; do head -c 32 /dev/urandom | base64 >"$work/secrets/$name"; done
    chown -R 0:10001 "$work/secrets" && chmod 440 "$work"/secrets/*
    while read -r name rest; do
        nodes+=("$name")
        settings[$name]=$rest
        address=$((address + 1))
        place "$name" "10.89.0.$address" || return
    done < <("$DSMSG_ROOT/packaging/scripts/packaging/container-nodes.py" "$file")
    [ "${#nodes[@]}" -eq 3 ] || return
    [[ "${settings[${nodes[0]}]}" != *DSMSG_TLS_CERT* ]] || certify
}

first_steps() {
    local node leader other
    prepare || fail "cannot make the network."
    # The other nodes have not started yet.
    start "${nodes[0]}"
    must "a node that is alone is alive" await_health "${nodes[0]}"
    start "${nodes[1]}"
    start "${nodes[2]}"
    must "the three find each other" client "${nodes[0]}" status --all --wait 30
    leader=$(client "${nodes[0]}" status --role leader --urls)
    leader=${leader#*://} leader=${leader%:8000}
    for node in "${nodes[@]}"; do [ "$node" = "$leader" ] || other=$node; done
    must "a message is sent" client "$other" send --to pay --id pay-7 "10 EUR"
    must "a repeated one is recognised" has "stored before under this id" client "$leader" send --to pay --id pay-7 "10 EUR"
    must "a follower has it" has "10 EUR" client "$other" messages --node "$scheme://$other:8000" --after 0 --wait 10
    must "the bridge has its libraries" has "dsmsg-bridge " inside_container "$other" dsmsg-bridge --version
    stop_container "$leader" KILL >/dev/null
    must "the others go on when the leader is killed" client "$other" send --to pay "still here"
    place "$leader" 10.89.0.99
    start "$leader"
    must "it comes back at another address" client "$other" status --all --wait 30
    must "it has what it missed" has "still here" client "$other" messages --node "$scheme://$leader:8000" --after 1 --wait 10
    for node in "${nodes[@]}"; do
        stop_container "$node" >"$work/end"
        must "$node stops cleanly" grep -E 'exit code 0 after [0-4]\.' "$work/end"
    done
}

await_health() {
    local end=$((SECONDS + 10))
    until inside_container "$1" sh -c "$health"; do [ "$SECONDS" -lt "$end" ] || return; done
}

stage "The nodes of ${file##*/}" first_steps
