#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The driver of `dsmsg work` for the table of behaviours, and its command. ../scene.py describes what a driver does.
# Usage: work.sh DSMSG work QUEUE JOBS LEASE
if [ $# -gt 0 ]; then
    exec "$1" work "$3" --jobs "$4" --lease "$5" --send-output "$3.next" --exec ". '$0'"
fi

trap 'echo lost >>events; exit 1' TERM
echo "begun $DSMSG_SEQ" >>events
[ "$DSMSG_SENDER" != echo ] || exec cat
case $(cat) in
    hold) until [ -e go ]; do sleep 0.1; done ;;
    tick) until [ -e go ]; do echo tick >>events && sleep 0.1; done ;;
    exit) exit 2 ;;
    strange) kill -KILL $$ ;;
    cut) printf 'cut \360\237' >&2 && exit 1 ;;
    large) head -c 2000000 /dev/zero | tr '\0' x ;;
esac
