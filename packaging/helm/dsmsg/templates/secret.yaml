{{- /* SPDX-License-Identifier: GPL-3.0-or-later

The Secret, unless the user brings one. An upgrade reads it back. */}}
{{- if not .Values.secret.existing }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace (include "dsmsg.name" .)).data | default dict -}}
apiVersion: v1
kind: Secret
metadata: {{- include "dsmsg.metadata" (list . "") | nindent 2 }}
  annotations: { helm.sh/resource-policy: keep }
immutable: true
data:
  {{- range list "cluster" "admin" "observe" "deliver" "backup" }}
  {{ . }}: {{ get $kept . | default (randBytes 32 | sha256sum | b64enc) | quote }}
  {{- end }}
{{- end }}
