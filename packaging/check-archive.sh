#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Proves that the archive, the wheel and the monitor's folder need nothing of the host. See --help.
# shellcheck disable=SC2317,SC2016 # called by stage and must; expanded by inner shells
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/scripts/common.sh"
# shellcheck source=packaging/scripts/install.sh
. "$DSMSG_ROOT/packaging/scripts/install.sh"
# shellcheck source=packaging/scripts/packaging/trials.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/trials.sh"

usage() {
    cat <<END
usage: packaging/check-archive.sh [FOLDER]

Takes what packaging/build.sh archive wheel monitor has made in FOLDER (build/package/packages). In a root that has nothing but a static
busybox, an unprivileged user runs three nodes with TLS, a schedule with a time zone, a bridge and the monitor, whose picture goes to
FOLDER/monitor.png. Then that root gets the files of other distributions. Last, the fixtures of the clients start the wheel's node.

It takes two minutes, and needs root. Exit codes: 0 all is well, 1 not so, 2 wrong usage.
END
}

folders=()
read_options @folders "$@"
packages=$(realpath -m "${folders[0]:-$DSMSG_ROOT/build/package/packages}")
[ "$(id -u)" -eq 0 ] || fail "must be root, to make and enter another root."
for file in 'dsmsg-programs-*.tar.gz' 'dsmsg-monitor-*.tar.gz' 'dsmsg_programs-*.whl'; do
    [ "$(compgen -G "$packages/$file" | wc -l)" -eq 1 ] || fail "$packages must have one $file: packaging/build.sh archive wheel monitor"
done

# Processes, ports and mounts are in namespaces, and vanish with them.
if [ $$ -ne 1 ]; then
    install_packages archive
    work=$(mktemp -d "${TMPDIR:-/var/tmp}/dsmsg-archive.XXXXXX") || exit
    trap 'rm -rf --one-file-system "$work"' EXIT
    (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download busybox-static && dpkg-deb -x ./*.deb busybox) || fail "cannot fetch busybox-static."
    work=$work unshare --mount --pid --net --fork --kill-child --mount-proc "$0" "$packages"
    exit
fi

root=$work/root
home='/home/a user'
nodes=https://localhost:8001,https://localhost:8002,https://localhost:8003
variables=("HOME=$home" "PATH=$home/bin:/bin" "DSMSG_NODES=$nodes" LANG=de_DE.UTF-8)

# as_user [VARIABLE=VALUE...] COMMAND...
as_user() { chroot --userspec=1000:1000 --groups= "$root" /bin/env -i "${variables[@]}" /bin/sh -c 'cd && exec env "$@"' sh "$@" </dev/null; }
client() { as_user DSMSG_CA=tls/ca.pem timeout 60 dsmsg "$@"; }
# silently COMMAND...: it must succeed without a word on stderr.
silently() { { "$@" 2>"$work/said" || echo "exit code $?" >>"$work/said"; } && ! grep . "$work/said"; }
# only_carried NAME: whether the processes of that name have no code but the archive's.
only_carried() {
    local process
    for process in $(pgrep -x "$1" || echo none); do
        grep -q libexec/dsmsg "/proc/$process/maps" && ! awk '$2 ~ /x/ && $6 ~ /^\// && !/libexec\/dsmsg|JITCode/' "/proc/$process/maps" | grep . || return
    done
}

prepare() {
    local tool
    mkdir -p "$work/logs" "$root"/{bin,etc,proc,dev,tmp} "$root$home"/{bin,'the programs','the monitor'} && chmod 1777 "$root/tmp" &&
        cp "$(find "$work/busybox" -type f -path '*bin/busybox')" "$root/bin" || return
    for tool in $("$root/bin/busybox" --list); do [ "$tool" = busybox ] || ln -s busybox "$root/bin/$tool"; done
    echo '127.0.0.1 localhost' >"$root/etc/hosts"
    for tool in null urandom; do touch "$root/dev/$tool" && mount --bind "/dev/$tool" "$root/dev/$tool" || return; done
    mount -t proc proc "$root/proc" && ip link set lo up &&
        tar -xf "$packages"/dsmsg-programs-*.tar.gz --strip-components=1 -C "$root$home/the programs" &&
        tar -xf "$packages"/dsmsg-monitor-*.tar.gz --strip-components=1 -C "$root$home/the monitor" &&
        chown -R 1000:1000 "$root$home" && as_user sh -c 'ln -s "$HOME/the programs"/bin/* bin'
}

# crosses TEXT [VARIABLE=VALUE...]: whether a new bridge posts a job to a hook of the cluster, over TLS.
crosses() {
    local status=0 seq
    seq=$(client send --to out --json "$1" | grep -oP '"seq":\K[0-9]+') || return
    as_user "${@:2}" dsmsg-bridge bridge.toml >>"$work/logs/bridge" 2>&1 &
    has "$1" client messages --to landed --after "$seq" --wait 30 && only_carried dsmsg-bridge || status=1
    kill "$(pgrep -x dsmsg-bridge)" && wait $!
    return "$status"
}

cluster() {
    local number
    must "certificates are made" silently as_user dsmsg certs tls localhost,127.0.0.1
    for number in 1 2 3; do
        as_user dsmsg-node --id "n$number" --port "800$number" --advertise "http://localhost:800$number" --peers "${nodes//https/http}" --data-dir "n$number" \
            --on-follower forward --tls required --tls-cert tls/localhost.pem --tls-key tls/localhost-key.pem \
            --tls-ca tls/ca.pem >"$work/logs/n$number" 2>&1 &
    done
    must "three nodes find each other over TLS" silently client status --all --wait 50
    must "they have their own name" test "$(pgrep -cx dsmsg-node)" -eq 3
    must "a schedule has a time zone" client schedule set noon daily --cron '0 12 * * *' --timezone Asia/Kathmandu tick
    must "noon there is 06:15 UTC" has 06:15 client schedule list noon
    must "a schedule with an alias of a zone is set" client schedule set ticks often --cron '* * * * * *' --timezone US/Eastern 'Grüße'
    must "it ticks" has 'Grüße' client messages --to ticks --after 0 --wait 20
    must "it is removed" client schedule remove ticks often
    must "a worker's command gets the user's variables, and no others" diff \
        <(client work ticks --drain --exec 'env >variables' >/dev/null 2>&1 && grep -vE '^(DSMSG_|PWD|OLDPWD|SHLVL|_=)' "$root$home/variables" | sort) \
        <(printf '%s\n' "${variables[@]}" | grep -v ^DSMSG_ | sort)
    printf '[out]\nto = "webhook"\nqueue = "out"\nurl = "https://localhost:8001/hooks/landed"\nsecret-file = "secret"\n' >"$root$home/bridge.toml"
    must "a bridge makes its secret" as_user DSMSG_CA=tls/ca.pem dsmsg-bridge --create bridge.toml
    must "a hook takes it" client hook create landed --from standard --secret-file secret
    must "the bridge delivers" crosses "by the user's authority" DSMSG_CA=tls/ca.pem SSL_CERT_FILE=tls/ca.pem
}

monitor() {
    local page pages
    Xvfb :77 -screen 0 1280x800x24 -nolisten tcp -nolisten unix -nolock -displayfd 3 3>"$work/display" >"$work/logs/display" 2>&1 &
    must "there is a display" timeout 30 sh -c 'until [ -s "$0" ]; do sleep 0.1; done' "$work/display"
    pages=$(as_user './the monitor/dsmsg-monitor' --help | tr -s ',\n' ' ' | sed -n 's/.*Open this page: \([^.]*\).*/\1/p')
    must "the monitor names its pages" test -n "$pages"
    for page in $pages overview; do # the last picture is kept
        must "the monitor shows $page without a word" shows_monitor --connect "$nodes" --ca tls/ca.pem --page "$page"
    done
    cp "$root$home/monitor.png" "$packages"
}

# shows_monitor OPTION...
shows_monitor() {
    rm -f "$root$home/monitor.png"
    silently as_user DISPLAY=:77 XDG_RUNTIME_DIR="$home/n1" timeout 100 './the monitor/dsmsg-monitor' "$@" --grab monitor.png &&
        [ "$(stat -c %s "$root$home/monitor.png")" -gt 30000 ]
}

# Each library of this host ends a program that loads it, as one for another C library may.
foreign_host() {
    local libraries name
    libraries=$root/usr/lib/$(g++ -print-multiarch)
    mkdir -p "$libraries"/qt6/plugins/platforms "$root/usr/lib/ssl"
    g++ -shared -nostdlib -o "$work/foreign.so" -x c++ - <<<'[[gnu::constructor]] void end() { __builtin_trap(); }' || return
    for name in libnss_foreign.so.2 libc.so.6 libssl.so.3 libGLX_mesa.so.0 libXcursor.so.1 foreign.so; do cp "$work/foreign.so" "$libraries/$name"; done
    cp "$root$home/the monitor/libexec/dsmsg/plugins/platforms/libqxcb.so" "$libraries/qt6/plugins/platforms"
    printf 'hosts: foreign files\npasswd: foreign files\n' >"$root/etc/nsswitch.conf"
    printf 'openssl_conf = a\n[a]\nproviders = b\n[b]\nforeign = c\n[c]\nmodule = %s\nactivate = 1\n' "${libraries#"$root"}/foreign.so" \
        >"$root/usr/lib/ssl/openssl.cnf"
    variables+=("LD_LIBRARY_PATH=${libraries#"$root"}" "QT_PLUGIN_PATH=${libraries#"$root"}/qt6/plugins")
    must "the host's libraries, modules and configuration do no harm" silently client status --all
    must "nor to the monitor, with nodes inside it" shows_monitor --embedded 3

    must "without authorities, no node is trusted" test "$(as_user dsmsg status --timeout 2 >/dev/null 2>&1 || echo refused)" = refused
    for name in Debian:ssl/certs/ca-certificates.crt Fedora:pki/tls/certs/ca-bundle.crt SUSE:ssl/ca-bundle.pem Alpine:ssl/cert.pem; do
        rm -rf "$root"/etc/{ssl,pki}
        install -Dm 644 "$root$home/tls/ca.pem" "$root/etc/${name#*:}"
        must "Qt and the bridge find the authorities of ${name%:*}" crosses "by ${name%:*}"
    done

    cp -r "$root$home/the programs/libexec/dsmsg/zoneinfo" "$work/zoneinfo" && cp "$work/zoneinfo/Asia/Tokyo" "$work/zoneinfo/Asia/Kathmandu" &&
        mkdir -p "$root/usr/share" && mv "$work/zoneinfo" "$root/usr/share" || return
    as_user dsmsg-node --id alone --port 8004 --data-dir alone >"$work/logs/alone" 2>&1 &
    must "a node starts on a host with time zones" client schedule set noon daily --cron '0 12 * * *' --timezone Asia/Kathmandu tick --node 8004
    must "it prefers them" has 03:00 client schedule list noon --node 8004
}

# As README.md says. The service manager takes a notice only from the process that it has started.
installed() {
    local unit program
    mkdir -p "$root/usr/local"
    must "it is installed" chroot "$root" /bin/sh -c "cd '$home/the programs' && $(sed -n 's/^ *sudo cp /cp /p' "$root$home/the programs/README.md")"
    must "/usr/local/lib has no library" test -z "$(find "$root/usr/local/lib" -name '*.so*')"
    for unit in "$root"/usr/local/lib/systemd/system/*.service; do
        program=$(sed -n 's|^ExecStart=\([^ ]*/dsmsg[^ /]*\).*|\1|p' "$unit" | head -n 1)
        [ -z "$program" ] || must "${unit##*/} finds its program" as_user "$program" --version
    done
    must "the node itself says that it is ready" timeout 60 python3 - "$root" <<'END'
import socket, struct, subprocess, sys
manager = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
manager.setsockopt(socket.SOL_SOCKET, socket.SO_PASSCRED, 1)
manager.bind("\0manager")
node = subprocess.Popen(["chroot", sys.argv[1], "/bin/env", "NOTIFY_SOCKET=@manager", "/usr/local/bin/dsmsg-node", "--id", "s", "--port", "0",
                         "--data-dir", "/tmp/s"], stderr=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
while b"READY=1" not in (notice := manager.recvmsg(4096, 64))[0]:
    pass
node.terminate()
sys.exit(struct.unpack("3i", notice[1][0][2])[0] != node.pid or node.wait())
END
}

wheel() {
    local project=$work/a\ project clients=$DSMSG_ROOT/core/client
    mkdir "$project" "$work/tools" && cd "$project" && make_python .venv 3.10 && ln -s "$(command -v rm)" "$work/tools" || return
    must "pip installs the wheel" .venv/bin/python -m pip install --no-index "$packages"/dsmsg_programs-*.whl
    must "Python's fixture finds its node, without a PATH" env -i "PYTHONPATH=$clients/python" .venv/bin/python -B -c '
from dsmsg.testing import Node
with Node() as node:
    assert node.client.send("Hello", "you").seq == 1'
    if command -v node >/dev/null; then
        must "JavaScript's too" env -i "PATH=$work/tools" "$(command -v node)" --input-type=module -e '
const node = await (await import(process.argv[1])).startNode();
await node.client.send("Hello", "you");
await node.close();' "$clients/javascript/testing.js"
    else
        say "Left out: JavaScript's fixture (Node.js is not installed)"
    fi
    must "pip removes it" .venv/bin/python -m pip uninstall --yes dsmsg-programs
    must "nothing is left" test -z "$(find .venv -ipath '.venv/*dsmsg*' -type f)"
}

for step in prepare cluster monitor foreign_host installed wheel; do
    stage "${step//_/ }" "$step" || fail "$step failed; see above."
done
heading "All is well."
