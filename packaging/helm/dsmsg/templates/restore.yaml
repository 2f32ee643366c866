{{- /* SPDX-License-Identifier: GPL-3.0-or-later

Offers a backup to the first pod over the network. The two share no claim, so each can run wherever its own volume is. */}}
{{- define "dsmsg.restore" -}}
{{- $name := include "dsmsg.name" . -}}
backoffLimit: 2
template:
  metadata: {{- include "dsmsg.podMetadata" (list . "-restore") | nindent 4 }}
  spec:
    {{- include "dsmsg.pod" . | nindent 4 }}
    restartPolicy: Never
    containers:
      - name: restore
        {{- include "dsmsg.container" . | nindent 8 }}
        command: [sh, /scripts/serve.sh, {{ toJson .Values.restore.file }}]
        env:
          - { name: DSMSG_ID, value: {{ $name }}-restore }
          - { name: DSMSG_ADVERTISE, value: "http://{{ $name }}-restore:8000" }
          {{- with .Values.settings.host }}
          - { name: DSMSG_HOST, value: {{ quote . }} }
          {{- end }}
          {{- include "dsmsg.nodeEnv" . | nindent 10 }}
          {{- include "dsmsg.adminEnv" . | nindent 10 }}
        resources: {{- toYaml .Values.jobResources | nindent 10 }}
        volumeMounts:
          {{- include "dsmsg.mounts" . | nindent 10 }}
          - { name: tmp, mountPath: /tmp }
          - { name: secrets, mountPath: /run/secrets/dsmsg, readOnly: true }
          - { name: backups, mountPath: /backups, readOnly: true }
    volumes:
      {{- include "dsmsg.nodeVolumes" . | nindent 6 }}
      {{- include "dsmsg.backupVolume" . | nindent 6 }}
{{- end }}
{{- if and .Values.restore.file (not .Values.restore.enabled) }}
{{- fail "restore.file needs restore.enabled=true, or an empty cluster would begin. When the restore is done, remove both." }}
{{- else if .Values.restore.file }}
{{- include "dsmsg.job" (list . "-restore" (include "dsmsg.restore" .)) }}
---
apiVersion: v1
kind: Service
metadata: {{- include "dsmsg.metadata" (list . "-restore") | nindent 2 }}
spec:
  clusterIP: None # not every network lets a pod reach itself through the address of a service
  selector: { app: {{ include "dsmsg.name" . }}-restore }
  ports: [{ name: http, port: 8000 }]
{{- end }}
