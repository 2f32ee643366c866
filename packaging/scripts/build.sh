# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# Configures and builds by the presets of CMakePresets.json. Sourced after common.sh.

# build_jobs: how many compilers at once: one a core, but no more than memory allows at 1.5 GB each. DSMSG_JOBS wins.
build_jobs() {
    local cores available
    cores=$(nproc)
    available=$(($(sed -n 's/^MemAvailable: *\([0-9]*\) kB$/\1/p' /proc/meminfo) / 1500000))
    [ "$available" -ge 1 ] || available=1
    [ "$available" -ge "$cores" ] || cores=$available
    printf '%s\n' "${DSMSG_JOBS:-$cores}"
}

# configure PRESET [ARGUMENT...]: configures all targets, unless an argument says otherwise.
configure() {
    local preset=$1
    shift
    # A tree that was moved or copied brings a cache that names its old place, which CMake refuses. And a cache of other presets keeps
    # settings that they no longer have.
    local cache=$DSMSG_ROOT/build/$preset/CMakeCache.txt
    if [ -f "$cache" ] && { ! grep -qFx "CMAKE_HOME_DIRECTORY:INTERNAL=$DSMSG_ROOT" "$cache" || [ "$DSMSG_ROOT/CMakePresets.json" -nt "$cache" ]; }; then
        rm -rf "$cache" "$DSMSG_ROOT/build/$preset/CMakeFiles"
    fi
    (cd "$DSMSG_ROOT" && cmake --preset "$preset" -DDSMSG_MONITOR=ON "$@")
}

# configured_whole PRESET: whether the last configuration included the monitor.
configured_whole() { grep -qsFx 'DSMSG_MONITOR:BOOL=ON' "$DSMSG_ROOT/build/$1/CMakeCache.txt"; }

# processor_seconds: what this script and all that it ran have used.
processor_seconds() {
    local fields
    read -r -a fields <"/proc/$$/stat"
    printf '%s\n' $(((fields[13] + fields[14] + fields[15] + fields[16]) / $(getconf CLK_TCK)))
}

# build PRESET [TARGET...]: all targets when none is named. Prints its progress, and the processor time of a long build.
build() {
    local preset=$1 used status=0
    shift
    used=$(processor_seconds)
    (cd "$DSMSG_ROOT" && NINJA_STATUS='[%f/%t, %p, %e s] ' cmake --build --preset "$preset" -j "$(build_jobs)" ${1:+--target "$@"}) || status=$?
    used=$(($(processor_seconds) - used))
    [ "$used" -le 60 ] || say "It took $used processor seconds."
    return "$status"
}
