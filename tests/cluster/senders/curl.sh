#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Sends COUNT messages to any of URL..., each until it is acknowledged: senders/curl.sh PREFIX COUNT URL...
# DSMSG_TOKEN and DSMSG_CA, where the cluster asks for them.
set -u
prefix=$1 count=$2
shift 2
nodes=("$@")
secured=()
[ -z "${DSMSG_TOKEN:-}" ] || secured=(--cacert "$DSMSG_CA" -H "Authorization: Bearer $DSMSG_TOKEN")
for ((i = 0; i < count; ++i)); do
    for ((try = i; ; ++try)); do
        status=$(curl -s -m 10 -o /dev/null -w '%{http_code}' "${secured[@]}" -H 'Content-Type: application/json' \
            -d "{\"recipient\":\"all\",\"msg_id\":\"$prefix-$i\"}" "${nodes[try % ${#nodes[@]}]}/send")
        [ "$status" = 200 ] && break
        [ "$status" = 307 ] && exit 3
        sleep 0.1
    done
done
