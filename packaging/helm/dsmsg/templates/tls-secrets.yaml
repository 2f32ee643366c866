{{- /* SPDX-License-Identifier: GPL-3.0-or-later

The chart's own certificate authority (CA), and the nodes' certificate. An upgrade reads both back. Both are immutable, so that a tool that
cannot read them fails instead of replacing the CA. Other host names make another Secret for the nodes, from the same CA. */}}
{{- if eq (include "dsmsg.tlsSource" .) "chart" }}
{{- $name := include "dsmsg.name" . }}
{{- $days := 3650 }}
{{- $found := lookup "v1" "Secret" .Release.Namespace (print $name "-tls") }}
{{- $ca := dict }}
{{- if not $found }}
{{- $ca = genCAWithKey (print "authority of " $name) $days (genPrivateKey "ecdsa") }}
{{- else if hasKey $found.data "ca.key" }}
{{- $ca = buildCustomCert (get $found.data "ca.crt") (get $found.data "ca.key") }}
{{- else }}
{{- fail (printf "The Secret %s-tls is not the chart's. Set tls.certManager=true if cert-manager renews it, else tls.existingSecret=%s-tls." $name $name) }}
{{- end }}
{{- $suffix := include "dsmsg.nodeTlsSuffix" . }}
{{- $node := (lookup "v1" "Secret" .Release.Namespace (print $name $suffix)).data }}
{{- if and $node (not $found) }}
{{- fail (printf "The Secret %s-tls with the CA is gone. Restore it, or delete the Secret %s%s, upgrade, and restart all pods." $name $name $suffix) }}
{{- else if not $node }}
{{- $made := genSignedCertWithKey $name nil (include "dsmsg.hosts" . | fromJsonArray) $days $ca (genPrivateKey "ecdsa") }}
{{- $node = dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $made.Cert) "tls.key" (b64enc $made.Key) }}
{{- end -}}
apiVersion: v1
kind: Secret
metadata: {{- include "dsmsg.metadata" (list . "-tls") | nindent 2 }}
  annotations: { helm.sh/resource-policy: keep }
immutable: true
data:
  ca.crt: {{ b64enc $ca.Cert }}
  ca.key: {{ b64enc $ca.Key }}
---
apiVersion: v1
kind: Secret
metadata: {{- include "dsmsg.metadata" (list . $suffix) | nindent 2 }}
immutable: true
data: {{- toYaml $node | nindent 2 }}
{{- end }}
