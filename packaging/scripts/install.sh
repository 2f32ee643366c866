# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with the scripts that source this
#
# Installs the packages that packaging/packages/debian.list names for given roles. When nothing is missing, apt is not
# touched at all, so that the second run works offline and without root. Sourced after common.sh.

DSMSG_PACKAGE_LIST=$DSMSG_ROOT/packaging/packages/debian.list
DSMSG_APT_LOCK_SECONDS=600

# packages_for ROLE...: the names of the packages with one of the roles.
packages_for() {
    local name roles role
    while read -r name roles; do
        case "$name" in '' | '#'*) continue ;; esac
        for role in "$@"; do
            case ",$roles," in *",$role,"*)
                printf '%s\n' "$name"
                break
                ;;
            esac
        done
    done <"$DSMSG_PACKAGE_LIST"
}

# known_names NAME...: the same, and of a|b the first that apt knows, else the last.
known_names() {
    local name first
    for name in "$@"; do
        while [[ "$name" == *'|'* ]]; do
            first=${name%%|*}
            if [ -n "$(apt-cache show --no-all-versions "$first" 2>/dev/null)" ]; then name=$first; else name=${name#*|}; fi
        done
        printf '%s\n' "$name"
    done
}

# missing_packages NAME...: those that dpkg does not have installed.
missing_packages() {
    local name
    for name in "$@"; do
        # shellcheck disable=SC2016 # ${Status} is dpkg-query's own variable
        case "$(dpkg-query -W -f '${Status}' "$(known_names "$name")" 2>/dev/null)" in
            *' installed') ;;
            *) printf '%s\n' "$name" ;;
        esac
    done
}

# require_root: root, or a user whom sudo lets through (asking for the password needs a terminal). Otherwise prints the
# exact command for somebody who may, and stops. Leaves the way to become root in `become_root`.
require_root() {
    become_root=()
    [ "$(id -u)" -ne 0 ] || return 0
    if command -v sudo >/dev/null && { [ -t 0 ] || sudo -n true 2>/dev/null; }; then
        become_root=(sudo)
        return 0
    fi
    warn "Packages are missing, and this is neither root nor a user who may use sudo. Let an administrator run:"
    warn "  $install_command"
    warn "and start ${0##*/} again."
    exit 1
}

# apt_update: refreshes apt's lists. `apt-get update` does not wait for another apt as `install` does, so we do. A
# source that does not answer is reported and otherwise ignored: the lists that are there may be enough.
apt_update() {
    local said='' output deadline=$((SECONDS + DSMSG_APT_LOCK_SECONDS))
    while ! output=$("${become_root[@]}" env LC_ALL=C apt-get -q -o Acquire::Retries=3 update 2>&1); do
        case "$output" in
            *'Could not get lock'* | *'Unable to lock'*)
                [ "$SECONDS" -lt "$deadline" ] || fail "another apt has held its lock for $DSMSG_APT_LOCK_SECONDS s; try again when it is done."
                [ -n "$said" ] || say "Waiting for another apt to finish ..."
                said=yes
                sleep 3
                ;;
            *)
                warn "$output"
                warn "apt-get update failed; going on with the package lists that are there."
                return 0
                ;;
        esac
    done
    case "$output" in *$'\nW: '* | *$'\nE: '*) warn "$(grep -E '^[WE]: ' <<<"$output")" ;; esac
}

# explain_unavailable NAME...: says how to get packages that apt has never heard of; silent when it knows them all.
explain_unavailable() {
    local name unknown=()
    for name in "$@"; do
        [ -n "$(apt-cache show --no-all-versions "$name" 2>/dev/null)" ] || unknown+=("$name")
    done
    [ "${#unknown[@]}" -gt 0 ] || return 0
    warn "apt does not know: ${unknown[*]}"
    if grep -qs '^ID=ubuntu$' /etc/os-release; then
        warn "On Ubuntu they are in the universe component (Ubuntu 24.04 or later). Enable it and start ${0##*/} again:"
        warn "  sudo apt-get install -y software-properties-common && sudo add-apt-repository -y universe && sudo apt-get update"
    else
        warn "They are in Debian 12 (bookworm) or later, component main. See the sources under /etc/apt."
    fi
    exit 1
}

# install_packages ROLE...: makes sure that every package of the roles is installed, or stops with what to do.
install_packages() {
    local wanted missing
    mapfile -t wanted < <(packages_for "$@")
    if ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null; then
        if command -v cmake >/dev/null && command -v ninja >/dev/null; then
            warn "This is not a Debian or Ubuntu system: going on with what is installed. By their Debian names we need:"
            warn "  ${wanted[*]}"
            return 0
        fi
        warn "This is not a Debian or Ubuntu system. Install the equivalents of these Debian packages, then start ${0##*/} again:"
        warn "  ${wanted[*]}"
        exit 1
    fi
    mapfile -t missing < <(missing_packages "${wanted[@]}")
    if [ "${#missing[@]}" -eq 0 ]; then
        say "All ${#wanted[@]} packages are installed."
        return 0
    fi
    install_command="sudo apt-get update && sudo apt-get install -y --no-install-recommends $(known_names "${missing[@]}" | paste -sd ' ')"
    require_root
    apt_update
    # Only now does apt know what there is.
    mapfile -t missing < <(known_names "${missing[@]}")
    say "Installing: ${missing[*]}"
    explain_unavailable "${missing[@]}"
    "${become_root[@]}" env DEBIAN_FRONTEND=noninteractive LC_ALL=C apt-get -q -y \
        -o "DPkg::Lock::Timeout=$DSMSG_APT_LOCK_SECONDS" -o Acquire::Retries=3 \
        install --no-install-recommends "${missing[@]}" ||
        fail "apt could not install the packages. Its message is above; the command was: $install_command"
}

# install_from_npm FOLDER...: what packaging/packages/npm.list names for each, into build/FOLDER.
install_from_npm() {
    local folder names
    for folder in "$@"; do
        read -r -a names < <(sed -n "s/^$folder  *//p" "$DSMSG_ROOT/packaging/packages/npm.list")
        folder=$DSMSG_ROOT/build/$folder
        [ "$(cat "$folder/installed" 2>/dev/null)" != "${names[*]}" ] || continue
        command -v npm >/dev/null || fail "npm is not installed; it comes with Node.js, or as the package npm."
        npm install --loglevel error --no-audit --no-fund --ignore-scripts --prefix "$folder" "${names[@]}" || return
        printf '%s\n' "${names[*]}" >"$folder/installed"
    done
}

# make_python FOLDER OLDEST: an environment with bin/python and pip, of that version of Python or a later one.
make_python() {
    local python
    for python in /usr/bin/python3 python3 "python$2"; do
        has_version "$2" "$python" --version 2>/dev/null || continue
        "$python" -m venv "$1" || fail "$python could not make the environment $1; install the package python3-venv."
        return
    done
    command -v micromamba >/dev/null || fail "$1 needs Python $2 or later. Install it, or micromamba, which fetches it from conda-forge."
    micromamba create --quiet --yes --prefix "$1" --override-channels --channel conda-forge "python=$2" pip
}

# install_from_pypi FOLDER...: what packaging/packages/pypi.list names for each, into an environment with build/FOLDER/bin/python.
install_from_pypi() {
    local folder line
    for folder in "$@"; do
        read -r -a line < <(sed -n "s/^$folder  *//p" "$DSMSG_ROOT/packaging/packages/pypi.list") ||
            fail "packaging/packages/pypi.list has no line for '$folder'."
        folder=$DSMSG_ROOT/build/$folder
        if [ -x "$folder/bin/python" ] && [ "$(cat "$folder/installed" 2>/dev/null)" = "${line[*]}" ]; then continue; fi
        rm -rf "$folder"
        make_python "$folder" "${line[0]}" || return
        "$folder/bin/python" -I -m pip install --quiet --disable-pip-version-check --root-user-action ignore "${line[@]:1}" || return
        printf '%s\n' "${line[*]}" >"$folder/installed"
    done
}

# maven_project ARTIFACT...: a pom.xml that depends on each GROUP:NAME:VERSION.
maven_project() {
    local artifact group name version
    echo '<project><modelVersion>4.0.0</modelVersion><groupId>dsmsg</groupId><artifactId>tests</artifactId><version>0</version><dependencies>'
    for artifact in "$@"; do
        IFS=: read -r group name version <<<"$artifact"
        echo "<dependency><groupId>$group</groupId><artifactId>$name</artifactId><version>$version</version></dependency>"
    done
    echo '</dependencies></project>'
}

# install_from_maven FOLDER...: what packaging/packages/maven.list names for each, with all that it depends on, into build/FOLDER/libs.
install_from_maven() {
    local folder names
    for folder in "$@"; do
        read -r -a names < <(sed -n "s/^$folder  *//p" "$DSMSG_ROOT/packaging/packages/maven.list") || fail "maven.list has no line for $folder."
        folder=$DSMSG_ROOT/build/$folder
        [ "$(cat "$folder/installed" 2>/dev/null)" != "${names[*]}" ] || continue
        command -v mvn >/dev/null || fail "mvn is not installed; it comes as the package maven."
        rm -rf "$folder" # Java would load the jars of an earlier version too
        mkdir -p "$folder"
        maven_project "${names[@]}" >"$folder/pom.xml"
        mvn --batch-mode --quiet --file "$folder/pom.xml" dependency:copy-dependencies -DoutputDirectory=libs || return
        printf '%s\n' "${names[*]}" >"$folder/installed"
    done
}

# find_toolchain PROGRAM PACKAGE CHECK...: makes build/toolchains/PACKAGE/bin have a PROGRAM that passes the check: the system's, or conda-forge's.
find_toolchain() {
    local folder=$DSMSG_ROOT/build/toolchains/$2
    [ ! -x "$folder/bin/$1" ] || return 0
    rm -rf "$folder"
    if "${@:3}" 2>/dev/null; then
        mkdir -p "$folder/bin" && ln -s "$(command -v "$1")" "$folder/bin/$1"
    elif command -v micromamba >/dev/null; then
        micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge "$2"
    else
        fail "there is no $1 that is recent enough. Install one, or micromamba, which fetches it from conda-forge."
    fi
}

# has_version LEAST COMMAND...: whether the first version that the command prints is that one, or later.
has_version() { { echo "$1" && "${@:2}" | grep -oE '[0-9]+\.[0-9]+' || echo 0; } | head -n 2 | sort --version-sort --check=quiet; }

# install_generators: what tests/api needs to generate and compile clients. Go, Maven and Cargo fetch the libraries when they compile.
install_generators() {
    local status=0
    (find_toolchain go go has_version 1.27 go version) || status=1
    (find_toolchain cargo rust has_version 1.100 cargo --version) || status=1
    (install_from_maven openapi-generator) || status=1
    (install_from_npm redocly) || status=1
    return "$status"
}

# install_helm: for tests/kubernetes.
install_helm() {
    command -v busybox >/dev/null || install_packages chart
    find_toolchain helm kubernetes-helm has_version 3.12 helm version --short
}

# install_outside_programs: Celery, Django, Kafka, Helm, proxies and the generators. One failure does not cost the suites of the others.
install_outside_programs() {
    local folder status=0
    (install_packages outside) || status=1
    for folder in client celery celery3 servers watched django django5; do (install_from_pypi "$folder") || status=1; done
    (install_from_maven kafka) || status=1
    (install_helm) || status=1
    (find_toolchain caddy caddy has_version 2.11 caddy version) || status=1
    (find_toolchain nginx nginx has_version 1.31 sh -c 'nginx -v 2>&1') || status=1
    install_generators || status=1
    return "$status"
}
