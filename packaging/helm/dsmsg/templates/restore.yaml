{{- /* SPDX-License-Identifier: GPL-3.0-or-later

Restores a backup into the volume of the first pod, which waits for that. A claim can be shared on one machine only, hence the affinity. */}}
{{- define "dsmsg.restore" -}}
{{- $name := include "dsmsg.name" . -}}
backoffLimit: 2
template:
  metadata: {{- include "dsmsg.podMetadata" (list . "-restore") | nindent 4 }}
  spec:
    {{- include "dsmsg.pod" . | nindent 4 }}
    restartPolicy: Never
    affinity:
      podAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: { matchLabels: { statefulset.kubernetes.io/pod-name: {{ $name }}-0 } }
    containers:
      - name: restore
        {{- include "dsmsg.container" . | nindent 8 }}
        command: {{ concat (list "sh" "/scripts/restore.sh" .Values.restore.file) .Values.restore.args | toJson }}
        env:
          - { name: DSMSG_ID, value: {{ $name }}-0 }
          - { name: DSMSG_ADVERTISE, value: "http://{{ $name }}-0.{{ $name }}-nodes:8000" }
          {{- include "dsmsg.adminEnv" . | nindent 10 }}
        resources: {{- toYaml .Values.jobResources | nindent 10 }}
        volumeMounts:
          {{- include "dsmsg.mounts" . | nindent 10 }}
          - { name: data, mountPath: /var/lib/dsmsg }
          - { name: backups, mountPath: /backups, readOnly: true }
    volumes:
      {{- include "dsmsg.clientVolumes" . | nindent 6 }}
      - { name: data, persistentVolumeClaim: { claimName: data-{{ $name }}-0 } }
      {{- include "dsmsg.backupVolume" . | nindent 6 }}
{{- end }}
{{- if and .Values.restore.file (not .Values.restore.enabled) }}
{{- fail "restore.file needs restore.enabled=true, or an empty cluster would begin. When the restore is done, remove both." }}
{{- else if .Values.restore.file }}
{{- include "dsmsg.job" (list . "-restore" (include "dsmsg.restore" .)) }}
{{- end }}
