#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: gather.sh ROOT PROGRAM...
#
# Makes the root of an image: the programs without debug information, all that they load, the public certificate authorities, a folder
# for the data, and a shell with the usual tools for whoever looks into a container.
set -eu
root=$1
shift

mkdir -p "$root/etc" "$root/usr/bin" "$root/usr/lib/locale" "$root/usr/lib64" "$root/var/lib/dsmsg"
mkdir -m 1777 "$root/tmp"
ln -s usr/bin usr/lib usr/lib64 "$root"

for program in "$@"; do
    strip -o "$root/usr/bin/$(basename "$program")" "$program"
done
cp /bin/busybox "$root/usr/bin"
for tool in $(busybox --list); do
    [ "$tool" = busybox ] || ln -s busybox "$root/usr/bin/$tool"
done

# Qt loads these by name: its driver of SQLite, and TLS. ldd names them, too, as it does with several files.
set -- "$@" /usr/lib/*/qt6/plugins/sqldrivers/libqsqlite.so /usr/lib/*/qt6/plugins/tls/libqopensslbackend.so
# For Kerberos librdkafka runs kinit, and Cyrus SASL loads a plug-in. The other mechanisms of SASL are built into librdkafka.
cp /usr/bin/kinit "$root/usr/bin"
set -- "$@" /usr/bin/kinit /usr/lib/*/sasl2/libgssapiv2.so
ldd "$@" /bin/busybox | grep -o '/[^ ]*\.so[^ :]*' | sort -u | xargs cp -L --parents -t "$root"
cp -r /usr/lib/locale/C.utf8 "$root/usr/lib/locale"

# The time zones of schedules, without the variants that no schedule can name.
cp -a --parents /usr/share/zoneinfo "$root"
for variant in localtime posix right; do
    rm -rf "${root:?}/usr/share/zoneinfo/$variant"
done

# Qt looks for the authorities in /etc/ssl/certs. The engines of the bridge leave it to OpenSSL, which looks in /usr/lib/ssl.
cp --parents /etc/ssl/certs/ca-certificates.crt "$root"
mkdir "$root/usr/lib/ssl"
ln -s /etc/ssl/certs/ca-certificates.crt "$root/usr/lib/ssl/cert.pem"

printf 'root:x:0:0::/:/bin/sh\ndsmsg:x:10001:10001::/tmp:/bin/sh\n' >"$root/etc/passwd"
printf 'root:x:0:\ndsmsg:x:10001:\n' >"$root/etc/group"
printf 'hosts: files dns\n' >"$root/etc/nsswitch.conf"
