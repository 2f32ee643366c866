# SPDX-License-Identifier: MIT
#
# KEDA scales workers from 0 to 20 by the length of the queue `orders`. It asks with a token that can only look. For a release dsmsg in the
# namespace default:
#
#   dsmsg() { kubectl exec dsmsg-0 -c node -- dsmsg "$@"; }
#   dsmsg token create root --allow administer    # unless the cluster has a token already
#   dsmsg queue create orders                     # without a worker, nobody else would
#   kubectl create secret generic orders \
#     --from-literal=scaler="$(dsmsg token create scaler --allow observe,read:orders)" \
#     --from-literal=worker="$(dsmsg token create worker --allow consume:orders)"
#   kubectl apply -f examples/scaled-workers/workers.yaml
#
# KEDA must trust the nodes. Copy their certificate authority, and mount the ConfigMap at /custom/ca in the Deployment keda-operator:
#
#   kubectl -n keda create configmap dsmsg-ca --from-literal=dsmsg.crt="$(kubectl exec dsmsg-0 -c node -- cat /run/secrets/dsmsg-tls/ca.crt)"
apiVersion: apps/v1
kind: Deployment
metadata: { name: orders-worker }
spec:
  selector: { matchLabels: { app: orders-worker } }
  template:
    metadata: { labels: { app: orders-worker } }
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60 # longer than a job takes: a worker that is scaled away finishes its job first
      securityContext: { runAsNonRoot: true, runAsUser: 10001, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: worker
          image: dsmsg
          imagePullPolicy: IfNotPresent
          command: [dsmsg, work, orders, --exec, "cat; echo; sleep 1"] # your program
          env:
            - { name: DSMSG_NODES, value: "https://dsmsg:8000" }
            - { name: DSMSG_TOKEN, valueFrom: { secretKeyRef: { name: orders, key: worker } } }
            - { name: DSMSG_CA, value: /run/secrets/dsmsg-tls/ca.crt }
          volumeMounts: [{ name: ca, mountPath: /run/secrets/dsmsg-tls, readOnly: true }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumes: # the other keys of this Secret would let a worker act as a node
        - { name: ca, secret: { secretName: dsmsg-tls, items: [{ key: ca.crt, path: ca.crt }] } }
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata: { name: orders }
spec:
  secretTargetRef: [{ parameter: token, name: orders, key: scaler }]
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: { name: orders-worker }
spec:
  scaleTargetRef: { name: orders-worker }
  minReplicaCount: 0
  maxReplicaCount: 20
  pollingInterval: 10
  # The larger number counts. KEDA runs in a namespace of its own, so the URL names that of dsmsg.
  triggers:
    - type: metrics-api # a worker for every 10 jobs that wait
      metadata: { url: "https://dsmsg.default.svc:8000/queue/orders", valueLocation: ready, targetValue: "10", authMode: bearer }
      authenticationRef: { name: orders }
    - type: metrics-api # and one for each job in progress, so that an empty queue does not end the workers that are busy
      metadata: { url: "https://dsmsg.default.svc:8000/queue/orders", valueLocation: leased, targetValue: "1", authMode: bearer }
      authenticationRef: { name: orders }
