# SPDX-License-Identifier: GPL-3.0-or-later
#
# The values of the chart, with their defaults. docs/KUBERNETES.md has the steps.

# 3 nodes survive the loss of one, and 5 the loss of two. Added nodes join automatically. Before you lower the number, remove the last
# nodes with `dsmsg cluster remove`; afterwards delete their volumes.
replicas: 3

# The base name of all objects. Empty: the release name, prefixed with "dsmsg-" unless it has that prefix. It cannot change later.
fullnameOverride: ""

# The DNS suffix of your Kubernetes cluster, for the names in the certificate.
clusterDomain: cluster.local

# The image that you built from packaging/container/Containerfile, release 1.2 or later.
image:
  repository: dsmsg
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: [] # names

# The Secret has the keys `cluster` (the nodes' shared secret) and `admin` (a token that may do everything). For monitoring, the deliverer
# and backups it has the tokens `observe`, `deliver` and `backup`. Generate each with `openssl rand -hex 32`.
secret:
  # The name of a Secret of your own. Empty: the chart makes one, which upgrades and `helm uninstall` keep. Argo CD and `helm template` cannot
  # read it back, so they need your own. The chart's Secret is immutable, so that they fail instead of replacing it.
  existing: ""

# The volume of each node. Kubernetes cannot change either value later. To grow the volumes, edit their claims.
storage:
  size: 10Gi
  className: "" # empty: the cluster's default

# Options of dsmsg-node without their dashes, such as `write-timeout: 9000`, or `host: "::"` for IPv6. Helm refuses an unknown option.
settings:
  log-format: json

service:
  type: ClusterIP
  loadBalancerSourceRanges: [] # for a LoadBalancer, such as [192.0.2.0/24]
  externalTrafficPolicy: "" # for a LoadBalancer or NodePort; with Local, the nodes see the clients' addresses
  annotations: {}

# Extra ports for MQTT only, such as [1883, 8883]. Port 8000 also accepts MQTT.
mqtt:
  ports: []

# The chart makes a certificate authority (CA) and a certificate, valid for ten years. Clients need ca.crt of the Secret NAME-tls, which
# upgrades and `helm uninstall` keep. Argo CD and `helm template` cannot read it back, so they need `existingSecret` or `certManager`.
#
# A running cluster needs two upgrades to turn TLS on or off. The first has `enabled: true` and `required: false`; wait for its rollout.
# `helm upgrade` refuses a single pass. Argo CD and `helm template` cannot check that, and their rollout would stall.
tls:
  enabled: true # false: tokens and messages cross the pod network in the clear
  required: true # false: clients may also connect without TLS
  # A Secret with tls.crt, tls.key and ca.crt. The certificate is for servers and clients, and names NAME, each NAME-N.NAME-nodes,
  # and NAME-restore. Every certificate from that CA counts as a node.
  existingSecret: ""
  certManager: false # true: cert-manager makes and renews the Secret NAME-tls. Delete that Secret first if the chart has made it
  # Such as {name: internal, kind: ClusterIssuer}; it implies `certManager`. Empty: a CA for this release only.
  issuerRef: {}
  dnsNames: [] # further names, for clients outside

# For the Prometheus operator. It scrapes with the token `observe`, which is read-only.
monitoring:
  enabled: false
  alerts: true # they cover all clusters that a Prometheus scrapes, so one release is enough
  interval: 15s
  labels: {} # the labels that your Prometheus selects by

backup:
  enabled: false
  schedule: "17 3 * * *"
  timeZone: "" # such as Europe/Berlin; empty: that of the controller manager
  keep: 7
  warnAfter: 2d # without a further backup, the cluster has a concern; make it longer than the pauses of the schedule
  # The key of the Secret that backups use: `backup`, a token that can only observe and make backups, or `admin`.
  # Empty: `backup` of the chart's Secret, but `admin` of your own, which may lack that key.
  tokenKey: ""
  existingClaim: "" # empty: the chart makes a claim, which `helm uninstall` keeps
  size: 50Gi
  className: ""

# Starts from a backup instead of an empty cluster. All volumes of the nodes must be new. Turn restore off when the nodes are ready.
restore:
  enabled: false
  # A file in the claim of the backups, or `latest`. Among backups of several clusters, the Job refuses `latest` and lists them.
  # Empty: the first pod waits for you to send a file, and its log says how.
  # A Job offers a named file to the first pod. The pod needs ephemeral storage of the file's size, and the Job twice as much.
  file: ""
  args: [] # for `dsmsg restore`, such as [--without-token, shop]

# Delivers webhooks to the endpoints (docs/ENDPOINTS.md), with the token `deliver`.
deliverer:
  enabled: false
  replicas: 2
  settings: {} # settings of the bridge, such as `allow-networks: 10.0.0.0/8`
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }

# A node keeps serving for `drainSeconds` while Kubernetes takes it out of the service. Then it hands over leadership and closes its databases.
stop:
  drainSeconds: 5
  graceSeconds: 600

disruptionBudget:
  enabled: true
  maxUnavailable: 1

# For the nodes only.
resources:
  requests: { cpu: "1", memory: 512Mi }
  limits: { memory: 1Gi }
affinity: {}
topologySpreadConstraints: [] # empty: spread over machines where possible; the chart adds a missing labelSelector
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# For backups, the restore and the setup.
jobResources:
  requests: { cpu: 100m, memory: 128Mi }
  limits: { memory: 1Gi }

# For all pods.
nodeSelector: {}
tolerations: []
priorityClassName: ""
serviceAccountName: ""
podLabels: {}
podAnnotations: {}
podSecurityContext: # on OpenShift, set the three ids to null
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
