#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: setup.sh [KEY=RIGHTS...]
#
# Makes sure that the cluster has a token chart-KEY with these rights, whose secret is that key of the Secret. It can be repeated.
set -eu
trap 'exit 143' TERM # the first process of a container ignores it otherwise
[ "$#" -gt 0 ] || exit 0

until dsmsg status --wait 10; do sleep 2; done

# The first token must administer. Nobody keeps this one's secret: the key `admin` is the way in.
tokens=$(dsmsg token list --ndjson)
[ -n "$tokens" ] || dsmsg token create chart-locked --allow administer >/dev/null

for token in "$@"; do
    name=chart-${token%%=*} file=/run/secrets/dsmsg/${token%%=*}
    if ! echo "$tokens" | grep -qF "\"name\":\"$name\""; then
        dsmsg token create "$name" --allow "${token#*=}" --secret-file "$file"
    elif ! dsmsg whoami --json --token-file "$file" 2>/dev/null | grep -qF "\"name\":\"$name\""; then
        dsmsg token rotate "$name" --secret-file "$file"
    fi
    echo "The token $name is in place."
done
