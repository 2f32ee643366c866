#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds the packages; see --help.
# shellcheck disable=SC2317 # called by stage
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/scripts/common.sh"
# shellcheck source=packaging/scripts/install.sh
. "$DSMSG_ROOT/packaging/scripts/install.sh"
# shellcheck source=packaging/scripts/build.sh
. "$DSMSG_ROOT/packaging/scripts/build.sh"
# shellcheck source=packaging/scripts/packaging/sysroot.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/sysroot.sh"

usage() {
    cat <<END
usage: packaging/build.sh [--arch amd64|arm64] [--monitor no] [--preset release] [KIND...]

Installs what is missing (Debian, Ubuntu), builds once, optimised and without tests, and makes these kinds in build/package/packages:

  deb      dsmsg-node, dsmsg, dsmsg-bridge, dsmsg-monitor and libdsmsg-dev, for the release of the system that this runs on; lintian looks at them
  rpm      the same, with files and dependencies as Fedora has them; made to be installed where it was built on Fedora
  tar      one archive of everything, to be copied to /usr/local; it wants the system's Qt, see README.md in it
  archive  dsmsg-programs: node, command line and bridge with all their libraries, for any Linux
  wheel    the same for pip
  monitor  the monitor with all its libraries, for any Linux
  image    the folder image, which is the root of packaging/container/Containerfile

Without a kind, it makes deb, rpm and tar. The last four take their libraries from Debian's or Ubuntu's packages.
All kinds are built by the distribution's compiler, because they run with its C++ library.

  --arch arm64      for ARM64; on another machine with a cross compiler, in build/package-arm64
  --monitor no      without the monitor, which is half of the build
  --preset release  as ./test.sh builds, less optimised and not hardened: for trials, in build/trial or build/release-arm64

Environment: DSMSG_JOBS, how many compilers at once; DSMSG_APT_SOURCES, a sources.list for the libraries, if the machine's own lacks ARM64.
Exit codes: 0 all made and clean, 1 something failed, and was said; 2 wrong usage.
END
}

own_arch=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
kinds=() arch=$own_arch monitor=yes preset=package
read_options "arch monitor preset @kinds" "$@"
[ "${#kinds[@]}" -gt 0 ] || kinds=(deb rpm tar)
for kind in "${kinds[@]}"; do
    [[ $kind =~ ^(deb|rpm|tar|archive|wheel|monitor|image)$ ]] || usage_error "unknown argument '$kind'."
    [ "$kind$monitor" != monitorno ] || usage_error "the kind monitor does not go with --monitor no."
done
[[ $monitor =~ ^(yes|no)$ ]] || usage_error "--monitor takes yes or no."
[[ $preset =~ ^(package|release)$ ]] || usage_error "--preset takes package or release."
[ "$arch" = "$own_arch" ] || [ "$arch" = arm64 ] || usage_error "this machine builds for $own_arch or arm64, not for '$arch'."

roles=(nodes bridge) programs=(dsmsg-node dsmsg dsmsg-bridge dsmsg-sim dsmsg_completions) with_monitor=OFF
[ "$monitor" = no ] || roles+=(build) with_monitor=ON
[ "${kinds[*]}" = image ] || roles+=(package)
[ "$arch" = "$own_arch" ] || roles+=(cross) preset+=-$arch
[ "$preset" != release ] || preset=trial
folder=$DSMSG_ROOT/build/$preset
packages=$folder/packages

# build_for KIND PREFIX TARGET...: only where files go differs from kind to kind, so that the second one compiles nothing.
build_for() {
    configure "$preset" -DDSMSG_PACKAGE_KIND="$1" -DCMAKE_INSTALL_PREFIX="$2" -DDSMSG_MONITOR="$with_monitor" -DDSMSG_BRIDGE=ON &&
        build "$preset" "${@:3}"
}

# make_packages KIND PREFIX GENERATOR PATTERN: new ones instead of those that are there.
make_packages() {
    local targets=("${programs[@]}" dsmsg_client_package) variables=()
    [ "$monitor" = no ] || targets+=(dsmsg-monitor)
    [ "$arch" = "$own_arch" ] || variables=("DEB_HOST_ARCH=$arch" "DPKG_ADMINDIR=$sysroot/var/lib/dpkg")
    build_for "$1" "$2" "${targets[@]}" && mkdir -p "$packages" || return
    find "$packages" -maxdepth 1 \( -name "$4" -o -name _CPack_Packages \) -exec rm -r {} +
    (cd "$folder" && env "${variables[@]}" cpack -G "$3") && rm -rf "$packages/_CPack_Packages"
}

# make_portable KIND TARGET...
make_portable() { build_for '' /usr/local dsmsg_portable "${@:2}" && "$DSMSG_ROOT/packaging/portable/pack.sh" "$1" "$sysroot" "$folder"; }

make_image() {
    local carried=(dsmsg-node dsmsg dsmsg-bridge)
    build_for '' /usr/local "${carried[@]}" && rm -rf "$packages/image" &&
        "$DSMSG_ROOT/packaging/container/gather.sh" "$sysroot" "$packages/image" "${carried[@]/#/$folder/bin/}"
}

# What lintian may overlook is in packaging/debian/*.lintian-overrides, each with its reason.
check_debs() { lintian --fail-on error,warning "$packages"/*.deb; }

# check_rpms: whether the files are where packaging/rpm/files has them.
check_rpms() {
    local left_out='^#'
    [ "$monitor" = yes ] || left_out+='|[Mm]onitor'
    diff -u --label packaging/rpm/files --label packages <(grep -vE "$left_out" "$DSMSG_ROOT/packaging/rpm/files") \
        <(rpm -qpl "$packages"/*.rpm | grep -vE '^/usr/lib/\.build-id|^/usr/share/icons/hicolor/[0-9]|^/usr/include/dsmsg/core/' |
            sed 's/Targets-release/Targets-relwithdebinfo/' | LC_ALL=C sort)
}

# The suites expect the installation by hand.
[ "$preset" != release-arm64 ] || trap 'cmake "$folder" -DDSMSG_PACKAGE_KIND= -DCMAKE_INSTALL_PREFIX=/usr/local >/dev/null' EXIT
stage "What packages are made with" install_packages "${roles[@]}"
if [ "$arch" != "$own_arch" ] || [[ ${kinds[*]} =~ archive|wheel|monitor|image ]]; then
    stage "Libraries for $arch" make_sysroot "$arch" || fail "the libraries could not be fetched; the message is above."
fi
for kind in "${kinds[@]}"; do
    case "$kind" in
        deb)
            stage "DEB" make_packages deb /usr DEB '*.deb' || fail "the DEB packages could not be made; the message is above."
            stage "lintian" check_debs || fail "lintian found something, above."
            ;;
        rpm)
            stage "RPM" make_packages rpm /usr RPM '*.rpm' || fail "the RPM packages could not be made; the message is above."
            stage "Files of the RPM packages" check_rpms || fail "they are not where packaging/rpm/files says, see above."
            ;;
        tar) stage "Archive for the system's Qt" make_packages tar /usr/local TGZ 'dsmsg-[0-9]*.tar.gz' ;;
        archive | wheel) stage "${kind^} for any Linux" make_portable "$kind" "${programs[@]}" ;;
        monitor) stage "Monitor for any Linux" make_portable monitor dsmsg-monitor ;;
        image) stage "Root of the image" make_image ;;
    esac || fail "the $kind could not be made; the message is above."
done
heading "In build/$preset/packages"
find "$packages" -mindepth 1 -maxdepth 1 -printf '%11s  %f\n' | sort -k 2
