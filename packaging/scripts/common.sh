# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# What run.sh, test.sh and the packaging scripts share: how they speak, how they time a stage, where things are.
# Sourced, never run. Needs bash and coreutils only, because a bare machine has nothing else yet.

DSMSG_ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
checking=$DSMSG_ROOT/packaging/scripts/checking
DSMSG_STATE=${XDG_STATE_HOME:-${HOME:-/root}/.local/state}/dsmsg
suite_backlog=$DSMSG_STATE/suite-backlog # see checking/deadline.py

# Qt wants a UTF-8 locale and complains on every start without one; C.UTF-8 is always there on Debian.
case "${LC_ALL:-${LC_CTYPE:-${LANG:-}}}" in
    *[Uu][Tt][Ff]*8) ;;
    *) export LC_ALL=C.UTF-8 ;;
esac

if [ -t 1 ] && [ -z "${NO_COLOR:-}" ] && [ "${TERM:-dumb}" != dumb ]; then
    bold=$'\e[1m' faint=$'\e[2m' plain=$'\e[0m'
else
    bold='' faint='' plain=''
fi

say() { printf '%s\n' "$*"; }
heading() { printf '\n%s%s%s\n' "$bold" "$*" "$plain"; }
warn() { printf '%s\n' "$*" >&2; }

# fail TEXT...: says what went wrong and what to do, then ends the script.
fail() {
    printf '%s: %s\n' "${0##*/}" "$*" >&2
    exit 1
}

# usage_error TEXT...: one line about a wrong command line.
usage_error() {
    printf '%s: %s Try %s --help.\n' "${0##*/}" "$*" "$0" >&2
    exit 2
}

# read_options "NAME[=VARIABLE]..." ARGUMENT...: each `--NAME VALUE` sets the variable, which by default has the same name. The value of
# an array is split at commas; NAME+=ARRAY appends it instead. If `--` is among the names, the arguments after it go into `options`.
# With @ARRAY among them, arguments that are no options go into that array. --help calls `usage`.
read_options() {
    local known=" $1 " variable
    shift
    while [ $# -gt 0 ]; do
        case "$1" in
            -h | --help) usage && exit 0 ;;
            --) [[ $known == *" -- "* ]] && options=("${@:2}") && return ;;
            [!-]*) [[ $known =~ @([a-z_]+) ]] && append_to "${BASH_REMATCH[1]}" "$1" && shift && continue ;;
        esac
        [[ $1 == --[a-z]* && $known =~ \ "${1#--}"([+]?=([a-z_]+))?\  ]] || usage_error "unknown argument '$1'."
        [ $# -gt 1 ] || usage_error "$1 needs a value."
        variable=${BASH_REMATCH[2]:-${1#--}}
        if [[ ${BASH_REMATCH[1]} == +* ]]; then
            append_to "$variable" "$2"
        elif [[ ${!variable@a} == *a* ]]; then
            IFS=, read -r -a "${variable?}" <<<"$2"
        else
            printf -v "$variable" %s "$2"
        fi
        shift 2
    done
}

# append_to ARRAY VALUE
append_to() {
    local -n named_array=$1
    named_array+=("$2")
}

# stage NAME COMMAND...: runs a command under a heading and says how long it took.
stage() {
    local name=$1 begin=$SECONDS status=0
    shift
    heading "$name"
    "$@" || status=$?
    say "${faint}${name}: $((SECONDS - begin)) s${plain}"
    return "$status"
}
