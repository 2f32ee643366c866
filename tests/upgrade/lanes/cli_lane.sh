#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A lane of the older C++ client, through its dsmsg. ../load.py says what a lane does.
set -eu

lane=$1 stop_file=$2
"$DSMSG" work "jobs.$lane" --exec cat --send-output "done.$lane" --lease 5 >&2 &
# shellcheck disable=SC2016 # the shell of --exec expands it
"$DSMSG" inbox "done.$lane" -f --exec 'echo "read $(cat)"' &
for ((number = 100; ; ++number)); do
    [ -e "$stop_file" ] && break
    job=$lane-$number
    "$DSMSG" send --to "jobs.$lane" --id "$job" --key "k$((number % 3))" "$job" >/dev/null
    echo "sent $job"
    if ((number % 2 == 0)); then
        DSMSG_TOKEN=$ADMIN_TOKEN "$DSMSG" queue "jobs.$lane" --attempts "$number" >/dev/null
        echo "set $number"
    fi
    sleep 0.5
done
echo "stopped sending"
wait -n
