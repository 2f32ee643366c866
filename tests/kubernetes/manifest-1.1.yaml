# SPDX-License-Identifier: GPL-3.0-or-later
#
# packaging/container/kubernetes.yaml of release 1.1, which today's must be able to follow.
apiVersion: v1
kind: Service
metadata: { name: dsmsg }
spec:
  selector: { app: dsmsg }
  ports: [{ name: http, port: 8000 }]
---
# Gives each node its name, dsmsg-0.dsmsg-nodes, also before it is ready: nodes become ready once they have found each other.
apiVersion: v1
kind: Service
metadata: { name: dsmsg-nodes }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: dsmsg }
  ports: [{ name: http, port: 8000 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: dsmsg }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: dsmsg } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: dsmsg }
spec:
  serviceName: dsmsg-nodes
  replicas: 3
  podManagementPolicy: Parallel # the first node is ready only when a second one is there
  selector: { matchLabels: { app: dsmsg } }
  template:
    metadata: { labels: { app: dsmsg } }
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints: # two nodes on one machine fail together
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: dsmsg } }
      containers:
        - name: node
          image: dsmsg # as your cluster knows it
          imagePullPolicy: IfNotPresent
          env:
            - { name: DSMSG_ID, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: DSMSG_ADVERTISE, value: "http://$(DSMSG_ID).dsmsg-nodes:8000" }
            # The same for all: a node leaves itself out.
            - { name: DSMSG_PEERS, value: "http://dsmsg-0.dsmsg-nodes:8000,http://dsmsg-1.dsmsg-nodes:8000,http://dsmsg-2.dsmsg-nodes:8000" }
            # For `kubectl exec dsmsg-0 -- dsmsg status`.
            - { name: DSMSG_NODES, value: $(DSMSG_PEERS) }
            - { name: DSMSG_TOKEN, valueFrom: { secretKeyRef: { name: dsmsg, key: admin } } }
            - { name: DSMSG_CLUSTER_SECRET_FILE, value: /run/secrets/dsmsg/cluster }
            - { name: DSMSG_ADMIN_TOKEN_FILE, value: /run/secrets/dsmsg/admin }
            - { name: DSMSG_LOG_FORMAT, value: json }
          ports: [{ name: http, containerPort: 8000 }]
          startupProbe: # half an hour, because a node answers only when it has opened its data
            httpGet: { path: /livez, port: http }
            failureThreshold: 900
            periodSeconds: 2
          livenessProbe: { httpGet: { path: /livez, port: http }, timeoutSeconds: 10, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, timeoutSeconds: 5, periodSeconds: 5 }
          resources:
            requests: { cpu: "1", memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/dsmsg }
            - { name: secrets, mountPath: /run/secrets/dsmsg, readOnly: true }
      volumes:
        - { name: secrets, secret: { secretName: dsmsg } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
