#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds programs of an older commit into DIR/COMMIT/build/bin, unless they are there.
set -eu -o pipefail

[ $# -ge 3 ] || { echo "usage: tests/upgrade/build-older.sh COMMIT DIR PROGRAM..." >&2 && exit 2; }
commit=$1 tree=$2/$1
shift 2
for program; do
    [ -x "$tree/build/bin/$program" ] && continue
    mkdir -p "$tree"
    git -C "$(dirname "${BASH_SOURCE[0]}")/../.." archive "$commit" | tar -x -C "$tree"
    cmake -S "$tree" -B "$tree/build" -G Ninja -DCMAKE_BUILD_TYPE=Release -DBUILD_TESTING=OFF
    cmake --build "$tree/build" --target "$program"
done
