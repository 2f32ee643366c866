#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Proves the image of packaging/container: builds it and runs clusters of it. See --help.
# shellcheck disable=SC2034,SC2317 # suite and root are for bare-root.sh; called by stage and trap
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/scripts/common.sh"
# shellcheck source=packaging/scripts/install.sh
. "$DSMSG_ROOT/packaging/scripts/install.sh"
# shellcheck source=packaging/scripts/packaging/bare-root.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/bare-root.sh"

base=debian:12-slim # of the Containerfile
size_max=120000000

usage() {
    cat <<END
usage: packaging/check-container.sh [--debootstrap]

Builds the image dsmsg with podman, and does the first steps of docs/TUTORIAL.md with the nodes that compose.yaml and kubernetes.yaml describe: they
find each other, take messages, lose their leader, get it back at another address, and stop cleanly.

  --debootstrap  make the image $base of Debian's packages, where no registry can be reached

The containers run in namespaces that the script makes itself, so that no engine has to work here. The first build takes ten minutes, the rest
half a minute. Needs root. Exit codes: 0 all is well, 1 not so, 2 wrong usage.
END
}

bootstraps=''
for argument in "$@"; do
    case "$argument" in
        --debootstrap) bootstraps=yes ;;
        -h | --help)
            usage
            exit 0
            ;;
        *) usage_error "unknown argument '$argument'." ;;
    esac
done
[ "$(id -u)" -eq 0 ] || fail "must be root, to make networks and mounts."

make_base() {
    podman image exists "$base" && return
    require_bare_root
    suite=bookworm root=$(mktemp -d "${TMPDIR:-/var/tmp}/dsmsg-root.XXXXXX") || return
    chmod 755 "$root"
    # shellcheck disable=SC2064 # the folder is expanded now, on purpose
    trap "rm -rf --one-file-system '$root'" EXIT
    make_root ca-certificates && tar -C "$root" -c . | podman import - "$base"
}

build_image() {
    # In a chroot, which works where containers do not; and in the format of Docker, because the other one has no health check.
    podman build --isolation chroot --network host --format docker -t dsmsg -f "$DSMSG_ROOT/packaging/container/Containerfile" "$DSMSG_ROOT"
}

# try_image FILE: runs the nodes that FILE describes.
try_image() {
    local image variables work health status=0
    health=$(podman image inspect --format '{{index .HealthCheck.Test 1}}' dsmsg) || return
    mapfile -t variables < <(podman image inspect --format '{{range .Config.Env}}{{println .}}{{end}}' dsmsg | grep .)
    image=$(podman image mount dsmsg) && work=$(mktemp -d "${TMPDIR:-/var/tmp}/dsmsg-containers.XXXXXX") && chmod 755 "$work" || return
    unshare --mount --pid --net --fork --kill-child --mount-proc "$DSMSG_ROOT/packaging/scripts/packaging/try-container.sh" \
        "$DSMSG_ROOT/packaging/container/$1" "$work" "$image" "$health" "${variables[@]}" || status=$?
    rm -rf --one-file-system "$work"
    podman image unmount dsmsg >/dev/null
    return "$status"
}

stage "Packages" install_packages container
[ -z "$bootstraps" ] || stage "$base of Debian's packages" make_base || fail "the base image could not be made; see above."
stage "Image" build_image || fail "the image could not be built; see above."
size=$(podman image inspect --format '{{.Size}}' dsmsg)
say "The image has $((size / 1000000)) MB."
[ "$size" -lt "$size_max" ] || fail "it must have less than $((size_max / 1000000))."
for file in compose.yaml kubernetes.yaml; do try_image "$file" || exit 1; done
heading "All is well."
