# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# The commit that a change is compared with: the newest one that has passed CI. Sourced after common.sh.
#
# CI starts from a fresh clone, and many commits arrive at once. Two records name commits that have passed: a list that CI keeps on its
# machine, and .ci/checked for a machine without that list. A record that is lost or old makes the range longer, never shorter.

last_unlinted=2f69449 # what stood at this commit is not linted
passed_commits=$DSMSG_STATE/passed-commits
base_help="BASE is by default DSMSG_CHECKED, or else the newest commit that has passed CI (.ci/checked, and a list on CI's machine)."

# checked_commit: prints the base of everything that CI has not seen.
checked_commit() {
    local commit
    if [ -n "${DSMSG_CHECKED:-}" ]; then
        git rev-parse --quiet --verify "$DSMSG_CHECKED^{commit}" || fail "DSMSG_CHECKED names '$DSMSG_CHECKED', which is no commit."
        return
    fi
    commit=$(grep -m 1 -Fxf <(cat .ci/checked "$passed_commits" 2>/dev/null) <(git rev-list --topo-order HEAD)) ||
        fail "the commit in .ci/checked is not in this history. Fetch all of it (git fetch --unshallow), or name a commit in DSMSG_CHECKED."
    printf '%s\n' "$commit"
}

# record_passed: adds HEAD to the list, unless the checks saw other files or another range than the records give.
record_passed() {
    [ -z "${DSMSG_CHECKED:-}" ] && git diff --quiet HEAD || return 0
    mkdir -p "$DSMSG_STATE" && git rev-parse HEAD >>"$passed_commits"
    [ ! -s "$suite_backlog" ] || return 0 # another machine would not know of the postponed suites
    say "Everything up to this commit is checked. To tell other machines, the next change can begin with:"
    say "  echo $(git rev-parse HEAD) >.ci/checked"
}

# choose_base [BASE]: reads the command line of a script that has a function `usage`. Leaves the commit in `base`, its short name in
# `base_name`, and the shell in the project's root.
choose_base() {
    case "${1:-}" in
        -h | --help)
            usage
            exit 0
            ;;
        -*) usage_error "unknown argument '$1'." ;;
    esac
    [ $# -le 1 ] || usage_error "one commit at most."
    cd "$DSMSG_ROOT" || exit
    if [ $# -eq 1 ]; then
        base=$(git rev-parse --quiet --verify "$1^{commit}") || usage_error "there is no commit '$1'."
    else
        base=$(checked_commit) || exit
    fi
    local unknown
    unknown=$(git ls-files --others --exclude-standard | head -n 5 | paste -sd ' ')
    [ -z "$unknown" ] || warn "Files that git does not know are not checked; add them with git add -N: $unknown"
    base_name=$(git rev-parse --short "$base")
}
