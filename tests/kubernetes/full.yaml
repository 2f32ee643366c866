# SPDX-License-Identifier: GPL-3.0-or-later
#
# Values that turn on every part of the chart, but for the restore.
image: { repository: team/dsmsg, tag: "1.2", pullSecrets: [pull] }
storage: { className: fast }
settings: { max-body-bytes: 4000000, allow-origin: ["https://a.example", "https://b.example"], mqtt-copy-per-id: true, mqtt-urgent: "$(DSMSG_ID)/#" }
service: { type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24], externalTrafficPolicy: Local, annotations: { owner: shop } }
mqtt: { ports: [1883, 8883] }
tls: { dnsNames: [messages.example] }
monitoring: { enabled: true, labels: { release: prometheus } }
backup: { enabled: true, keep: 2, timeZone: Europe/Berlin, className: slow }
deliverer: { enabled: true, settings: { allow-networks: [127.0.0.0/8], at-once: 100 } }
stop: { drainSeconds: 1 }
affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [{ key: ssd, operator: Exists }] } }] } }
topologySpreadConstraints: [{ maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule }]
extraEnv: [{ name: TZ, value: UTC }]
extraVolumes: [{ name: more, emptyDir: {} }]
extraVolumeMounts: [{ name: more, mountPath: /more }]
nodeSelector: { kubernetes.io/os: linux }
tolerations: [{ key: dedicated, operator: Exists }]
serviceAccountName: default
podLabels: { team: shop, app: ignored }
podAnnotations: { owner: shop }
