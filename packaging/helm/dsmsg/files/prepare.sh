#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs before each start of a node. If the volume has a file `recover`, this node becomes the only member of a new cluster, once.
# With the argument `restore`, an empty first pod waits for a backup; further arguments are for restore.sh, which then fetches it.
# With `alone`, no further pod starts.
set -eu
trap 'exit 143' TERM # the first process of a container ignores it otherwise
data=/var/lib/dsmsg

if [ -e "$data/recover" ]; then
    rm "$data/recover"
    dsmsg recover "$data" --url "$DSMSG_ADVERTISE" --i-accept-loss
fi

if [ "${DSMSG_ID##*-}" != 0 ]; then
    [ "${1:-}" = alone ] || exit 0
    echo "This release has one replica, so this pod would found a second cluster. Raise the value replicas of the chart instead."
    exit 1
fi

if [ "${1:-}" = restore ] && [ ! -e "$data/identity" ]; then
    echo "If the other pods have the data, turn restore off and delete this pod."
    shift
    [ "$#" = 0 ] || exec sh /scripts/restore.sh "$@"
    echo "Waiting for a backup: kubectl exec -i $DSMSG_ID -c prepare -- sh /scripts/restore.sh - <FILE"
    until [ -e "$data/identity" ]; do sleep 1; done
    sleep 2 # the restore still prints its tokens
fi
