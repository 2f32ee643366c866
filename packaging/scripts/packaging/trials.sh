# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2154 # variables are shared with the scripts that source this
#
# The steps of a check that ends at its first failure. Logs are in "$work/logs". Sourced after common.sh.

# must WHAT COMMAND...: it must succeed. When it does not, shows what it said, and the ends of the logs.
must() {
    local what=$1 said
    shift
    said=$("$@" 2>&1) && say "- $what" && return
    tail -n 10 "$work"/logs/* >&2
    fail "$what: not so. $* said:"$'\n'"$said"
}

# has TEXT COMMAND...: whether the command's output contains TEXT.
has() {
    local said
    said=$("${@:2}" 2>&1)
    say "$said"
    [[ "$said" == *"$1"* ]]
}
