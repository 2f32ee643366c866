{{- /* SPDX-License-Identifier: GPL-3.0-or-later

Refuses an upgrade that would stall: a node that requires TLS and one without TLS cannot talk. Nor may a single node lock out its
clients in one pass. It looks at the pods, too, because the previous rollout may be unfinished. `helm template` sees neither. */}}
{{- $name := include "dsmsg.name" . }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $wanted := .Values.tls.enabled | ternary (.Values.tls.required | ternary "required" "optional") "off" }}
{{- if and $running (ne $wanted "optional") (gt (int $running.spec.replicas) 0) (or .Values.tls.enabled (gt (max $running.spec.replicas .Values.replicas) 1)) }}
{{- $pods := list $running.spec.template }}
{{- range until (int $running.spec.replicas) }}
{{- $pods = append $pods (lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name .)) }}
{{- end }}
{{- range compact $pods }}
{{- $used := "off" }}
{{- range .spec.containers }}{{ range .env }}{{ if eq .name "DSMSG_TLS" }}{{ $used = .value }}{{ end }}{{ end }}{{ end }}
{{- if not (has $used (list $wanted "optional")) }}
{{- $first := "First upgrade with tls.enabled=true,tls.required=false" }}
{{- $wait := printf "wait for `kubectl -n %s rollout status statefulset/%s`" $.Release.Namespace $name }}
{{- $second := $.Values.tls.enabled | ternary "tls.enabled=true,tls.required=true, once all clients use TLS. To stay without TLS, set tls.enabled=false" "tls.enabled=false" }}
{{- fail (printf "TLS is %s on running nodes, so this change takes two passes. %s, and %s. Then upgrade with %s." $used $first $wait $second) }}
{{- end }}
{{- end }}
{{- end }}
