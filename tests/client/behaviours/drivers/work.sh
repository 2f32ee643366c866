#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The driver of `dsmsg work` for the table of behaviours, and its command. ../scene.py describes what a driver does.
# Usage: work.sh DSMSG work QUEUE JOBS LEASE STOP, or work.sh DSMSG call QUEUE WHAT SEQ
dsmsg=$1 queue=$3

# Prints a Python expression for each line of JSON, which is `j` in it.
show() { python3 -c 'import json, sys; [print(*eval(sys.argv[1])) for j in map(json.loads, sys.stdin)]' "$1"; }

send() { "$dsmsg" send finished --to "$queue" --json "$@" | show 'j["seq"], "open" if "already_open" in j else "stored"'; }

case $2:$4 in
    work:*)
        lease=${5#0} stop=${6#0}
        export DRIVEN="$dsmsg"
        exec "$dsmsg" work "$queue" --jobs "$4" ${lease:+--lease "$lease"} ${stop:+--stop-timeout "$stop"} \
            --send-output "$queue.next" --result --progress --postpone 1h --exec ". '$0'"
        ;;
    call:unique) send --unique anna ;;
    call:replace) send --unique anna --replace ;;
    call:own) send --attempts 1 --backoff 2 --max-time 3 ;;
    call:wait)
        job=$("$dsmsg" job "$queue" --seq "$5" --wait 30 --json) || exec echo failed
        echo "$job" | show '[j["state"], json.dumps(j.get("result")).replace(" ", ""), *(one["outcome"] for one in j.get("history", ()))]'
        ;;
    call:stop) "$dsmsg" job "$queue" --seq "$5" --cancel --running ;;
    call:rerun) "$dsmsg" job "$queue" --seq "$5" --rerun ;;
    call:run) "$dsmsg" job run "$queue" --seq "$5" ;;
    call:done) "$dsmsg" job "$queue" --state "done" --json | show 'j["seq"],' ;;
    call:every) "$dsmsg" schedule set "$queue" tick --every 1h --overlap skip ;;
esac
called=$?
[ $# -eq 0 ] || exit "$called"

trap 'echo lost >>events; exit 1' TERM
echo "begun $DSMSG_SEQ" >>events
[ "$DSMSG_SENDER" != echo ] || exec cat
case $(cat) in
    hold) until [ -e go ]; do sleep 0.1; done ;;
    hang) trap '' TERM && until [ -e go ]; do sleep 0.1; done ;;
    report) echo 'progress: {"part":1}' >&2 && until [ -e go ]; do sleep 0.1; done && echo '{"rows":2}' ;;
    defy) trap '' TERM && until [ -e go ]; do sleep 0.1; done && echo defy ;;
    count) cat rows ;;
    sum) tr -d '\n' <"$DSMSG_PREDECESSORS" | show 'sum(one["result"] for one in j),' ;;
    huge) head -c 70000 /dev/zero | tr '\0' x ;;
    sends) "$DRIVEN" send sent --to "$DSMSG_RECIPIENT.next" >&2 ;;
    later) exit 75 ;;
    tick) until [ -e go ]; do echo tick >>events && sleep 0.1; done ;;
    exit) exit 2 ;;
    strange) kill -KILL $$ ;;
    cut) printf 'cut \360\237' >&2 && exit 1 ;;
    large) head -c 2000000 /dev/zero | tr '\0' x ;;
esac
