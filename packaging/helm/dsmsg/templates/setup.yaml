{{- /* SPDX-License-Identifier: GPL-3.0-or-later

Gives the cluster the narrow tokens of the Secret, after each install and upgrade. It is no hook, so it works the same without Helm.
It also mounts the claim of the backups: many storage classes bind a claim only then, and `helm install --wait` waits for that. */}}
{{- define "dsmsg.setup" -}}
{{- $binds := and .Values.backup.enabled (not .Values.backup.existingClaim) (not .Values.restore.enabled) -}}
{{- $tokens := dict -}}
{{- if .Values.monitoring.enabled }}{{ $_ := set $tokens "observe" "observe" }}{{ end -}}
{{- if .Values.deliverer.enabled }}{{ $_ := set $tokens "deliver" "deliver,consume:deliverer" }}{{ end -}}
{{- if and .Values.backup.enabled (eq (include "dsmsg.backupKey" .) "backup") }}{{ $_ := set $tokens "backup" "backup" }}{{ end -}}
template:
  metadata: {{- include "dsmsg.podMetadata" (list . "-setup") | nindent 4 }}
  spec:
    {{- include "dsmsg.pod" . | nindent 4 }}
    restartPolicy: Never
    containers:
      - name: setup
        {{- include "dsmsg.container" . | nindent 8 }}
        command: [sh, /scripts/setup.sh{{ range $name, $rights := $tokens }}, "{{ $name }}={{ $rights }}"{{ end }}]
        env: {{- include "dsmsg.adminEnv" . | nindent 10 }}
        resources: {{- toYaml .Values.jobResources | nindent 10 }}
        volumeMounts:
          {{- include "dsmsg.mounts" . | nindent 10 }}
          - { name: secrets, mountPath: /run/secrets/dsmsg, readOnly: true }
          {{- if $binds }}
          - { name: backups, mountPath: /backups }
          {{- end }}
    volumes:
      {{- include "dsmsg.clientVolumes" . | nindent 6 }}
      - { name: secrets, secret: { secretName: {{ include "dsmsg.secret" . }} } }
      {{- if $binds }}{{ include "dsmsg.backupVolume" . | nindent 6 }}{{ end }}
{{- end }}
{{- if or .Values.monitoring.enabled .Values.deliverer.enabled .Values.backup.enabled }}
{{- include "dsmsg.job" (list . "-setup" (include "dsmsg.setup" .) .Release.Revision) }}
{{- end }}
