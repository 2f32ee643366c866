#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Says what a change does to the time that compilers take; see --help.
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../common.sh"
# shellcheck source=packaging/scripts/checking/base.sh
. "$DSMSG_ROOT/packaging/scripts/checking/base.sh"

objects_max=8

usage() {
    cat <<END
usage: packaging/scripts/checking/build-cost.sh [--seconds N] [BASE]

Compiles what has changed since the commit BASE, as it is and as it was, and prints
the processor seconds of both: a header that takes long to read is seen here before everybody waits for it. Of more than
$objects_max objects it takes every nth. Needs a finished build in build/release, and leaves it as it is.
$options_help
Exit codes: 0 measured, left out, or nothing to compare; 1 the commit BASE could not be configured; 2 wrong usage.
END
}

choose_base "$@"

# compile FOLDER OBJECT: once more, to nowhere. Prints the processor milliseconds that it took, or nothing if it did not succeed in time.
compile() {
    local command times TIMEFORMAT='%3U %3S'
    command=$(ninja -C "$1" -t commands -s "$2" | sed -E 's/ -(o|MF) [^ ]+/ -\1 \/dev\/null/g')
    times=$(cd "$1" && { time CCACHE_DISABLE=1 within "$limit_seconds" sh -c "$command" >/dev/null 2>&1; } 2>&1) || return
    times=${times//[.,]/}
    printf '%s\n' $((10#${times% *} + 10#${times#* }))
}

mapfile -t objects < <(changed_objects)
if [ "${#objects[@]}" -eq 0 ]; then
    say "No source has changed that is compiled."
    exit 0
fi

[ "$limit_seconds" -ge 30 ] || out_of_time "$limit_seconds s are too few"
earlier=$(mktemp -d)
trap 'git worktree remove --force "$earlier/tree"; rm -rf "$earlier"' EXIT
git worktree add --quiet --detach "$earlier/tree" "$base" || fail "the commit $base_name cannot be checked out."
cmake --preset release -S "$earlier/tree" >/dev/null || fail "the commit $base_name cannot be configured."
folder=$earlier/tree/build/release

# What is new has nothing to be compared with.
mapfile -t known < <(ninja -C "$folder" -t targets all | sed 's/: [^:]*$//')
mapfile -t both < <(printf '%s\n' "${objects[@]}" | grep -Fxf <(printf '%s\n' "${known[@]}"))
if [ "${#both[@]}" -eq 0 ]; then
    say "All that has changed is new."
    exit 0
fi
step=$(((${#both[@]} + objects_max - 1) / objects_max))
sample=()
for ((i = 0; i < ${#both[@]}; i += step)); do sample+=("${both[$i]}"); done

# What they need first: headers that are precompiled, and what moc makes.
mapfile -t needed < <(printf '%s\n' "${known[@]}" | grep -E "/cmake_pch\.hxx\.gch$")
for object in "${sample[@]}"; do
    target=${object#*CMakeFiles/}
    needed+=("${target%%.dir/*}_autogen")
done
mapfile -t needed < <(printf '%s\n' "${needed[@]}" | sort -u | grep -Fxf <(printf '%s\n' "${known[@]}"))
within "$limit_seconds" ninja -C "$folder" "${needed[@]}" >/dev/null
case $? in
    0) ;;
    124) out_of_time "its headers are not precompiled after $limit_seconds s" ;;
    *) fail "the commit $base_name cannot be prepared." ;;
esac

# Both forms of an object are compiled at the same moment, so the sums can be compared wherever the time ends.
measured=0 now_ms=0 before_ms=0
for object in "${sample[@]}"; do
    exec {other}< <(compile "$folder" "$object")
    now=$(compile build/release "$object")
    read -r before <&"$other"
    exec {other}<&-
    if [ -n "$now" ] && [ -n "$before" ]; then
        measured=$((measured + 1)) now_ms=$((now_ms + now)) before_ms=$((before_ms + before))
    elif [ "$SECONDS" -lt $((limit_seconds - 1)) ]; then
        say "Left out: $object (it does not compile alone in both commits)."
    fi
done
[ "$measured" -eq 0 ] ||
    say "$measured of ${#objects[@]} changed objects take $((now_ms / 1000)) processor seconds to compile. With the commit $base_name they took $((before_ms / 1000))."
[ "$measured" -eq "${#sample[@]}" ] || [ "$SECONDS" -lt $((limit_seconds - 1)) ] ||
    out_of_time "of a sample of ${#sample[@]} objects, $((${#sample[@]} - measured)) are not measured after $limit_seconds s"
