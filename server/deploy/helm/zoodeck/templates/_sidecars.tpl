{{/* The checks of sidecars. They render nothing. A webhook may inject a sidecar, so the values need not list one. */}}

{{/* Takes (list ROOT COMPONENT). Kubernetes 1.28 drops restartPolicy by default, and then waits for the sidecar to exit. */}}
{{- define "zoodeck.checkNativeSidecars" -}}
{{- $version := (first .).Capabilities.KubeVersion.Version -}}
{{- range (get (first .).Values (last .)).initContainers -}}
{{- if and .restartPolicy (semverCompare "<1.29.0-0" $version) -}}
{{- fail (printf "%s.initContainers has the native sidecar %s, which needs Kubernetes 1.29, not %s. Move it to %s.extraContainers." (last $) .name $version (last $)) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Takes (list CONTAINERS PORT), and returns the container that declares this number or name, as JSON. */}}
{{- define "zoodeck.containerWithPort" -}}
{{- $found := dict -}}
{{- range $container := first . -}}
{{- range .ports -}}
{{- if has (toString (last $)) (list .name (toString .containerPort)) }}{{ $found = $container }}{{ end -}}
{{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end -}}

{{- define "zoodeck.console.checkTargetPort" -}}
{{- $console := .Values.console -}}
{{- $port := $console.service.targetPort | default "" | toString -}}
{{- $sidecar := include "zoodeck.containerWithPort" (list $console.extraContainers $port) | fromJson -}}
{{- $init := include "zoodeck.containerWithPort" (list $console.initContainers $port) | fromJson -}}
{{- $isName := regexMatch "[a-z]" $port -}}
{{- $version := .Capabilities.KubeVersion.Version -}}
{{- if and $port $init (not $sidecar) -}}
{{- if ne (toString $init.restartPolicy) "Always" -}}
{{- fail (printf "console.service.targetPort is %s, a port of the init container %s, which must exit before the console starts. Give it restartPolicy: Always, or move it to console.extraContainers." $port $init.name) -}}
{{- else if and $isName (semverCompare "<1.33.0-0" $version) -}}
{{- fail (printf "console.service.targetPort is %s, but a Service finds a native sidecar's port by name only since Kubernetes 1.33, not in %s. Use the port's number." $port $version) -}}
{{- end -}}
{{- end -}}
{{- if and $console.loopbackOnly (or (eq $port "3000") (and (eq $port "http") (not (or $sidecar $init)))) -}}
{{- fail (printf "console.service.targetPort is %s, the console's own port, which console.loopbackOnly closes to other pods. Set it to the port of a sidecar." $port) -}}
{{- end -}}
{{- end -}}

{{- define "zoodeck.console.checkLoopback" -}}
{{- $console := .Values.console -}}
{{- $variables := list -}}
{{- range $console.env }}{{ $variables = append $variables .name }}{{ end -}}
{{- if has "ZOODECK_HOST" $variables -}}
{{- fail "console.env must not have ZOODECK_HOST: console.loopbackOnly sets it to 127.0.0.1." -}}
{{- end -}}
{{- /* Templates cannot compare addresses, so this refuses only a list that certainly lacks 127.0.0.1. */ -}}
{{- $mayTrust := or $console.envFrom (has "ZOODECK_TRUSTED_PROXIES" $variables) (regexMatch `(?i)127\.|ffff:|/[0-7]"` (toJson $console.config.trustedProxies)) -}}
{{- if and ($console.config.login | default dict).proxy (not $mayTrust) -}}
{{- fail "console.config.login.proxy needs 127.0.0.1 in console.config.trustedProxies: with console.loopbackOnly, every request comes from that address." -}}
{{- end -}}
{{- end -}}
