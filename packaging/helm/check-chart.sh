#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Shows the chart to a real API server of Kubernetes; see --help.
set -u -o pipefail

# shellcheck source=packaging/scripts/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../scripts/common.sh"
# shellcheck source=packaging/scripts/install.sh
. "$DSMSG_ROOT/packaging/scripts/install.sh"

case "${1:-}" in
    -*)
        cat <<END
usage: packaging/helm/check-chart.sh [FOLDER]

Starts etcd and kube-apiserver on loopback, and installs and upgrades the chart and kubernetes.yaml there. No pod runs. Programs that are
missing come from conda-forge. FOLDER has the CustomResourceDefinitions of cert-manager, KEDA and the Prometheus operator; without it,
their kinds are left out.
END
        exit 0
        ;;
esac

DSMSG_CRDS=${1:+$(realpath -e "$1")} || exit
install_packages outside
install_helm && find_toolchain etcd etcd has_version 3.4 etcd --version &&
    find_toolchain kubectl kubernetes-client has_version 1.25 kubectl version --client &&
    find_toolchain kube-apiserver kubernetes-server has_version 1.25 kube-apiserver --version || exit
cd "$DSMSG_ROOT/tests/kubernetes" || exit
DSMSG_CRDS=$DSMSG_CRDS PYTHONPATH=../support/python exec /usr/bin/python3 -B -m unittest -v api_server
