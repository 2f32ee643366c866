#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Installs what is missing, builds, and runs a three-node cluster on this machine with the monitor on it; see --help.
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/packaging/scripts/common.sh"
# shellcheck source=packaging/scripts/install.sh
. "$DSMSG_ROOT/packaging/scripts/install.sh"
# shellcheck source=packaging/scripts/build.sh
. "$DSMSG_ROOT/packaging/scripts/build.sh"
# shellcheck source=packaging/scripts/running/cluster.sh
. "$DSMSG_ROOT/packaging/scripts/running/cluster.sh"
# shellcheck source=packaging/scripts/running/demo.sh
. "$DSMSG_ROOT/packaging/scripts/running/demo.sh"
# shellcheck source=packaging/scripts/running/monitor.sh
. "$DSMSG_ROOT/packaging/scripts/running/monitor.sh"

run_dir=$DSMSG_STATE/run
demo_dir=$DSMSG_STATE/demo

usage() {
    cat <<END
usage: ./run.sh [--demo | --no-monitor] [--keep] [--fresh]
       ./run.sh --stop

Installs missing packages (Debian, Ubuntu), builds dsmsg, and runs three nodes on 127.0.0.1:8000-8002. They acknowledge
a message when a majority has it on disk. The script sends a first message to a follower and reads it back from all
three nodes. Then it builds and opens dsmsg-monitor, where you can run an example of queues, webhooks and MQTT, and
inject faults. Closing the monitor stops the nodes. Without a display, the terminal shows their state until Ctrl+C.
If the output is not a terminal either, the script prints the state once, stops the nodes and exits.

  --no-monitor  stay in the terminal, even with a display
  --demo        a 40 s demo on a separate, empty cluster: sends load, kills the leader twice, cuts off a follower,
                then checks every node
  --keep        leave the nodes running at the end; the next ./run.sh reuses them
  --fresh       first stop any nodes left running, and delete all messages of earlier runs
  --stop        stop the nodes left running by --keep, and exit

If the ports are in use, the script picks the next three free ports and prints them. If a dsmsg cluster answers there,
the script uses it and leaves it running. Data, logs and pid files: $run_dir (--demo: $demo_dir).
Environment: DSMSG_JOBS, the number of parallel compilers; XDG_STATE_HOME, where the data goes; NO_COLOR.
Exit codes: 0 success (--demo: nothing lost or duplicated, all nodes equal); 1 failure, with a message;
2 wrong usage; 130 Ctrl+C during the start or the demo.
END
}

demo='' keep='' stop='' fresh='' monitor=yes
for argument in "$@"; do
    case "$argument" in
        --demo) demo=yes ;;
        --no-monitor) monitor='' ;;
        --keep) keep=yes ;;
        --stop) stop=yes ;;
        --fresh) fresh=yes ;;
        -h | --help)
            usage
            exit 0
            ;;
        *) usage_error "unknown argument '$argument'." ;;
    esac
done
[ -z "$stop" ] || [ -z "$demo$keep$fresh" ] || usage_error "--stop goes with no other option."

watching=''   # pid of the monitor or of the status table, while it shows
demo_soak=''  # pid of the demo's load, while it runs
interrupted=130 # exit code after Ctrl+C; 0 once Ctrl+C is the way to end

# on_exit: ends what this run started, whatever the way out.
on_exit() {
    local status=$?
    trap '' INT TERM HUP PIPE
    # The status table gives the terminal back before anything else is written there.
    [ -z "$watching" ] || { kill "$watching" && wait "$watching"; } 2>/dev/null
    [ -z "$demo_soak" ] || kill "$demo_soak" 2>/dev/null
    if [ "${#started_nodes[@]}" -eq 0 ]; then
        exit "$status"
    fi
    say ""
    if [ -n "$keep" ]; then
        say "The nodes keep running: $(cluster_list). Data and logs: $cluster_dir. Stop them with: ./run.sh --stop"
    else
        say "Stopping the nodes that this run started."
        stop_nodes "${started_nodes[@]}"
        say "Data and logs stay in $cluster_dir."
    fi
    exit "$status"
}
trap on_exit EXIT
trap 'exit "$interrupted"' INT
trap 'exit 143' TERM
trap 'exit 129' HUP
# A reader that left, as in `./run.sh | head`: bash would die on the spot and leave the nodes behind.
trap 'exec >/dev/null 2>&1; exit 141' PIPE

# stop_kept PARENT: stops the nodes that earlier runs left, on any ports.
stop_kept() {
    local dir i
    for dir in "$1"/[0-9]*/; do
        [ -d "$dir" ] || continue
        use_ports "$(basename "$dir")" "$1"
        for i in 0 1 2; do
            if node_pid "$i" >/dev/null; then
                say "Stopping ${node_names[$i]} on port $((cluster_base + i))."
            fi
        done
        stop_nodes 0 1 2
    done
}

build_programs() {
    local whole=OFF
    configured_whole release && whole=ON
    configure release "-DDSMSG_MONITOR=$whole" "-DDSMSG_BRIDGE=$whole" && build release dsmsg-node dsmsg
}

# field NAME JSON: a number or string of one line of JSON from our own client, which is flat enough for sed.
field() { sed -n "s/^.*\"$1\": *\"\\{0,1\\}\\([^\",}]*\\).*\$/\\1/p" <<<"$2"; }

# first_message: sent to a follower, so that the redirect shows; sent again elsewhere under the same id, as a client does
# that missed its answer; then read from every node.
first_message() {
    local follower last again seq page i
    local id
    id=run-$(cat /proc/sys/kernel/random/uuid)
    follower=$(follower_index) || fail "no node reports a leader that it follows."
    last=$(((follower + 1) % 3))

    heading "A first message, sent to a follower, ${cluster_urls[$follower]}"
    dsmsg send --node "${cluster_urls[$follower]}" --to all --from run.sh --id "$id" --verbose "Hello, cluster!" 2>&1 ||
        fail "the first message was not acknowledged."

    heading "The same message again, as after a lost answer, to ${cluster_urls[$last]}"
    again=$(dsmsg send --node "${cluster_urls[$last]}" --to all --from run.sh --id "$id" --json "Hello, cluster!") ||
        fail "the repeated message was not answered."
    seq=$(field seq "$again")
    say "seq $seq, duplicate: $(field duplicate "$again")"

    heading "Read back from all three"
    for i in "${!node_names[@]}"; do
        page=$(dsmsg messages --node "${cluster_urls[$i]}" --after $((seq - 1)) --limit 1 --wait 5 --json) ||
            fail "${cluster_urls[$i]} does not show message $seq."
        if [ "$(field seq "$page") $(field msg_id "$page")" != "$seq $id" ]; then
            fail "${cluster_urls[$i]} shows another message under seq $seq: $page"
        fi
        say "${cluster_urls[$i]}: seq $seq, id $id"
    done

    heading "Each node is an MQTT broker, too. This shows every new message (package mosquitto-clients):"
    say "mosquitto_sub -h 127.0.0.1 -p ${cluster_urls[0]##*:} -v -t '#'"
}

# show_status: a live table on a terminal, until Ctrl+C; elsewhere the table once.
show_status() {
    heading "The cluster"
    if [ ! -t 1 ]; then
        dsmsg status
        return
    fi
    interrupted=0
    # In the background, so that a signal to this script is heard at once.
    say "${faint}Ctrl+C quits. Try, in another terminal: curl --noproxy '*' ${cluster_urls[0]}/messages${plain}"
    # The program itself, for the same reason as in demo.sh.
    DSMSG_NODES=$(cluster_list) "$client_program" watch &
    watching=$!
    wait "$watching"
}

# show_monitor: until it is closed. Fails when it cannot be shown here.
show_monitor() {
    local status=0
    display_answers || return 1
    heading "The monitor"
    say "Building the monitor. The cluster is already running: $(cluster_list)"
    stage "Build of the monitor" build_monitor || {
        warn "The monitor could not be built; its message is above. The terminal shows the cluster instead."
        return 1
    }
    interrupted=0
    if [ "${#started_nodes[@]}" -eq 0 ] || [ -n "$keep" ]; then
        say "The monitor is open. The nodes keep running when you close it."
    else
        say "The monitor is open. Closing its window, or Ctrl+C here, stops the nodes."
    fi
    open_monitor || status=$?
    watching=''
    [ "$status" -ne 3 ] || return 1
    [ "$status" -eq 0 ] || fail "the monitor ended with code $status."
}

if [ -n "$stop" ]; then
    use_programs "$DSMSG_ROOT/build/release/bin"
    stop_kept "$run_dir"
    stop_kept "$demo_dir"
    exit 0
fi

[ -x "$DSMSG_ROOT/build/release/bin/dsmsg-node" ] ||
    say "The first run compiles dsmsg. On two cores it shows a message after about 5 minutes, and the monitor after 8."
stage "Packages" install_packages nodes run
stage "Build" build_programs || fail "the build failed; its message is above."
use_programs "$DSMSG_ROOT/build/release/bin"

if [ -n "$demo" ]; then
    stop_kept "$demo_dir"
    rm -rf "$demo_dir"
    choose_ports "$demo_dir"
    heading "Demo: three nodes, ${cluster_urls[*]}"
    start_and_await
    run_demo
    exit
fi

if [ -n "$fresh" ]; then
    stop_kept "$run_dir"
    rm -rf "$run_dir"
    choose_ports "$run_dir"
else
    choose_ports "$run_dir" attach
fi
# For "Break it" in the monitor. Only programs of this machine reach these nodes, and may do anything to them already.
node_options=(--fault-injection)
case "$attached" in
    own) heading "Three nodes: those left running, ${cluster_urls[*]}" ;;
    other) heading "A dsmsg cluster that is already running: ${cluster_urls[*]}" ;;
    *) heading "Three nodes: ${cluster_urls[*]}" ;;
esac
[ "$attached" = other ] || start_and_await
first_message || exit 1
{ [ -n "$monitor" ] && show_monitor; } || show_status
