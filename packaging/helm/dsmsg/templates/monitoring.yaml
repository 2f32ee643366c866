{{- /* SPDX-License-Identifier: GPL-3.0-or-later

For the Prometheus operator. It scrapes through the service of the names, which also has the nodes that are not ready. */}}
{{- if .Values.monitoring.enabled }}
{{- $name := include "dsmsg.name" . -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "dsmsg.metadata" (list . "") | nindent 2 }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector: { matchLabels: { app: {{ $name }}-nodes } }
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.monitoring.interval }}
      authorization: { credentials: { name: {{ include "dsmsg.secret" . }}, key: observe } }
      {{- if .Values.tls.enabled }}
      scheme: https
      tlsConfig:
        serverName: {{ $name }}
        ca: { secret: { name: {{ include "dsmsg.tlsSecret" . }}, key: ca.crt } }
      {{- end }}
      relabelings: # the alerts need one job a cluster, whose name begins with dsmsg; a pod's address changes
        - { action: replace, targetLabel: job, replacement: "dsmsg/{{ .Release.Namespace }}/{{ $name }}" }
        - { action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
{{- if .Values.monitoring.alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "dsmsg.metadata" (list . "") | nindent 2 }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- .Files.Get "files/dsmsg.rules.yml" | nindent 2 }}
{{- end }}
{{- end }}
