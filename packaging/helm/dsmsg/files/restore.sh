#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: restore.sh URL|- [OPTION...]
#
# Restores the backup that serve.sh offers, or standard input, into the empty volume of the first pod. Every other node must answer and be
# empty, or there would be two clusters behind one service.
set -eu
trap 'exit 143' TERM # the first process of a container ignores it otherwise

origin=$1 file=/tmp/backup
shift
rm -f "$file"
[ "$origin" != - ] || cat >"$file"

for node in $(echo "$DSMSG_NODES" | tr , ' ' | cut -s -d ' ' -f 2-); do
    until status=$(dsmsg status --json --node "$node" --timeout 2 || :) && echo "$status" | grep -q '"cluster_id"'; do
        echo "Waiting for $node, which may have data." && sleep 2
    done
    if echo "$status" | grep -q '"cluster_id":"[0-9a-f]'; then
        echo "Nothing is restored, because $node belongs to a cluster. To keep that cluster, turn restore off."
        echo "To give it up, delete the volumes of all nodes."
        exit 1
    fi
done

if [ "$origin" != - ]; then
    until dsmsg messages --node "$origin" --to complete --wait 10; do
        echo "Waiting for $origin. If this lasts, see the log of the Job that restores." && sleep 2
    done
    # The restore refuses a file whose transfer broke off, and Kubernetes then starts this container again.
    dsmsg messages --node "$origin" --to parts --all --json |
        awk -F '"' '{ for (i = 1; i < NF; i++) if ($i == "payload") print $(i + 2) }' | base64 -d >"$file"
fi

dsmsg restore "$file" --data-dir /var/lib/dsmsg --id "$DSMSG_ID" --url "$DSMSG_ADVERTISE" "$@"
rm "$file"
