# SPDX-License-Identifier: GPL-3.0-or-later
#
# A cluster of three nodes, which packaging/helm/make-manifest.sh has made from the chart. It needs an image that your cluster can pull,
# named twice below, and two secrets:
#
#   kubectl create secret generic dsmsg --from-literal=cluster="$(openssl rand -hex 32)" --from-literal=admin="$(openssl rand -hex 32)"
#   dsmsg certs tls "dsmsg,dsmsg.default.svc,$(seq -s , -f dsmsg-%g.dsmsg-nodes 0 8)"
#   kubectl create secret generic dsmsg-tls --from-file=ca.crt=tls/ca.pem --from-file=tls.crt=tls/dsmsg.pem --from-file=tls.key=tls/dsmsg-key.pem
#   kubectl apply -f packaging/container/kubernetes.yaml
#
# If the nodes run without TLS, first apply this file with DSMSG_TLS set to optional, wait for the rollout, and switch the clients.
#
# Programs send and read at https://dsmsg:8000, with a token and tls/ca.pem: docs/KUBERNETES.md.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dsmsg
  labels:
    app.kubernetes.io/name: dsmsg
    app.kubernetes.io/instance: "dsmsg"
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: dsmsg } }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: dsmsg-scripts
  labels:
    app.kubernetes.io/name: dsmsg
    app.kubernetes.io/instance: "dsmsg"
data:
  prepare.sh: |
    #!/bin/sh
    # SPDX-License-Identifier: GPL-3.0-or-later
    #
    # Runs before each start of a node. If the volume has a file `recover`, this node becomes the only member of a new cluster, once.
    # With the argument `restore`, an empty first pod waits for a backup; further arguments are for restore.sh, which then fetches it.
    # With `alone`, no further pod starts.
    set -eu
    trap 'exit 143' TERM # the first process of a container ignores it otherwise
    data=/var/lib/dsmsg
    if [ -e "$data/recover" ]; then
        rm "$data/recover"
        dsmsg recover "$data" --url "$DSMSG_ADVERTISE" --i-accept-loss
    fi
    if [ "${DSMSG_ID##*-}" != 0 ]; then
        [ "${1:-}" = alone ] || exit 0
        echo "This release has one replica, so this pod would found a second cluster. Raise the value replicas of the chart instead."
        exit 1
    fi
    if [ "${1:-}" = restore ] && [ ! -e "$data/identity" ]; then
        echo "If the other pods have the data, turn restore off and delete this pod."
        shift
        [ "$#" = 0 ] || exec sh /scripts/restore.sh "$@"
        echo "Waiting for a backup: kubectl exec -i $DSMSG_ID -c prepare -- sh /scripts/restore.sh - <FILE"
        until [ -e "$data/identity" ]; do sleep 1; done
        sleep 2 # the restore still prints its tokens
    fi
---
apiVersion: v1
kind: Service
metadata:
  name: dsmsg
  labels:
    app.kubernetes.io/name: dsmsg
    app.kubernetes.io/instance: "dsmsg"
spec:
  type: ClusterIP
  selector: { app: dsmsg }
  ports:
    - { name: http, port: 8000 }
---
# Gives each node its name, dsmsg-0.dsmsg-nodes, also before it is ready: nodes become ready once they have found each other.
apiVersion: v1
kind: Service
metadata:
  name: dsmsg-nodes
  labels:
    app.kubernetes.io/name: dsmsg
    app.kubernetes.io/instance: "dsmsg"
    app: dsmsg-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: dsmsg }
  ports: [{ name: http, port: 8000 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dsmsg
  labels:
    app.kubernetes.io/name: dsmsg
    app.kubernetes.io/instance: "dsmsg"
spec:
  serviceName: dsmsg-nodes
  replicas: 3
  podManagementPolicy: Parallel # the first node is ready only when the others are there
  selector: { matchLabels: { app: dsmsg } }
  template:
    metadata:
      labels:
        app: dsmsg
    spec:
      enableServiceLinks: false # their variables, such as DSMSG_PORT, would look like settings
      automountServiceAccountToken: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 605
      topologySpreadConstraints: # two nodes on one machine fail together
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: dsmsg } }
      initContainers:
        - name: prepare
          image: "dsmsg"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          command: [sh, /scripts/prepare.sh]
          env:
            - { name: DSMSG_ID, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: DSMSG_ADVERTISE, value: "http://$(DSMSG_ID).dsmsg-nodes:8000" }
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: "1"
              memory: 512Mi
          volumeMounts:
            - { name: data, mountPath: /var/lib/dsmsg }
            - { name: tmp, mountPath: /tmp }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: tls, mountPath: /run/secrets/dsmsg-tls, readOnly: true }
      containers:
        - name: node
          image: "dsmsg"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          command: # the node refuses an unknown argument, but would ignore an unknown variable
            - dsmsg-node
            - "--log-format=json"
          env:
            - { name: DSMSG_ID, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: DSMSG_ADVERTISE, value: "http://$(DSMSG_ID).dsmsg-nodes:8000" }
            # The same for all. These nodes found a cluster only if all of them answer and are empty.
            - { name: DSMSG_JOIN, value: "http://dsmsg-0.dsmsg-nodes:8000,http://dsmsg-1.dsmsg-nodes:8000,http://dsmsg-2.dsmsg-nodes:8000" }
            - { name: DSMSG_CLUSTER_SECRET_FILE, value: /run/secrets/dsmsg/cluster }
            - { name: DSMSG_ADMIN_TOKEN_FILE, value: /run/secrets/dsmsg/admin }
            - { name: DSMSG_TLS, value: required }
            - { name: DSMSG_TLS_CERT, value: /run/secrets/dsmsg-tls/tls.crt }
            - { name: DSMSG_TLS_KEY, value: /run/secrets/dsmsg-tls/tls.key }
            - { name: DSMSG_TLS_CA, value: /run/secrets/dsmsg-tls/ca.crt }
            # For `kubectl exec dsmsg-0 -- dsmsg status`.
            - { name: DSMSG_NODES, value: "https://dsmsg-0.dsmsg-nodes:8000,https://dsmsg-1.dsmsg-nodes:8000,https://dsmsg-2.dsmsg-nodes:8000" }
            - { name: DSMSG_CA, value: /run/secrets/dsmsg-tls/ca.crt }
            - { name: DSMSG_TOKEN, valueFrom: { secretKeyRef: { name: "dsmsg", key: admin } } }
          ports:
            - { name: http, containerPort: 8000 }
          startupProbe: # half an hour, because a node answers only when it has opened its data
            httpGet: { path: /livez, port: http, scheme: HTTPS }
            failureThreshold: 900
            periodSeconds: 2
          livenessProbe: { httpGet: { path: /livez, port: http, scheme: HTTPS }, timeoutSeconds: 10, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http, scheme: HTTPS }, timeoutSeconds: 5, periodSeconds: 5 }
          lifecycle: # it serves until the service sends it no new connections
            preStop: { exec: { command: [sleep, "5"] } }
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: "1"
              memory: 512Mi
          volumeMounts:
            - { name: data, mountPath: /var/lib/dsmsg }
            - { name: secrets, mountPath: /run/secrets/dsmsg, readOnly: true }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: tls, mountPath: /run/secrets/dsmsg-tls, readOnly: true }
      volumes:
        - { name: secrets, secret: { secretName: "dsmsg" } }
        - { name: scripts, configMap: { name: dsmsg-scripts } }
        - { name: tmp, emptyDir: {} }
        - { name: tls, secret: { secretName: "dsmsg-tls" } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
