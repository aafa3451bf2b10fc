{{- define "zoodeck.ensemble.membersService" -}}
{{ include "zoodeck.name" (list . "ensemble") }}-members
{{- end -}}

{{- define "zoodeck.ensemble.domain" -}}
{{ include "zoodeck.ensemble.membersService" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* The members' host names as a JSON list, in the order of their server ids. */}}
{{- define "zoodeck.ensemble.hosts" -}}
{{- $hosts := list -}}
{{- range until (int .Values.ensemble.replicas) -}}
{{- $hosts = append $hosts (printf "%s-%d.%s" (include "zoodeck.name" (list $ "ensemble")) (add1 .) (include "zoodeck.ensemble.domain" $)) -}}
{{- end -}}
{{- toJson $hosts -}}
{{- end -}}

{{- define "zoodeck.ensemble.clientPort" -}}
{{- if .Values.ensemble.tls.client.existingSecret }}2281{{ else }}2181{{ end -}}
{{- end -}}

{{/* These three are not empty if the port is on the network. */}}
{{- define "zoodeck.ensemble.hasPlaintext" -}}
{{- with .Values.ensemble.tls.client }}{{ if or (not .existingSecret) .allowPlaintext }}true{{ end }}{{ end -}}
{{- end -}}

{{- define "zoodeck.ensemble.hasAdminServer" -}}
{{- if eq (get .Values.ensemble.config "admin.enableServer" | toString) "true" }}{{ include "zoodeck.ensemble.hasPlaintext" . }}{{ end -}}
{{- end -}}

{{- define "zoodeck.ensemble.hasMetrics" -}}
{{- if or .Values.ensemble.metrics.enabled .Values.ensemble.serviceMonitor.enabled }}true{{ end -}}
{{- end -}}

{{/* These two are maps from a port's name to its number. */}}
{{- define "zoodeck.ensemble.clientPorts" -}}
{{- if include "zoodeck.ensemble.hasPlaintext" . }}
client: 2181
{{- end }}
{{- if .Values.ensemble.tls.client.existingSecret }}
client-tls: 2281
{{- end }}
{{- end -}}

{{- define "zoodeck.ensemble.ports" -}}
{{ include "zoodeck.ensemble.clientPorts" . }}
quorum: 2888
election: 3888
{{- if include "zoodeck.ensemble.hasAdminServer" . }}
admin: 8080
{{- end }}
{{- if include "zoodeck.ensemble.hasMetrics" . }}
metrics: 7000
{{- end }}
{{- end -}}

{{/* The lines of zoo.cfg that must match the pod's ports and volumes. */}}
{{- define "zoodeck.ensemble.fixedSettings" -}}
{{- $ensemble := .Values.ensemble -}}
dataDir: /data
clientPort: 2181
{{- /* A pod's own name may still resolve to its previous address. */}}
quorumListenOnAllIPs: true
{{- /* The member list is static, so a member that returns needs no quorum to join again. */}}
reconfigEnabled: false
{{- range $index, $host := include "zoodeck.ensemble.hosts" . | fromJsonArray }}
server.{{ add1 $index }}: {{ $host }}:2888:3888{{ if include "zoodeck.ensemble.hasPlaintext" $ }};2181{{ end }}
{{- end }}
{{- if not (include "zoodeck.ensemble.hasPlaintext" .) }}
{{- /* The probes use the plaintext port. The AdminServer would hand out snapshots without a client certificate. */}}
clientPortAddress: 127.0.0.1
admin.serverAddress: 127.0.0.1
{{- end }}
{{- if $ensemble.tls.client.existingSecret }}
secureClientPort: 2281
client.certReload: true
ssl.clientAuth: {{ $ensemble.tls.client.clientAuth }}
ssl.keyStore.location: /tls/client/tls.crt
ssl.keyStore.type: PEM
ssl.trustStore.location: /tls/client/ca.crt
ssl.trustStore.type: PEM
{{- end }}
{{- if $ensemble.tls.quorum.existingSecret }}
sslQuorumReloadCertFiles: true
ssl.quorum.keyStore.location: /tls/quorum/tls.crt
ssl.quorum.keyStore.type: PEM
ssl.quorum.trustStore.location: /tls/quorum/ca.crt
ssl.quorum.trustStore.type: PEM
{{- end }}
{{- if include "zoodeck.ensemble.hasMetrics" . }}
metricsProvider.className: org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpPort: 7000
{{- end }}
{{- end -}}

{{/* The lines that ensemble.config may override. */}}
{{- define "zoodeck.ensemble.defaultSettings" -}}
{{- /* zookeeper.db.autocreate=false: a member that lost its volume has no vote. A new ensemble starts once all are empty. */}}
db.autocreate: false
db.initializeWhenAllEmpty: true
{{- /* A rollback, `helm template` and `kubectl scale` skip checks.yaml, so the members check each resize themselves. */}}
safeResizeEnabled: true
{{- if .Values.ensemble.tls.quorum.existingSecret }}
sslQuorum: true
{{- /* The reverse DNS name of a pod behind two Services is not predictable. */}}
ssl.quorum.clientHostnameVerification: false
{{- end }}
{{- if .Values.ensemble.sasl.existingSecret }}
authProvider.1: org.apache.zookeeper.server.auth.SASLAuthenticationProvider
{{- end }}
{{- end -}}

{{/* "true" or "false". Each pod has it as an annotation, for checks.yaml. */}}
{{- define "zoodeck.ensemble.isResizeSafe" -}}
{{- include "zoodeck.ensemble.config" . | splitList "\n" | has "safeResizeEnabled=true" -}}
{{- end -}}

{{/* zoo.cfg */}}
{{- define "zoodeck.ensemble.config" -}}
{{- $fixed := include "zoodeck.ensemble.fixedSettings" . | fromYaml -}}
{{- $settings := include "zoodeck.ensemble.defaultSettings" . | fromYaml -}}
{{- range $key, $value := .Values.ensemble.config -}}
{{- if or (hasKey $fixed $key) (regexMatch "^(server\\.[0-9]+|dynamicConfigFile|secureClientPort|clientPortAddress|admin\\.serverPort)$" $key) -}}
{{- fail (printf "ensemble.config must not have %s: the chart manages the member list, ports, folders and certificates." $key) -}}
{{- end -}}
{{- $_ := set $settings $key $value -}}
{{- end -}}
{{- range $key, $value := mergeOverwrite $settings $fixed }}
{{- if kindIs "string" $value }}
{{ $key }}={{ replace "\\" "\\\\" $value }}
{{- else if not (kindIs "invalid" $value) }}
{{- /* Without toJson, Helm prints 10000000 as 1e+07. */}}
{{ $key }}={{ toJson $value }}
{{- end }}
{{- end }}
{{- end -}}
