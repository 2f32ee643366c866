{{- /* SPDX-License-Identifier: GPL-3.0-or-later

What several objects share. Only the label `app` selects, as in the manifest of release 1.1: a selector can never change. */}}

{{- /* At most 40 characters, which leaves room for the suffixes. A name that had to be altered gets a hash, so that it stays unique. */}}
{{- define "dsmsg.name" -}}
{{- $name := .Values.fullnameOverride | default (printf "%s%s" (hasPrefix "dsmsg" .Release.Name | ternary "" "dsmsg-") .Release.Name) -}}
{{- if or (gt (len $name) 40) (contains "." $name) -}}
{{ $name | replace "." "-" | trunc 33 }}-{{ sha256sum $name | trunc 6 }}
{{- else -}}
{{ $name }}
{{- end -}}
{{- end }}

{{- define "dsmsg.secret" -}}
{{ .Values.secret.existing | default (include "dsmsg.name" .) | quote }}
{{- end }}

{{- /* Where the certificates come from. Empty without TLS. */}}
{{- define "dsmsg.tlsSource" -}}
{{- with .Values.tls -}}
{{ if not .enabled }}{{ else if .existingSecret }}user{{ else if or .certManager .issuerRef }}cert-manager{{ else }}chart{{ end }}
{{- end -}}
{{- end }}

{{- /* The names in the nodes' certificate, as JSON. A wildcard needs two more labels. Nine pods, so that the cluster can grow without a new
certificate. */}}
{{- define "dsmsg.hosts" -}}
{{- $name := include "dsmsg.name" . }}
{{- $short := list $name }}
{{- range until (int (max 9 .Values.replicas)) }}{{ $short = append $short (printf "%s-%d.%s-nodes" $name . $name) }}{{ end }}
{{- $hosts := list }}
{{- range $short }}
{{- $own := print . "." $.Release.Namespace }}
{{- $hosts = concat $hosts (list . $own (print $own ".svc") (print $own ".svc." $.Values.clusterDomain)) }}
{{- end }}
{{- concat $hosts (list (print $name "-restore")) .Values.tls.dnsNames | toJson }}
{{- end }}

{{- /* Of the Secret in which the chart keeps the nodes' certificate. */}}
{{- define "dsmsg.nodeTlsSuffix" -}}
-tls-{{ include "dsmsg.hosts" . | sha256sum | trunc 8 }}
{{- end }}

{{- /* The Secret that has ca.crt. */}}
{{- define "dsmsg.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "dsmsg.name" .)) | quote }}
{{- end }}

{{- define "dsmsg.backupKey" -}}
{{ .Values.backup.tokenKey | default (empty .Values.secret.existing | ternary "backup" "admin") }}
{{- end }}

{{- define "dsmsg.backupVolume" -}}
- { name: backups, persistentVolumeClaim: { claimName: {{ .Values.backup.existingClaim | default (printf "%s-backups" (include "dsmsg.name" .)) | quote }} } }
{{- end }}

{{- /* Takes the root and a suffix of the name. */}}
{{- define "dsmsg.metadata" -}}
{{- $root := first . -}}
name: {{ include "dsmsg.name" $root }}{{ last . }}
labels:
  app.kubernetes.io/name: dsmsg
  app.kubernetes.io/instance: {{ $root.Release.Name | quote }}
{{- end }}

{{- /* Likewise, for a pod. Only the nodes have no suffix, so that their services and their budget select no other pod. */}}
{{- define "dsmsg.podMetadata" -}}
{{- $root := first . -}}
labels:
  app: {{ include "dsmsg.name" $root }}{{ last . }}
  {{- with omit $root.Values.podLabels "app" }}{{ toYaml . | nindent 2 }}{{ end }}
{{- with $root.Values.podAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "dsmsg.pod" -}}
enableServiceLinks: false # their variables, such as DSMSG_PORT, would look like settings
automountServiceAccountToken: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $field := list "nodeSelector" "tolerations" "priorityClassName" "serviceAccountName" }}
{{- with get $.Values $field }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "dsmsg.container" -}}
image: {{ list .Values.image.repository (toString .Values.image.tag) | compact | join ":" | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
{{- end }}

{{- /* The URLs of all nodes. Takes the root and a scheme. */}}
{{- define "dsmsg.urls" -}}
{{- $name := include "dsmsg.name" (first .) -}}
{{- range $number := until (int (first .).Values.replicas) -}}
{{ if $number }},{{ end }}{{ last $ }}://{{ $name }}-{{ $number }}.{{ $name }}-nodes:8000
{{- end -}}
{{- end }}

{{- /* How the command line and the bridge reach the nodes. */}}
{{- define "dsmsg.clientEnv" -}}
- { name: DSMSG_NODES, value: "{{ include "dsmsg.urls" (list . (.Values.tls.enabled | ternary "https" "http")) }}" }
{{- if .Values.tls.enabled }}
- { name: DSMSG_CA, value: /run/secrets/dsmsg-tls/ca.crt }
{{- end }}
{{- end }}

{{- define "dsmsg.adminEnv" -}}
{{ include "dsmsg.clientEnv" . }}
- { name: DSMSG_TOKEN, valueFrom: { secretKeyRef: { name: {{ include "dsmsg.secret" . }}, key: admin } } }
{{- end }}

{{- /* What keeps a node closed, and the volumes for that. */}}
{{- define "dsmsg.nodeEnv" -}}
- { name: DSMSG_CLUSTER_SECRET_FILE, value: /run/secrets/dsmsg/cluster }
- { name: DSMSG_ADMIN_TOKEN_FILE, value: /run/secrets/dsmsg/admin }
{{- if .Values.tls.enabled }}
- { name: DSMSG_TLS, value: {{ .Values.tls.required | ternary "required" "optional" }} }
- { name: DSMSG_TLS_CERT, value: /run/secrets/dsmsg-tls/tls.crt }
- { name: DSMSG_TLS_KEY, value: /run/secrets/dsmsg-tls/tls.key }
- { name: DSMSG_TLS_CA, value: /run/secrets/dsmsg-tls/ca.crt }
{{- end }}
{{- end }}

{{- define "dsmsg.nodeVolumes" -}}
- { name: secrets, secret: { secretName: {{ include "dsmsg.secret" . }} } }
- { name: scripts, configMap: { name: {{ include "dsmsg.name" . }}-scripts } }
- { name: tmp, emptyDir: {} }
{{- if eq (include "dsmsg.tlsSource" .) "chart" }}
- { name: tls, secret: { secretName: {{ include "dsmsg.name" . }}{{ include "dsmsg.nodeTlsSuffix" . }} } }
{{- else if .Values.tls.enabled }}
- { name: tls, secret: { secretName: {{ include "dsmsg.tlsSecret" . }} } }
{{- end }}
{{- end }}

{{- /* The mounts of a container, and the volumes of a pod that is no node. Such a pod gets the authority, but not the nodes' key. */}}
{{- define "dsmsg.mounts" -}}
- { name: scripts, mountPath: /scripts, readOnly: true }
{{- if .Values.tls.enabled }}
- { name: tls, mountPath: /run/secrets/dsmsg-tls, readOnly: true }
{{- end }}
{{- end }}

{{- define "dsmsg.clientVolumes" -}}
- { name: scripts, configMap: { name: {{ include "dsmsg.name" . }}-scripts } }
{{- if .Values.tls.enabled }}
- { name: tls, secret: { secretName: {{ include "dsmsg.tlsSecret" . }}, items: [{ key: ca.crt, path: ca.crt }] } }
{{- end }}
{{- end }}

{{- /* A Job cannot change, so its name follows from its spec, and an upgrade replaces it. Takes the root, a suffix, the spec and a salt. */}}
{{- define "dsmsg.job" -}}
apiVersion: batch/v1
kind: Job
metadata: {{- include "dsmsg.metadata" (list (first .) (printf "%s-%s" (index . 1) (slice . 2 | toJson | sha256sum | trunc 8))) | nindent 2 }}
spec: {{- index . 2 | nindent 2 }}
{{- end }}
