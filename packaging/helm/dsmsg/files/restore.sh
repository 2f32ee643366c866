#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: restore.sh FILE|latest|- [OPTION...]
#
# Restores a file of /backups, the newest one, or standard input into the empty volume of the first pod. Every other node must answer and be
# empty, or there would be two clusters behind one service.
set -eu
trap 'exit 143' TERM # the first process of a container ignores it otherwise

case "$1" in
    -) file=/tmp/backup && cat >"$file" ;;
    latest) for file in /backups/*.backup; do :; done ;; # their names begin with a rising number
    *) file=/backups/$1 ;;
esac
shift
if [ ! -f "$file" ]; then
    echo "There is no $file. Set restore.file to one of these:" && ls /backups
    exit 1
fi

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

echo "Restoring $file."
dsmsg restore "$file" --data-dir /var/lib/dsmsg --id "$DSMSG_ID" --url "$DSMSG_ADVERTISE" "$@"
