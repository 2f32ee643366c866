{{- /* SPDX-License-Identifier: GPL-3.0-or-later

One service for programs, and one that gives the nodes their names. */}}
{{- $name := include "dsmsg.name" . -}}
apiVersion: v1
kind: Service
metadata: {{- include "dsmsg.metadata" (list . "") | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- range $field := list "loadBalancerSourceRanges" "externalTrafficPolicy" }}
  {{- with get $.Values.service $field }}
  {{ $field }}: {{ toJson . }}
  {{- end }}
  {{- end }}
  selector: { app: {{ $name }} }
  ports:
    - { name: http, port: 8000 }
    {{- range .Values.mqtt.ports }}
    - { name: mqtt-{{ . }}, port: {{ . }} }
    {{- end }}
---
# Gives each node its name, {{ $name }}-0.{{ $name }}-nodes, also before it is ready: nodes become ready once they have found each other.
apiVersion: v1
kind: Service
metadata: {{- include "dsmsg.metadata" (list . "-nodes") | nindent 2 }}
    app: {{ $name }}-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: {{ $name }} }
  ports: [{ name: http, port: 8000 }]
