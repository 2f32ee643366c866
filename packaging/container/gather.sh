#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: gather.sh SYSROOT ROOT PROGRAM...
#
# Makes the root of an image: the programs without debug information, all that they load, the public certificate authorities, a folder
# for the data, and a shell with the usual tools for whoever looks into a container. Run by packaging/build.sh image.
set -eu -o pipefail
umask 022
sysroot=$1 root=$2
shift 2

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../scripts/common.sh"
# shellcheck source=packaging/scripts/packaging/carry.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/carry.sh"

mkdir -p "$root/etc" "$root/usr/bin" "$root/usr/lib" "$root/usr/lib64" "$root/var/lib/dsmsg"
mkdir -m 1777 "$root/tmp"
ln -s usr/bin usr/lib usr/lib64 "$root"

for program in "$@"; do
    "$triplet-strip" -o "$root/usr/bin/${program##*/}" "$program"
done
# For Kerberos librdkafka runs kinit, and Cyrus SASL loads a plug-in. The other mechanisms of SASL are built into librdkafka.
loaded=(usr/bin/busybox usr/bin/kinit "usr/lib/$triplet/sasl2/libgssapiv2.so" "${node_plugins[@]/#/usr/lib/$triplet/qt6/plugins/}")
loader=$(loader_of "$1")
for file in "${loaded[@]}" "${loader#/}" usr/lib/locale/C.utf8; do carry "$sysroot/$file" "$root/$file"; done
carry_libraries "$root/usr/lib/$triplet" "$@" "${loaded[@]/#/$root/}"
carry_zones "$root/usr/share/zoneinfo"

busybox=("$root$loader" --library-path "$root/usr/lib/$triplet" "$root/usr/bin/busybox")
[ "${triplet%%-*}" = "$(uname -m)" ] || busybox=("qemu-${triplet%%-*}-static" "${busybox[@]}")
tools=$("${busybox[@]}" --list)
for tool in $tools; do
    [ "$tool" = busybox ] || ln -s busybox "$root/usr/bin/$tool"
done

# Qt looks for the authorities in /etc/ssl/certs. The engines of the bridge leave it to OpenSSL, which looks in /usr/lib/ssl.
mkdir -p "$root/etc/ssl/certs" "$root/usr/lib/ssl"
carried_files+=("$sysroot/usr/share/ca-certificates" "$linked_into_bridge")
awk 1 "$sysroot"/usr/share/ca-certificates/mozilla/*.crt >"$root/etc/ssl/certs/ca-certificates.crt"
ln -s /etc/ssl/certs/ca-certificates.crt "$root/usr/lib/ssl/cert.pem"
carry_licences "$root/usr/share/licenses/dsmsg"

printf 'root:x:0:0::/:/bin/sh\ndsmsg:x:10001:10001::/tmp:/bin/sh\n' >"$root/etc/passwd"
printf 'root:x:0:\ndsmsg:x:10001:\n' >"$root/etc/group"
printf 'hosts: files dns\n' >"$root/etc/nsswitch.conf"
