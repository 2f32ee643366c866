# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2154 # variables are shared with the scripts that source this
#
# Runs an image that is unpacked in a folder as a container engine would: each container has its own processes, network and
# addresses, one volume, a root that nobody can write, and an unprivileged user. It needs no engine, which many a test machine cannot
# run. Sourced after common.sh, by a script in namespaces of its own for mounts, processes and network, with which everything
# here vanishes.

image_root=''      # where the image is unpacked
image_variables=() # what it sets
work=''            # a folder for volumes, secrets and logs
declare -A container_pids

# open_network: the bridge 10.89.0.1 between the containers and us, and a shared hosts file.
open_network() {
    mount -t tmpfs tmpfs /run && mkdir /run/netns "$work/volumes" "$work/roots" "$work/logs" "$work/secrets" "$work/tls" || return
    printf '127.0.0.1 localhost\n' >"$work/hosts"
    mount --bind "$work/hosts" /etc/hosts
    ip link set lo up && ip link add engine type bridge && ip address add 10.89.0.1/24 dev engine && ip link set engine up
}

# place NAME ADDRESS: a network with that address, under that name. A second call changes the address.
place() {
    local port=${2//./-}
    ip netns delete "$1" 2>/dev/null # this also deletes both ends of its veth pair
    ip netns add "$1" && ip link add "$port" type veth peer name eth0 netns "$1" && ip link set "$port" master engine up || return
    ip -n "$1" link set lo up && ip -n "$1" address add "$2/24" dev eth0 && ip -n "$1" link set eth0 up || return
    # In place, because it is mounted in every container.
    { grep -v " $1\$" "$work/hosts"; printf '%s %s\n' "$2" "$1"; } >"$work/hosts.new"
    cat "$work/hosts.new" >"$work/hosts"
}

# run_container NAME [VARIABLE=VALUE...] -- COMMAND...: in the network NAME, with the volume NAME. Its output is in logs/NAME.
run_container() {
    local name=$1 root=$work/roots/$1 variables=()
    shift
    while [ "$1" != -- ]; do
        variables+=("$1")
        shift
    done
    shift
    # An engine gives a new volume the owner that the image has for the folder.
    [ -d "$work/volumes/$name" ] || cp -a "$image_root/var/lib/dsmsg" "$work/volumes/$name"
    mkdir -p "$root"
    # shellcheck disable=SC2016 # expanded by the inner shell
    ip netns exec "$name" unshare --mount --pid --uts --ipc --fork --kill-child bash -c '
        set -e
        name=$1 root=$2 image=$3 work=$4; shift 4
        hostname "$name"
        mount -t tmpfs -o mode=755 tmpfs "$root"
        mkdir "$root/upper" "$root/work" "$root/merged"
        mount -t overlay -o "lowerdir=$image,upperdir=$root/upper,workdir=$root/work" overlay "$root/merged"
        root=$root/merged
        mkdir -p "$root/proc" "$root/dev" "$root/run/secrets/dsmsg" "$root/run/secrets/dsmsg-tls"
        touch "$root/etc/hosts"
        mount --bind "$work/hosts" "$root/etc/hosts"
        mount --bind "$work/volumes/$name" "$root/var/lib/dsmsg"
        mount --bind "$work/secrets" "$root/run/secrets/dsmsg"
        mount --bind "$work/tls" "$root/run/secrets/dsmsg-tls"
        mount -t proc proc "$root/proc"
        mount -t tmpfs -o mode=755 tmpfs "$root/dev"
        for device in null zero random urandom; do touch "$root/dev/$device"; mount --bind "/dev/$device" "$root/dev/$device"; done
        mount -o remount,ro,bind "$root" "$root" 2>/dev/null || mount -o remount,ro "$root"
        exec chroot --userspec=10001:10001 --groups= "$root" /usr/bin/env -i "$@"
    ' bash "$name" "$root" "$image_root" "$work" "${image_variables[@]}" "${variables[@]}" "$@" </dev/null >>"$work/logs/$name" 2>&1 &
    container_pids[$name]=$!
}

# first_process NAME: the process that has PID 1 in the container.
first_process() { pgrep -P "${container_pids[$1]}"; }

# inside_container NAME [VARIABLE=VALUE...] COMMAND...: as an engine's `exec`.
inside_container() {
    local name=$1 process
    shift
    process=$(first_process "$name") || return
    nsenter --target "$process" --mount --uts --ipc --net --pid --root --wd --setuid 10001 --setgid 10001 \
        /usr/bin/env -i "${image_variables[@]}" "$@"
}

# stop_container NAME [SIGNAL]: as an engine does, which kills after ten seconds. Prints how long it took, and the exit code.
stop_container() {
    local name=$1 begin=$EPOCHREALTIME status=0 process killer
    process=$(first_process "$name") || return
    kill -s "${2:-TERM}" "$process"
    (sleep 10 && exec kill -s KILL "$process") 2>/dev/null &
    killer=$!
    wait "${container_pids[$name]}" || status=$?
    kill "$killer" 2>/dev/null
    unset "container_pids[$name]"
    awk -v name="$name" -v begin="$begin" -v end="$EPOCHREALTIME" -v status="$status" \
        'BEGIN { printf "%s ended with exit code %d after %.1f s.\n", name, status, end - begin }'
}
