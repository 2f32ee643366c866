# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# Gathers what programs load, for the archive (packaging/portable/pack.sh) and the image (packaging/container/gather.sh). All of it comes
# from `sysroot` (sysroot.sh), and is noted for the list of licences. No program is run, so the architecture does not matter.
# Sourced after common.sh, by a script with `set -e`.

system_libraries=$(dirname "$sysroot"/usr/lib/*/libc.so.6)
triplet=${system_libraries##*/}
carried_files=()
# Qt loads these by name: its driver of SQLite, and TLS.
node_plugins=(sqldrivers/libqsqlite.so tls/libqopensslbackend.so)

# The bridge has this library inside it (app/bridge/kafka/Engine.cmake).
linked_into_bridge=$system_libraries/librdkafka.a

# carry FILE DESTINATION: a file, or the files of a folder. Links become files.
carry() {
    [ -e "$1" ] || fail "$1 is missing. Name its package in packaging/packages/debian.list, with the role carried."
    mkdir -p "$(dirname "$2")"
    cp -rLT "$1" "$2"
    carried_files+=("$1")
}

# loader_of PROGRAM: the path of the dynamic loader that it asks for.
loader_of() { LC_ALL=C readelf --program-headers "$1" | sed -n 's/.*program interpreter: \(.*\)]$/\1/p'; }

# carry_libraries DESTINATION FILE...: all that these programs and plug-ins link with, directly or not.
carry_libraries() {
    local destination=$1 name found next=("${@:2}") names
    while [ "${#next[@]}" -gt 0 ]; do
        names=$(LC_ALL=C readelf --dynamic "${next[@]}" | sed -n 's/.*(NEEDED).*\[\(.*\)]$/\1/p' | sort -u)
        next=()
        for name in $names; do
            [ ! -e "$destination/$name" ] || continue
            found=$system_libraries/$name
            [ -e "$found" ] || found=$(find "$system_libraries" -mindepth 2 -maxdepth 2 -name "$name" -print -quit)
            carry "${found:-$system_libraries/$name}" "$destination/$name"
            next+=("$destination/$name")
        done
    done
}

# carry_zones DESTINATION: the time zones of schedules, without the variants that no schedule can name.
carry_zones() {
    local file
    for file in "$sysroot"/usr/share/zoneinfo/*; do
        case "${file##*/}" in localtime | posix | right) ;; *) carry "$file" "$1/${file##*/}" ;; esac
    done
}

# carry_licences DESTINATION: those of dsmsg and of each package that a file was carried from, and a list of these packages.
carry_licences() {
    local owners package lists=("$sysroot"/var/lib/dpkg/info/*.list)
    owners=$(find -L "${carried_files[@]}" -type f -exec realpath {} + | grep -lFxf - "${lists[@]}" | sed -E 's|.*/||; s/(:.*)?\.list$//' | sort -u)
    mkdir -p "$1"
    cp "$DSMSG_ROOT/LICENSE-GPL" "$1/LICENSE"
    cp -rLT /usr/share/common-licenses "$1/common-licenses" # the packages' files refer to them
    for package in $owners; do cp -L "$sysroot/usr/share/doc/$package/copyright" "$1/$package.copyright"; done
    {
        say "Files of these packages of $(system_name) are included. \`apt-get source SOURCE=VERSION\` fetches a source; the"
        say "distribution's archive of snapshots has the versions that were replaced."
        say ""
        say "PACKAGE=VERSION SOURCE=VERSION"
        # shellcheck disable=SC2016,SC2086 # the variables are dpkg-query's; a word for each package
        dpkg-query --admindir "$sysroot/var/lib/dpkg" -W -f '${Package}=${Version} ${source:Package}=${source:Version}\n' $owners
    } >"$1/packages.txt"
}

system_name() { (. /etc/os-release && say "$PRETTY_NAME"); }
