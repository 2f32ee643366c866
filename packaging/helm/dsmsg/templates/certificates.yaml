{{- /* SPDX-License-Identifier: GPL-3.0-or-later

For cert-manager. Every certificate of the authority counts as a node, so by default the release has an authority of its own. */}}
{{- if eq (include "dsmsg.tlsSource" .) "cert-manager" }}
{{- $name := include "dsmsg.name" . -}}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "dsmsg.metadata" (list . "") | nindent 2 }}
spec:
  secretName: {{ include "dsmsg.tlsSecret" . }}
  commonName: {{ $name }}
  issuerRef: {{ .Values.tls.issuerRef | default (dict "name" (print $name "-ca")) | toJson }}
  usages: [digital signature, server auth, client auth]
  privateKey: { algorithm: ECDSA, encoding: PKCS8 }
  dnsNames: {{ include "dsmsg.hosts" . }}
{{- if not .Values.tls.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "dsmsg.metadata" (list . "-root") | nindent 2 }}
spec: { selfSigned: {} }
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "dsmsg.metadata" (list . "-ca") | nindent 2 }}
spec:
  isCA: true
  commonName: authority of {{ $name }}
  secretName: {{ $name }}-ca
  duration: 87600h
  issuerRef: { name: {{ $name }}-root }
  privateKey: { algorithm: ECDSA, rotationPolicy: Never } # with a new key, the nodes would refuse each other
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "dsmsg.metadata" (list . "-ca") | nindent 2 }}
spec: { ca: { secretName: {{ $name }}-ca } }
{{- end }}
{{- end }}
