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
objects=$(helm template dsmsg "$packaging/helm/dsmsg" --set secret.existing=dsmsg,tls.existingSecret=dsmsg-tls | grep -vE '^(# Source: .*| *)$')
cat >"${1:-$packaging/container/kubernetes.yaml}" <<END
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A cluster of three nodes, which packaging/helm/make-manifest.sh has made from the chart. It needs an image that your cluster can pull,
# named twice below, and two secrets:
#
#   kubectl create secret generic dsmsg --from-literal=cluster="\$(openssl rand -hex 32)" --from-literal=admin="\$(openssl rand -hex 32)"
#   dsmsg certs tls "dsmsg,dsmsg.default.svc,\$(seq -s , -f dsmsg-%g.dsmsg-nodes 0 8)"
#   kubectl create secret generic dsmsg-tls --from-file=ca.crt=tls/ca.pem --from-file=tls.crt=tls/dsmsg.pem --from-file=tls.key=tls/dsmsg-key.pem
#   kubectl apply -f packaging/container/kubernetes.yaml
#
# If the nodes run without TLS, first apply this file with DSMSG_TLS set to optional, wait for the rollout, and switch the clients.
#
# Programs send and read at https://dsmsg:8000, with a token and tls/ca.pem: docs/KUBERNETES.md.
$objects
END
