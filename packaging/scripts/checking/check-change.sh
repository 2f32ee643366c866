#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Checks the lines that a change adds; see --help. What stood before is left alone.
# shellcheck disable=SC2317 # the functions are called by check()
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../common.sh"
# shellcheck source=packaging/scripts/checking/base.sh
. "$DSMSG_ROOT/packaging/scripts/checking/base.sh"
# shellcheck source=packaging/scripts/build.sh
. "$DSMSG_ROOT/packaging/scripts/build.sh"

last_unlinted=2f69449 # the Python and JavaScript files of this commit are not linted

usage() {
    cat <<END
usage: packaging/scripts/checking/check-change.sh [--seconds N] [BASE]

Checks what changed since the commit BASE, in the files that git knows:
  C++         clang-format and clang-tidy (.clang-tidy, tests/.clang-tidy) on new lines; a moved line is not new
  shell       shellcheck
  Python      ruff or flake8; mypy, outside tests
  JavaScript  eslint; tsc, outside tests
QML is checked by the suite monitor_qmllint. clang-tidy begins with the latest changes, and remembers the files that have
passed. It takes 2 to 20 processor seconds a source, and its analyzer 10 more outside tests.
$options_help
Exit codes: 0 nothing was found, 1 something was, 2 wrong usage, 3 nothing was found, but a tool or time was missing.
END
}

choose_base "$@"

# changed PATTERN...: files that are there now.
changed() { git diff --name-only --no-renames --diff-filter=d "$base" -- "$@"; }

# changed_and_linted PATTERN...: the same without the files of the last unlinted commit, under whatever name.
changed_and_linted() {
    changed "$@" | grep -vFxf <(git diff --name-only -M -l0 --diff-filter=MR "$last_unlinted" -- "$@" 2>/dev/null)
}

failed=0 incomplete=0
# find_tool NAME...: leaves the first that is installed in `tool`; says what is missing otherwise.
find_tool() {
    local name
    for name in "$@"; do
        if tool=$(command -v "$name"); then return 0; fi
    done
    name=$*
    say "Left out: ${name// / or } (not installed)."
    incomplete=1
    return 1
}

# check TITLE COMMAND...: its output is shown when it finds something.
check() {
    local title=$1 output
    shift
    if output=$("$@" 2>&1); then
        say "$title: nothing found"
    else
        say "$title:"
        printf '%s\n' "$output"
        failed=1
    fi
}

# Prints what it would change, and fails then.
format_lines() {
    local file ranges status=0
    while IFS=$'\t' read -r file ranges; do
        read -r -a ranges <<<"$ranges"
        clang-format "${ranges[@]/#/--lines=}" "$file" | diff -U0 --label "$file" --label "$file" "$file" - || status=1
    done <<<"$new_lines"
    return "$status"
}

# The tree is configured for clang-tidy, and nothing is built.
tidy_lines() {
    local passed=$DSMSG_STATE/passed-tidy
    [ ! -d "$passed" ] || find "$passed" -type f -mtime +30 -delete
    configure tidy -DDSMSG_CLANG_TIDY="$tool" >/dev/null || return 1
    packaging/scripts/checking/tidy-lines.py --program "$tool" --build build/tidy --passed "$passed" \
        --jobs "$(build_jobs)" --seconds $((limit_seconds - SECONDS)) <<<"$new_lines"
}

new_lines=$(packaging/scripts/checking/new-lines.py "$base") || fail "the lines that are new since $base_name cannot be found."
mapfile -t scripts < <(changed '*.sh' .ci/run)
mapfile -t python < <(changed_and_linted '*.py')
mapfile -t javascript < <(changed_and_linted '*.js' '*.mjs' '*.cjs')

say "Changes since $base_name:"
if [ -n "$new_lines" ] && find_tool clang-format; then
    check "clang-format" format_lines
fi
if [ "${#scripts[@]}" -gt 0 ] && find_tool shellcheck; then
    check "shellcheck" shellcheck -x "${scripts[@]}"
fi
if [ "${#python[@]}" -gt 0 ] && find_tool ruff flake8; then
    case "$tool" in *flake8) options=(--max-line-length 100) ;; *) options=(check) ;; esac
    check "${tool##*/}" "$tool" "${options[@]}" "${python[@]}"
fi
mapfile -t typed < <(printf '%s\n' "${python[@]}" | grep -vE '^(tests/|$)')
if [ "${#typed[@]}" -gt 0 ] && find_tool mypy; then
    # The examples use the client.
    check "mypy" env MYPYPATH="$DSMSG_ROOT/core/client/python" mypy --strict --cache-dir build/mypy "${typed[@]}"
fi
if [ "${#javascript[@]}" -gt 0 ] && find_tool eslint; then
    check "eslint" eslint --config packaging/scripts/checking/eslint.config.mjs "${javascript[@]}"
fi
# All that is typed is one project: the client, and the examples that use it.
if [ -n "$(changed '*.js' '*.d.ts' '*/tsconfig.json' ':!tests')" ] && find_tool tsc; then
    check "tsc" tsc --project core/client/javascript
fi
# Last, because it takes the rest of the time.
if [ -n "$new_lines" ] && find_tool clang-tidy-{19,18,17,16}; then
    tidy_lines
    case $? in
        0) ;;
        3)
            say "To check the rest: packaging/scripts/checking/check-change.sh $base_name"
            incomplete=1
            ;;
        *) failed=1 ;;
    esac
fi
exit $((failed ? 1 : incomplete ? 3 : 0))
