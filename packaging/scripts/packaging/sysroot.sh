# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# The libraries of one architecture, unpacked in build/sysroot-ARCH: what the archive and the image carry, and what the cross compiler
# links with (packaging/cmake/Arm64.cmake). They come from this machine's sources of apt, so they fit its compiler and its tools of Qt.
# No root is needed, and the machine's own packages stay as they are. Sourced after install.sh.

# sysroot_apt ARGUMENT...: apt-get for a system of that architecture on which nothing is installed.
sysroot_apt() {
    apt-get -qq -o "APT::Architecture=$sysroot_arch" -o "APT::Architectures=$sysroot_arch" -o Acquire::Languages=none -o Acquire::Retries=3 \
        -o "APT::Sandbox::User=$(id -un)" -o Debug::NoLocking=1 -o Dir::State::status=/dev/null -o "Dir::State=$sysroot.apt" \
        -o "Dir::Cache=$sysroot.apt" ${DSMSG_APT_SOURCES:+-o "Dir::Etc::SourceList=$DSMSG_APT_SOURCES" -o Dir::Etc::SourceParts=-} "$@"
}

# unpack_package FILE: its files, and what dpkg-query and dpkg-shlibdeps read about it. None of its scripts runs.
unpack_package() {
    local database=$sysroot/var/lib/dpkg name part file
    name=$(dpkg-deb --field "$1" Package)
    [ "$(dpkg-deb --field "$1" Multi-Arch)" != same ] || name+=:$sysroot_arch
    # The list has the paths at which the files really are.
    dpkg-deb --fsys-tarfile "$1" | tar -xvC "$sysroot" --keep-directory-symlink --no-same-owner --quoting-style=literal |
        sed -E '\|/$|d; s#^\./(usr/)?(bin|lib|lib64|sbin)/#./usr/\2/#' | while IFS= read -r file; do printf '%s\n' "$sysroot${file#.}"; done \
        >"$database/info/$name.list" || return
    for part in shlibs symbols; do
        dpkg-deb --info "$1" "$part" >"$database/info/$name.$part" 2>/dev/null || rm "$database/info/$name.$part"
    done
    printf '%s\nStatus: install ok installed\n\n' "$(dpkg-deb --field "$1")" >>"$database/status"
}

# make_sysroot ARCH: with the libraries of the list, in their newest versions. Leaves its path in `sysroot`.
make_sysroot() {
    local names wanted file target
    sysroot_arch=$1 sysroot=$(realpath -m "$DSMSG_ROOT/build/sysroot-$1")
    mkdir -p "$sysroot.apt"/{lists,archives}/partial || return
    sysroot_apt update || warn "apt-get update failed; going on with the package lists that are there."
    mapfile -t names < <(packages_for build run monitor carried | grep -vE '^(g\+\+|cmake|ninja-build|ccache|pkg-config|libgl1-mesa-dri)$')
    mapfile -t names < <(known_names "${names[@]}")
    wanted=$sysroot$'\n'$(sysroot_apt install --print-uris --no-install-recommends "${names[@]}" | cut -d ' ' -f 2 | sort) ||
        fail "apt has no packages for $1. If this machine's sources lack them, as Ubuntu's do, name a sources.list in DSMSG_APT_SOURCES."
    [ "$(cat "$sysroot/installed" 2>/dev/null)" != "$wanted" ] || return 0
    rm -rf "$sysroot"
    mkdir -p "$sysroot"/{var/lib/dpkg/info,usr/{bin,lib,lib64,sbin}} && ln -s usr/{bin,lib,lib64,sbin} "$sysroot" || return
    echo 1 >"$sysroot/var/lib/dpkg/info/format"
    sysroot_apt install --download-only --no-install-recommends "${names[@]}" &&
        for file in "$sysroot.apt"/archives/*.deb; do unpack_package "$file" || wanted=''; done || wanted=''
    sysroot_apt clean
    [ -n "$wanted" ] || return
    # An absolute link would lead to this machine's own file.
    while IFS= read -r -d '' file && IFS= read -r -d '' target; do
        ln -sfn "$(realpath -ms --relative-to "${file%/*}" "$sysroot$target")" "$file"
    done < <(find "$sysroot" -type l -lname '/*' -printf '%p\0%l\0')
    printf '%s\n' "$wanted" >"$sysroot/installed"
}
