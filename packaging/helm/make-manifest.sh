#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: packaging/helm/make-manifest.sh [FILE]
#
# Writes packaging/container/kubernetes.yaml, or FILE, from the chart. It takes the helm that ./test.sh --all has fetched, else the system's.
set -eu -o pipefail
packaging=$(dirname "${BASH_SOURCE[0]}")/..
PATH=$packaging/../build/toolchains/kubernetes-helm/bin:$PATH

# Versions of helm differ in their empty lines.
objects=$(helm template dsmsg "$packaging/helm/dsmsg" --set secret.existing=dsmsg | grep -vE '^(# Source: .*| *)$')
cat >"${1:-$packaging/container/kubernetes.yaml}" <<END
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A cluster of three nodes, which packaging/helm/make-manifest.sh has made from the chart. It needs an image that your cluster can pull,
# named twice below, and a secret:
#
#   kubectl create secret generic dsmsg --from-literal=cluster="\$(openssl rand -hex 32)" --from-literal=admin="\$(openssl rand -hex 32)"
#   kubectl apply -f packaging/container/kubernetes.yaml
#
# Programs send and read at http://dsmsg:8000, with a token: docs/KUBERNETES.md.
$objects
END
