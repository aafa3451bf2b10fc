{{- /* Refuses values that the schema cannot check, or cannot explain. It renders nothing. */ -}}
{{- $console := .Values.console -}}
{{- $ensemble := .Values.ensemble -}}
{{- if not (or $console.enabled $ensemble.enabled) -}}
{{- fail "console.enabled and ensemble.enabled are both false, so there is nothing to install." -}}
{{- end -}}

{{- if $console.enabled -}}
{{- if gt (int $console.replicas) 1 -}}
{{- fail (printf "console.replicas must be 1, not %d. The console keeps logins, history and jobs in SQLite on its own volume. A second replica would not know the first one's logins, and would run every backup and send every alert again." (int $console.replicas)) -}}
{{- end -}}
{{- range $key := list "host" "port" "data" -}}
{{- if hasKey $console.config $key -}}
{{- fail (printf "console.config must not have %s: the chart sets it to match the pod." $key) -}}
{{- end -}}
{{- end -}}
{{- if not (or $ensemble.enabled $console.config.clusters $console.config.manage) -}}
{{- fail "The console has no cluster. Set console.config.clusters, console.config.manage or ensemble.enabled." -}}
{{- end -}}
{{- if and $console.config.login (not $console.config.roles) -}}
{{- fail "console.config.login needs console.config.roles, such as [{ name: operators, who: ['*'], can: [all] }]." -}}
{{- end -}}
{{- range $key, $isSet := dict "ingress" $console.ingress.enabled "serviceMonitor" $console.serviceMonitor.enabled "service.type" (ne $console.service.type "ClusterIP") -}}
{{- if and $isSet $console.loopbackOnly (not $console.service.targetPort) -}}
{{- fail (printf "console.%s cannot reach a console with console.loopbackOnly. Set console.service.targetPort to the port of a sidecar." $key) -}}
{{- end -}}
{{- if and $isSet (not (or $console.config.login $console.allowAnonymous)) -}}
{{- $need := ternary "a console that listens on the network" "a login, because the chart cannot check that the sidecar has one" (empty $console.loopbackOnly) -}}
{{- fail (printf "console.%s needs %s. Set console.config.login, or set console.allowAnonymous=true to let everyone who reaches it change all clusters." $key $need) -}}
{{- end -}}
{{- end -}}
{{- include "zoodeck.checkNativeSidecars" (list . "console") -}}
{{- include "zoodeck.console.checkTargetPort" . -}}
{{- if $console.loopbackOnly }}{{ include "zoodeck.console.checkLoopback" . }}{{ end -}}
{{- $name := include "zoodeck.name" (list . "console") -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- if eq (empty .spec.volumeClaimTemplates) (empty $console.persistence.existingClaim) -}}
{{- fail (printf "console.persistence.existingClaim was added or removed, and Kubernetes cannot change that in the StatefulSet %s. Set it back, or run `kubectl delete statefulset %s` and upgrade again. That keeps the old claim, but copies no data." $name $name) -}}
{{- end -}}
{{- end -}}
{{- if and $console.ingress.enabled (not $console.ingress.host) -}}
{{- fail "console.ingress needs console.ingress.host: the console answers only to host names that it knows." -}}
{{- end -}}
{{- if and $console.serviceMonitor.enabled $console.config.login (not $console.serviceMonitor.tokenSecret) -}}
{{- fail "console.serviceMonitor needs console.serviceMonitor.tokenSecret: with a login, /api/metrics needs a token." -}}
{{- end -}}
{{- end -}}

{{- if $ensemble.enabled -}}
{{- if $ensemble.persistence.existingClaim -}}
{{- fail (printf "ensemble.persistence must not have existingClaim: each member needs its own volume. Member N uses the claim data-%s-N if it exists." (include "zoodeck.name" (list . "ensemble"))) -}}
{{- end -}}
{{- include "zoodeck.checkNativeSidecars" (list . "ensemble") -}}
{{- if $ensemble.service.targetPort -}}
{{- fail "ensemble.service must not have targetPort: clients connect to the members' own ports." -}}
{{- end -}}
{{- $name := include "zoodeck.name" (list . "ensemble") -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "replicas" 0 | int -}}
{{- $step := sub $ensemble.replicas $running | int -}}
{{- if and $running (lt $step -1) -}}
{{- fail (printf "ensemble.replicas is %d, but the ensemble has %d members. Remove one member per upgrade, or the remaining ones may lack acknowledged writes and stop serving." (int $ensemble.replicas) $running) -}}
{{- end -}}
{{- /* Without safeResizeEnabled, majorities of two lists overlap only if they differ by one member. Pod 1 is updated last. */ -}}
{{- if and $running (gt $step 1) -}}
{{- $isSafe := lookup "v1" "Pod" .Release.Namespace (print $name "-1") | dig "metadata" "annotations" "zoodeck/safe-resize" "false" -}}
{{- if has "false" (list $isSafe (include "zoodeck.ensemble.isResizeSafe" .)) -}}
{{- fail (printf "ensemble.replicas is %d, but the ensemble has %d members, which do not all run with safeResizeEnabled. Add one member per upgrade, or the old and the new members can each elect a leader." (int $ensemble.replicas) $running) -}}
{{- end -}}
{{- end -}}
{{- with $ensemble.tls.client -}}
{{- if and .consoleSecret (not .existingSecret) -}}
{{- fail "ensemble.tls.client.consoleSecret needs ensemble.tls.client.existingSecret, which turns on TLS." -}}
{{- end -}}
{{- if and $console.enabled .existingSecret (eq .clientAuth "need") (not .consoleSecret) -}}
{{- fail "The members require a client certificate. Set ensemble.tls.client.consoleSecret, or set ensemble.tls.client.clientAuth to want or none." -}}
{{- end -}}
{{- end -}}
{{- if and $console.enabled (eq (include "zoodeck.name" (list . "console")) (include "zoodeck.name" (list . "ensemble"))) -}}
{{- fail "The console and the ensemble have the same name. Change one fullnameOverride." -}}
{{- end -}}
{{- end -}}
