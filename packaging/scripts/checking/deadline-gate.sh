#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: deadline-gate.sh START_BY END_BY COMMAND...
#
# Runs a suite for deadline.py, unless START_BY has passed. Ends it at END_BY. Both are seconds since the epoch.
now=$(date +%s)
if [ "$now" -ge "$1" ]; then
    echo "Left out: postponed to the next run"
elif [ "$now" -ge "$2" ]; then
    echo "No time is left for this suite."
    exit 1
else
    exec timeout --verbose --kill-after 10 "$(($2 - now))" "${@:3}"
fi
