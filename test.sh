#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Installs what is missing, builds, and runs every test; see --help.
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/packaging/scripts/common.sh"
# shellcheck source=packaging/scripts/install.sh
. "$DSMSG_ROOT/packaging/scripts/install.sh"
# shellcheck source=packaging/scripts/build.sh
. "$DSMSG_ROOT/packaging/scripts/build.sh"

usage() {
    cat <<END
usage: ./test.sh [--full] [-- CTEST ARGUMENTS]

Installs what is missing (Debian, Ubuntu), builds, and runs every suite, in about an hour on two cores. Says how long
each stage took. Ends with the summary of ctest, a list of what was skipped and why, and the exit code of ctest.

  --full    first also: the suites of base, raft, messaging and the simulator under ThreadSanitizer, all suites under
            AddressSanitizer and UBSan, a long simulation, the long form of the generated requests, queues
            with millions of jobs, and five minutes of each fuzzer; tests that kill at intervals go on
            for two minutes. About six hours on two cores
  --        what follows goes to ctest, for example: ./test.sh -- -R raft

Environment: DSMSG_JOBS, how many compilers at once; DSMSG_SEEDS, how many seeds the long simulation runs (10000);
             DSMSG_FUZZ_SECONDS, how long each fuzzer of --full hunts (300).
Exit codes: 0 all passed, 1 or ctest's own when something failed, 2 wrong usage.
END
}

full='' ctest_arguments=()
while [ $# -gt 0 ]; do
    case "$1" in
        --full) full=yes ;;
        --)
            shift
            ctest_arguments=("$@")
            break
            ;;
        -h | --help)
            usage
            exit 0
            ;;
        *) usage_error "unknown argument '$1'." ;;
    esac
    shift
done

reports=() not_run=()

# run_tests PRESET REPORT [CTEST ARGUMENT...]: two a core, because most of them wait for elections most of the time, and one that
# computes (dsmsg_busy_tests). The report keeps all output, for the list of skips.
run_tests() {
    local preset=$1 report=$DSMSG_ROOT/build/$1/$2.xml
    shift 2
    rm -f "$report"
    reports=("$report" "${reports[@]}") # the last one counts for a suite, and the runs of --full skip less
    (cd "$DSMSG_ROOT" && ctest --preset "$preset" -j $((2 * $(nproc) + 1)) --no-tests=error --output-junit "$report" \
        --test-output-size-passed 100000000 --test-output-size-failed 100000000 "$@")
}

# ThreadSanitizer warns falsely on every queued call inside Debian's Qt, so it gets the layers that use none,
# and base without the two suites that do.
thread_sanitizer() {
    local folder targets=(dsmsg-sim) folders=() status=0
    for folder in base raft messaging sim; do
        [ -f "$DSMSG_ROOT/tests/$folder/CMakeLists.txt" ] || continue
        folders+=("$folder")
        targets+=("tests/$folder/all")
    done
    not_run+=(--also "ThreadSanitizer warns falsely on Qt's queued calls"
        "its run of epoll_dispatcher, host_addresses, and all folders but ${folders[*]}")
    configure tsan && build tsan "${targets[@]}" || return
    for folder in "${folders[@]}"; do
        ctest --test-dir "$DSMSG_ROOT/build/tsan/tests/$folder" -j "$(nproc)" --output-on-failure \
            -E '^(epoll_dispatcher|host_addresses)$' || status=1
    done
    return "$status"
}

address_sanitizer() {
    configure asan && build asan && run_tests asan tests
}

# With a larger cache of free blocks, malloc costs the simulator much less.
long_simulation() {
    GLIBC_TUNABLES=$(<"$DSMSG_ROOT/tests/sim/malloc-tunables.txt") \
        "$DSMSG_ROOT/build/release/bin/dsmsg-sim" --seeds "1..${DSMSG_SEEDS:-10000}" --jobs "$(nproc)"
}

long_requests() {
    python3 -B "$DSMSG_ROOT/tests/requests/main.py" "$DSMSG_ROOT/build/release/bin" --long --seeds 1..4
}

long_queues() {
    DSMSG_TEST_FULL=1 run_tests release long-queues -R '^limits_|^monitor_queues_protected|^teams_audit'
}

fuzzing() {
    "$DSMSG_ROOT/tests/fuzz/run.sh" --seconds "${DSMSG_FUZZ_SECONDS:-300}"
}

stage "Packages" install_packages build run test
stage "Configure" configure release || fail "the configuration failed; the message is above."
stage "Build" build release || fail "the build failed; its message is above."
failed=()
if [ -n "$full" ]; then
    export DSMSG_TEST_KILLS=24 DSMSG_TEST_KILL_EVERY_MS=5000 # two minutes of each test that kills at intervals
    stage "ThreadSanitizer" thread_sanitizer || failed+=("ThreadSanitizer")
    stage "AddressSanitizer and UBSan" address_sanitizer || failed+=("AddressSanitizer and UBSan")
    stage "Long simulation" long_simulation || failed+=("long simulation")
    stage "Generated requests" long_requests || failed+=("generated requests")
    stage "Long queues" long_queues || failed+=("long queues")
    stage "Fuzzing" fuzzing || failed+=("fuzzing")
    if [ "${#failed[@]}" -gt 0 ]; then
        (IFS=, && warn "FAILED above: ${failed[*]}")
    fi
else
    not_run+=(--also "only with --full" "ThreadSanitizer, AddressSanitizer and UBSan, long queues, and the long forms of the simulation, \
the generated requests, the fuzzers and the tests that kill at intervals")
fi
heading "Tests"
[ "${#ctest_arguments[@]}" -gt 0 ] || say "About 25 minutes on two cores."
[ "${#ctest_arguments[@]}" -eq 0 ] || not_run+=(--also "the arguments for ctest" "every suite that '${ctest_arguments[*]}' does not select")
run_tests release tests "${ctest_arguments[@]}"
status=$?
heading "Skipped, and why"
"$DSMSG_ROOT/packaging/scripts/checking/list-skips.py" "${reports[@]}" "${not_run[@]}"
[ "$status" -eq 0 ] || exit "$status"
[ "${#failed[@]}" -eq 0 ]
