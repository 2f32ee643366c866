#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# clang-tidy on the lines of C++ that a change adds; see --help.
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../common.sh"
# shellcheck source=packaging/scripts/install.sh
. "$DSMSG_ROOT/packaging/scripts/install.sh"
# shellcheck source=packaging/scripts/build.sh
. "$DSMSG_ROOT/packaging/scripts/build.sh"
# shellcheck source=packaging/scripts/checking/base.sh
. "$checking/base.sh"

usage() {
    cat <<END
usage: packaging/scripts/checking/tidy.sh [--analyzer K/N] [BASE]

Runs clang-tidy (.clang-tidy, tests/.clang-tidy) on every line that is new since the commit BASE, in the files that git knows. A
moved line is not new. What was found in a file is remembered, so every clone on this machine checks the same content only once.
$base_help

  --analyzer K/N  the analyzer instead, on the Kth of N shares of the sources outside tests. BASE is then $last_unlinted by default.
Exit codes: 0 nothing was found, 1 something was, or a file could not be checked, 2 wrong usage.
END
}

analyzer=()
if [ "${1:-}" = --analyzer ]; then
    [[ "${2:-}" =~ ^[0-9]+/[1-9][0-9]*$ ]] || usage_error "--analyzer needs two numbers; 1/1 is all."
    analyzer=("$1" "$2")
    shift 2
    [ $# -gt 0 ] || git -C "$DSMSG_ROOT" cat-file -e "$last_unlinted" 2>/dev/null ||
        fail "the commit $last_unlinted is not in this history. Fetch all of it (git fetch --unshallow), or name a commit."
    [ $# -gt 0 ] || set -- "$last_unlinted"
fi
choose_base "$@"
new_lines=$("$checking/new-lines.py" "$base" --code) || fail "the lines that are new since $base_name cannot be found."
if [ -z "$new_lines" ]; then
    say "No line of C++ is new since $base_name."
    exit 0
fi

install_packages build tidy
# Version 22 is the first that does not walk through the headers of Qt, which makes it four times as fast.
program=$(command -v clang-tidy-22 clang-tidy-19 | head -n 1)
[ -n "$program" ] || fail "clang-tidy-22 is not installed, nor clang-tidy-19."
records=$DSMSG_STATE/tidy
[ ! -d "$records" ] || find "$records" -type f -mtime +30 -delete
configure tidy >/dev/null || fail "the preset tidy cannot be configured." # nothing is built
"$checking/tidy-lines.py" --program "$program" --build build/tidy --records "$records" --jobs "$(build_jobs)" "${analyzer[@]}" <<<"$new_lines"
