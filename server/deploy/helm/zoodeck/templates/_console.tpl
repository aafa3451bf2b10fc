{{/* Not empty if the console listens beyond its own pod. */}}
{{- define "zoodeck.console.isExposed" -}}
{{- $console := .Values.console -}}
{{- if and (or $console.config.login $console.allowAnonymous) (not $console.loopbackOnly) }}true{{ end -}}
{{- end -}}

{{- define "zoodeck.console.ensembleCluster" -}}
{{- $tls := .Values.ensemble.tls.client -}}
{{- $addresses := list -}}
{{- range include "zoodeck.ensemble.hosts" . | fromJsonArray -}}
{{- $addresses = append $addresses (printf "%s:%s" . (include "zoodeck.ensemble.clientPort" $)) -}}
{{- end -}}
id: main
label: {{ include "zoodeck.name" (list . "ensemble") | quote }}
connect: {{ join "," $addresses }}
{{- if $tls.existingSecret }}
tls:
  ca: /etc/zoodeck/ensemble-ca/ca.crt
  {{- if $tls.consoleSecret }}
  cert: /etc/zoodeck/ensemble-tls/tls.crt
  key: /etc/zoodeck/ensemble-tls/tls.key
  {{- end }}
{{- end }}
{{- if not (include "zoodeck.ensemble.hasAdminServer" .) }}
adminServer: false
{{- end }}
{{- if not (include "zoodeck.ensemble.hasMetrics" .) }}
metricsProvider: false
{{- end }}
{{- end -}}

{{/* zoodeck.yaml */}}
{{- define "zoodeck.console.config" -}}
{{- $console := .Values.console -}}
{{- $config := deepCopy $console.config -}}
{{- /* Helm reads values as YAML 1.1, where the key `on` without quotes means `true`. */ -}}
{{- range $role := $config.roles -}}
{{- if hasKey $role "true" -}}
{{- $_ := set $role "on" (get $role "true") -}}
{{- $_ = unset $role "true" -}}
{{- end -}}
{{- end -}}
{{- /* A pod that still listens on the network must not restart with a newer file that has no login. */ -}}
{{- if or $console.loopbackOnly (not $console.allowAnonymous) -}}
{{- $_ := set $config "requireLogin" true -}}
{{- else if not (hasKey $config "requireLogin") -}}
{{- $_ := set $config "requireLogin" false -}}
{{- end -}}
{{- /* On loopback and without a login, the console would count as personal, and let everyone add clusters. */ -}}
{{- if and $console.loopbackOnly $console.allowAnonymous (not $config.login) (not (hasKey $config "manage")) -}}
{{- $_ := set $config "manage" false -}}
{{- end -}}
{{- if .Values.ensemble.enabled -}}
{{- $cluster := mergeOverwrite (include "zoodeck.console.ensembleCluster" . | fromYaml) (deepCopy ($console.ensembleCluster | default dict)) -}}
{{- range $config.clusters -}}
{{- if eq (toString .id) (toString $cluster.id) -}}
{{- fail (printf "console.config.clusters has the id %q, which this chart's ensemble uses. Change it, or set console.ensembleCluster.id." .id) -}}
{{- end -}}
{{- end -}}
{{- $_ := set $config "clusters" (prepend ($config.clusters | default list) $cluster) -}}
{{- end -}}
{{- if $console.ingress.enabled -}}
{{- $_ := set $config "allowedHosts" (append ($config.allowedHosts | default list) $console.ingress.host | uniq) -}}
{{- if and $console.ingress.tlsSecret (not $config.publicUrl) -}}
{{- $_ = set $config "publicUrl" (printf "https://%s%s" $console.ingress.host (include "zoodeck.console.basePath" .)) -}}
{{- end -}}
{{- end -}}
{{- toYaml $config -}}
{{- end -}}

{{/* The sub-path without a final slash, or nothing. */}}
{{- define "zoodeck.console.basePath" -}}
{{- $config := .Values.console.config -}}
{{- with $config.basePath | default (urlParse ($config.publicUrl | default "")).path | trimAll "/" }}/{{ . }}{{ end -}}
{{- end -}}

{{/* Covers only the settings that the console cannot reload, so that other changes do not restart it. */}}
{{- define "zoodeck.console.restartChecksum" -}}
{{- pick (include "zoodeck.console.config" . | fromYaml) "login" "requireLogin" "basePath" "publicUrl" "trustedProxies" "audit" | toJson | sha256sum -}}
{{- end -}}
