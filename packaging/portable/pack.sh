#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: pack.sh archive|wheel|monitor SYSROOT BUILD
#
# Makes programs that run on any Linux, in BUILD/packages. Run by packaging/build.sh. Beside what `cmake --install` makes, they have:
#
#   bin/NAME                    Launcher.cpp
#   libexec/dsmsg/loader/NAME   the dynamic loader
#   libexec/dsmsg/lib           the real programs, their libraries, Fence.cpp and Surroundings.cpp
#   libexec/dsmsg/...           what the libraries load by name
set -eu -o pipefail
umask 022
kind=$1 sysroot=$2 build=$3

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../scripts/common.sh"
# shellcheck source=packaging/scripts/packaging/carry.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/carry.sh"

here=$DSMSG_ROOT/packaging/portable
version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$build/CMakeCache.txt")
name=dsmsg-programs components=(node cli bridge)
[ "$kind" != monitor ] || name=dsmsg-monitor components=(monitor)
work=$(mktemp -d "$build/packing.XXXXXX")
trap 'rm -rf "$work"' EXIT
folder=$work/$name-$version-linux-${triplet%%-*}
private=$folder/libexec/dsmsg

carry_plugins() {
    local plugin
    for plugin in "$@"; do carry "$system_libraries/qt6/plugins/$plugin" "$private/plugins/$plugin"; done
}

carry_for_monitor() {
    local file wayland=("$system_libraries"/qt6/plugins/platforms/libqwayland{,-generic}.so)
    carry_plugins platforms/libq{xcb,offscreen}.so platforminputcontexts iconengines/libqsvgicon.so imageformats/libqsvg.so \
        wayland-shell-integration/libxdg-shell.so wayland-decoration-client
    for file in "${wayland[@]}"; do [ ! -e "$file" ] || carry_plugins "platforms/${file##*/}"; done # renamed in Qt 6.10
    for file in Qt QtCore QtQml QtQuick; do carry "$system_libraries/qt6/qml/$file" "$private/qml/$file"; done
    rm -rf "$private"/qml/QtQuick/Controls/{Imagine,Material,Universal,designer}
    find "$private/qml" -name '*.qmltypes' -delete
    carry "$system_libraries/libsecret-1.so.0" "$private/lib/libsecret-1.so.0" # QtKeychain loads it by name
    for file in "$sysroot"/usr/share/fonts/truetype/{dejavu/DejaVuSans{,Mono}{,-Bold},roboto/unhinted/RobotoTTF/Roboto-{Regular,Italic,Medium,Bold}}.ttf; do
        carry "$file" "$private/fonts/${file##*/}"
    done
    cp "$here/fonts.conf" "$private/fonts"
    install -Dm 644 "$DSMSG_ROOT/resources/icons/LICENSE" "$folder/share/licenses/$name/LICENSE.icons"
    ln -s bin/dsmsg-monitor "$folder/dsmsg-monitor"
}

for component in "${components[@]}"; do cmake --install "$build" --component "$component" --prefix "$folder" --strip >/dev/null; done
mkdir -p "$private"/{lib,loader} "$build/packages"
programs=()
for program in "$folder"/bin/*; do
    programs+=("${program##*/}")
    carry "$sysroot$(loader_of "$program")" "$private/loader/${program##*/}"
    mv "$program" "$private/lib"
    "$triplet-strip" -o "$program" "$build/packaging/portable/launcher"
done
for part in fence surroundings; do "$triplet-strip" -o "$private/lib/$part.so" "$build/packaging/portable/$part.so"; done
# Without it, Qt would also look at the host's plug-ins.
printf '[Paths]\nPrefix = ..\n' >"$private/loader/qt.conf"
carry_plugins "${node_plugins[@]}"
carry "$sysroot/usr/lib/locale/C.utf8/LC_CTYPE" "$private/locale/C.utf8/LC_CTYPE"
carry_zones "$private/zoneinfo"
if [ "$kind" = monitor ]; then
    carry_for_monitor
else
    carry "$system_libraries/sasl2/libgssapiv2.so" "$private/sasl2/libgssapiv2.so" # for Kafka with Kerberos
    carried_files+=("$linked_into_bridge")
fi
mapfile -t loaded < <(find "$private" -type f \( -path "$private/lib/*" -o -name '*.so' \))
carry_libraries "$private/lib" "${loaded[@]}"
carry_licences "$folder/share/licenses/$name"

folders=$(find "$folder" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' | sort | paste -sd ' ')
listed=$(printf '%s, ' "${programs[@]}")
sed "s|@VERSION@|$version|; s|@NAME@|$name|; s|@PROGRAMS@|${listed%, }|; s|@FIRST@|${programs[0]}|; s|@FOLDERS@|$folders|; s|@SYSTEM@|$(system_name)|" \
    "$here/README.md.in" >"$folder/README.md"

if [ "$kind" = wheel ]; then
    python3 "$here/make-wheel.py" "$folder" "$version" "${triplet%%-*}" "$build/packages"
else
    tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -czf "$build/packages/${folder##*/}.tar.gz" "${folder##*/}"
fi
