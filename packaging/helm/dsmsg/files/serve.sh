#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: serve.sh FILE|latest
#
# Offers a file of /backups, or the newest one, to the first pod, and ends when that pod has data. A temporary node carries the file as
# messages, because nothing else in the image has TLS and tokens. That node must not restore it: readers keep their positions through
# one restore, not through two.
set -eu
trap 'exit 143' TERM # the first process of a container ignores it otherwise

first_pod_has_data() {
    dsmsg status --json --node "${DSMSG_NODES%%,*}" --timeout 2 2>/dev/null | grep -q '"cluster_id":"[0-9a-f]'
}

case "$1" in
    latest) file=$(dsmsg backup /backups --latest) || { echo "Set restore.file to one of these:" && ls /backups; exit 1; } ;;
    *) file=/backups/$1 ;;
esac
if [ ! -f "$file" ]; then
    echo "There is no $file. Set restore.file to one of these:" && ls /backups
    exit 1
fi
if first_pod_has_data; then
    echo "Nothing is restored, because the first pod has data. Turn restore off, or delete the volumes of all nodes."
    exit 1
fi

dsmsg verify "$file"

dsmsg-node --data-dir /tmp/node --room none --log-keep-bytes 16000000 --log-level warning &
own=${DSMSG_NODES%%:*}://$DSMSG_ID:8000
base64 -w 65536 "$file" | awk '{ print "{\"payload\":\"" $0 "\"}" }' | dsmsg send --ndjson --to parts --node "$own" --timeout 120 >/dev/null
dsmsg send --to complete --node "$own" "$file" >/dev/null

echo "Offering $file to the first pod. The log of its container prepare shows the progress."
until first_pod_has_data; do
    kill -0 "$!"
    sleep 1
done
echo "The first pod has data."
