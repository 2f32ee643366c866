# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# The stages of ./test.sh --full, a function stage_NAME each. Sourced by test.sh, whose choose and run_chosen they use.

# shellcheck source=packaging/scripts/packaging/sysroot.sh
. "$DSMSG_ROOT/packaging/scripts/packaging/sysroot.sh"

all_stages=(german tsan asan simulation requests queues day alone archive arm64 fuzzing analyzer)
stages_help="              german      every text of the monitor is translated, as a release requires
              tsan        the suites of base, raft, messaging and the simulator under ThreadSanitizer
              asan        all suites under AddressSanitizer and UBSan; tests that kill at intervals go on for two minutes
              simulation  10 000 seeds
              requests    the long form of the generated requests
              queues      queues with millions of jobs
              day         an hour of all three jobs on installed nodes, with an upgrade from 1.1, faults and backups
              alone       two hours of a cluster from dsmsg init on small disks, with careless users and no administrator
              archive     the archive, the wheel and the monitor's folder in roots without libraries; needs root
              arm64       the quick suites of core for ARM64 in an emulator, and a cluster of both processors
              fuzzing     five minutes of each fuzzer
              analyzer    clang-tidy's analyzer on all sources"

stage_german() { "$checking/translations.sh" --complete; }

# ThreadSanitizer warns falsely on every queued call inside Debian's Qt, so it gets the layers that use none, and base without the two
# suites that do.
stage_tsan() {
    not_run+=(--also "ThreadSanitizer warns falsely on Qt's queued calls"
        "its run of epoll_dispatcher, host_addresses, and all folders but base, raft, messaging and sim")
    configure tsan || return
    choose tsan --named={base,raft,messaging,sim} --ctest -E '^(epoll_dispatcher|host_addresses)$'
    run_chosen tsan tests -j "$(nproc)"
}

stage_asan() {
    configure asan || return
    choose asan '--named=*'
    run_chosen asan tests
}

# With a larger cache of free blocks, malloc costs the simulator much less.
stage_simulation() {
    build release dsmsg-sim &&
        GLIBC_TUNABLES=$(<tests/sim/malloc-tunables.txt) build/release/bin/dsmsg-sim --seeds "1..${DSMSG_SEEDS:-10000}" --jobs "$(nproc)"
}

stage_requests() {
    build release dsmsg dsmsg-node && build/release/python/python3 -B tests/requests/main.py build/release/bin --long --seeds 1..4
}

stage_queues() {
    choose release --named={limits,monitor_queues_protected,teams_audit}
    DSMSG_TEST_FULL=1 run_chosen release long-queues
}

stage_day() {
    local release=20eaaf63 component # 1.1
    tests/upgrade/build-older.sh "$release" build/older dsmsg-node || return
    build release dsmsg-torture dsmsg-bridge dsmsg-sim dsmsg_completions || return
    for component in node cli bridge; do
        cmake --install build/release --component "$component" --prefix "$DSMSG_ROOT/build/day" >/dev/null || return
    done
    build/release/bin/dsmsg-torture --day --minutes 60 --programs build/day/bin --older "build/older/$release/build/bin"
}

stage_alone() {
    build release dsmsg-torture dsmsg-bridge && build/release/bin/dsmsg-torture --day --alone --minutes 120 --clients 6
}

stage_archive() {
    if [ "$(id -u)" -ne 0 ]; then
        not_run+=(--also "it needs root" "the stage archive")
        return
    fi
    packaging/build.sh --preset release archive wheel monitor && packaging/check-archive.sh build/trial/packages
}

# The suites of the command line and of the other clients test nothing of core.
stage_arm64() {
    if [ "$(uname -m)" = aarch64 ]; then
        not_run+=(--also "every suite runs on ARM64 here" "the stage arm64")
        return
    fi
    install_packages cross && make_sysroot arm64 && configure release-arm64 -DDSMSG_MONITOR=OFF || return
    choose release-arm64 --quick --ctest -E '^(cli$|cli_|client_behaviours_|mutations_)'
    run_chosen release-arm64 tests || return
    build release-arm64 dsmsg dsmsg-node dsmsg-sim && build release dsmsg dsmsg-node dsmsg-sim &&
        packaging/check-mixed.sh build/release/bin build/release-arm64/emulated
}

stage_fuzzing() { tests/fuzz/run.sh --seconds "${DSMSG_FUZZ_SECONDS:-300}"; }

stage_analyzer() { "$checking/tidy.sh" --analyzer 1/1; }
