{{- /* SPDX-License-Identifier: GPL-3.0-or-later

The bridge that delivers webhooks. It calls foreign hosts, so it gets its own token and nothing else of the Secret. */}}
{{- if .Values.deliverer.enabled }}
{{- $name := include "dsmsg.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "dsmsg.metadata" (list . "-deliverer") | nindent 2 }}
data:
  deliverer.toml: |
    token-file = "/run/secrets/dsmsg/deliver"

    [deliverer]
    to = "endpoints"
    {{- range $setting, $value := .Values.deliverer.settings }}
    {{ $setting }} = {{ kindIs "slice" $value | ternary (join "," $value) $value | toRawJson }}
    {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "dsmsg.metadata" (list . "-deliverer") | nindent 2 }}
spec:
  replicas: {{ .Values.deliverer.replicas }}
  selector: { matchLabels: { app: {{ $name }}-deliverer } }
  template:
    metadata: {{- include "dsmsg.podMetadata" (list . "-deliverer") | nindent 6 }}
    spec:
      {{- include "dsmsg.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 40 # it waits up to 25 s for its open requests
      containers:
        - name: deliverer
          {{- include "dsmsg.container" . | nindent 10 }}
          command: [dsmsg-bridge, /config/deliverer.toml]
          env:
            {{- include "dsmsg.clientEnv" . | nindent 12 }}
            # It reads its file once, so a change must replace the pod.
            - { name: SETTINGS_HASH, value: "{{ toJson .Values.deliverer.settings | sha256sum | trunc 16 }}" }
          resources: {{- toYaml .Values.deliverer.resources | nindent 12 }}
          volumeMounts:
            {{- include "dsmsg.mounts" . | nindent 12 }}
            - { name: config, mountPath: /config, readOnly: true }
            - { name: token, mountPath: /run/secrets/dsmsg, readOnly: true }
      volumes:
        {{- include "dsmsg.clientVolumes" . | nindent 8 }}
        - { name: config, configMap: { name: {{ $name }}-deliverer } }
        - { name: token, secret: { secretName: {{ include "dsmsg.secret" . }}, items: [{ key: deliver, path: deliver }] } }
{{- end }}
