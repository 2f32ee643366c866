{{- /* SPDX-License-Identifier: GPL-3.0-or-later

Verified backups in a claim of their own. The claim lacks the label `app`, by which the manual deletes the nodes' claims. */}}
{{- if .Values.backup.enabled -}}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "dsmsg.metadata" (list . "-backup") | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  {{- with .Values.backup.timeZone }}
  timeZone: {{ quote . }}
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 21600 # a pod that hangs would keep all later backups from starting
      template:
        metadata: {{- include "dsmsg.podMetadata" (list . "-backup") | nindent 10 }}
        spec:
          {{- include "dsmsg.pod" . | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              {{- include "dsmsg.container" . | nindent 14 }}
              command: [dsmsg, backup, /backups, --keep, "{{ .Values.backup.keep }}", --warn-after, {{ quote .Values.backup.warnAfter }}]
              env:
                {{- include "dsmsg.clientEnv" . | nindent 16 }}
                - { name: DSMSG_TOKEN, valueFrom: { secretKeyRef: { name: {{ include "dsmsg.secret" . }}, key: {{ include "dsmsg.backupKey" . }} } } }
              resources: {{- toYaml .Values.jobResources | nindent 16 }}
              volumeMounts:
                {{- include "dsmsg.mounts" . | nindent 16 }}
                - { name: backups, mountPath: /backups }
          volumes:
            {{- include "dsmsg.clientVolumes" . | nindent 12 }}
            {{- include "dsmsg.backupVolume" . | nindent 12 }}
{{- if not .Values.backup.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{- include "dsmsg.metadata" (list . "-backups") | nindent 2 }}
  annotations: { helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: "Prune=false,Delete=false" }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: {{ .Values.backup.size }} } }
  {{- with .Values.backup.className }}
  storageClassName: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}
