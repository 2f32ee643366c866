#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: reuse-object.sh COMPILER ARGUMENT...
#
# Stands in the place of ccache while speed-change.sh builds an earlier commit. An object that the change has not touched is taken from
# build/release: most changes leave most objects as they are, and a whole build takes minutes. DSMSG_CHANGED is a file that names the others.
set -u

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
earlier=${PWD%/build/release}
source=${!#}
object=''
for ((i = 1; i < $#; i++)); do
    if [ "${!i}" = -o ]; then
        next=$((i + 1))
        object=${!next}
    fi
done

# same_source: a generated source names those that are compiled as one, and the earlier commit may have had others.
same_source() {
    [[ "$source" != "$PWD"/* ]] ||
        sed "s|$earlier/|$root/|g" "$source" | cmp -s - "$root/build/release/${source#"$PWD"/}"
}

if [ -f "$root/build/release/$object" ] && ! grep -qFx -- "$object" "$DSMSG_CHANGED" && same_source; then
    exec cp "$root/build/release/$object" "$object"
fi
ccache=$(command -v ccache)
exec ${ccache:+"$ccache"} "$@"
