{{- /* SPDX-License-Identifier: GPL-3.0-or-later

The scripts of files/ that these values need. Kubernetes gives running pods a changed one. */}}
{{- $scripts := list "prepare.sh" }}
{{- if .Values.restore.enabled }}{{ $scripts = append $scripts "restore.sh" }}{{ end }}
{{- if .Values.restore.file }}{{ $scripts = append $scripts "serve.sh" }}{{ end }}
{{- if or .Values.monitoring.enabled .Values.deliverer.enabled .Values.backup.enabled }}{{ $scripts = append $scripts "setup.sh" }}{{ end -}}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "dsmsg.metadata" (list . "-scripts") | nindent 2 }}
data:
  {{- range $scripts }}
  {{ . }}: |
    {{- $.Files.Get (print "files/" .) | replace "\r" "" | trim | nindent 4 }}
  {{- end }}
