{{/* A StatefulSet's name may have 52 characters, and the ensemble's adds 10 to this. */}}
{{- define "zoodeck.baseName" -}}
{{- ternary .Release.Name (printf "%s-zoodeck" .Release.Name) (contains "zoodeck" .Release.Name) | trunc 42 | trimSuffix "-" -}}
{{- end -}}

{{/* The templates below take (list ROOT COMPONENT), where COMPONENT is "console" or "ensemble". */}}

{{- define "zoodeck.name" -}}
{{- $root := first . -}}
{{- $suffix := ternary "" "-zookeeper" (eq (last .) "console") -}}
{{- (get $root.Values (last .)).fullnameOverride | default (print (include "zoodeck.baseName" $root) $suffix) -}}
{{- end -}}

{{/* Other charts name their pods "zookeeper" too, and may share a release with this one. */}}
{{- define "zoodeck.selector" -}}
app.kubernetes.io/name: zoodeck
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end -}}

{{- define "zoodeck.labels" -}}
{{- $root := first . -}}
{{ include "zoodeck.selector" . }}
app.kubernetes.io/version: {{ $root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ $root.Release.Service }}
helm.sh/chart: {{ printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_" | trunc 63 }}
{{- end -}}

{{- define "zoodeck.metadata" -}}
name: {{ include "zoodeck.name" . }}
namespace: {{ (first .).Release.Namespace | quote }}
labels:
  {{- include "zoodeck.labels" . | nindent 2 }}
{{- end -}}

{{- define "zoodeck.podLabels" -}}
{{- merge (include "zoodeck.selector" . | fromYaml) ((get (first .).Values (last .)).podLabels | default dict) | toYaml -}}
{{- end -}}

{{/* Empty for the namespace's default account. `helm upgrade --reuse-values` leaves out new values. */}}
{{- define "zoodeck.serviceAccountName" -}}
{{- $account := (get (first .).Values (last .)).serviceAccount | default dict -}}
{{- if $account.name }}{{ $account.name }}{{ else if $account.create }}{{ include "zoodeck.name" . }}{{ end -}}
{{- end -}}

{{- define "zoodeck.podSettings" -}}
{{- $root := first . -}}
{{- $values := get $root.Values (last .) -}}
automountServiceAccountToken: {{ ($values.serviceAccount | default dict).automountToken | default false }}
{{- with include "zoodeck.serviceAccountName" . }}
serviceAccountName: {{ quote . }}
{{- end }}
enableServiceLinks: false
terminationGracePeriodSeconds: 60
{{- with $values.podSecurityContext }}
securityContext:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $root.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $key := list "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" "initContainers" }}
{{- with get $values $key }}
{{ dict $key . | toYaml }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "zoodeck.containerSettings" -}}
{{- $root := first . -}}
{{- $image := $root.Values.image -}}
{{- $version := empty $image.digest | ternary (print ":" ($image.tag | default $root.Chart.AppVersion)) (print "@" $image.digest) -}}
image: {{ print $image.repository $version | quote }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
{{- with (get $root.Values (last .)).envFrom }}
envFrom:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with (get $root.Values (last .)).resources }}
resources:
  {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end -}}

{{/* Takes a quantity such as 1.5Gi. Kubernetes returns it in another form, here 1536Mi. */}}
{{- define "zoodeck.bytes" -}}
{{- $unit := regexFind "[A-Za-z]*$" . -}}
{{- $bytes := trimSuffix $unit . | float64 -}}
{{- range until (get (dict "k" 1 "K" 1 "M" 2 "G" 3 "T" 4 "P" 5) (trimSuffix "i" $unit) | default 0) -}}
{{- $bytes = mulf $bytes (ternary 1024 1000 (hasSuffix "i" $unit)) -}}
{{- end -}}
{{- divf $bytes (ternary 1000 1 (eq $unit "m")) | ceil | int64 -}}
{{- end -}}

{{/* Kubernetes refuses any change of a StatefulSet's claim template, so an installation keeps the size that it has. */}}
{{- define "zoodeck.volumeSize" -}}
{{- $root := first . -}}
{{- $name := include "zoodeck.name" . -}}
{{- $wanted := (get $root.Values (last .)).persistence.size -}}
{{- $claim := lookup "apps/v1" "StatefulSet" $root.Release.Namespace $name | dig "spec" "volumeClaimTemplates" list | first | default dict -}}
{{- $present := dig "spec" "resources" "requests" "storage" "" $claim -}}
{{- if and $wanted $present (ne (include "zoodeck.bytes" $wanted) (include "zoodeck.bytes" $present)) -}}
{{- fail (printf "%s.persistence.size is %s, but the StatefulSet %s has %s, and Kubernetes cannot change that. Set it back, or grow each claim data-%s-N, run `kubectl delete statefulset %s --cascade=orphan` and upgrade again (docs/deploy/kubernetes.md, Grow a volume)." (last .) $wanted $name $present $name $name) -}}
{{- end -}}
{{- $wanted | default $present | default "10Gi" -}}
{{- end -}}

{{- define "zoodeck.volumeClaim" -}}
{{- $persistence := (get (first .).Values (last .)).persistence -}}
- metadata: { name: data }
  spec:
    accessModes: [ReadWriteOnce]
    {{- with $persistence.storageClass }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources:
      requests: { storage: {{ include "zoodeck.volumeSize" . }} }
{{- end -}}

{{/* Takes (list VOLUME SECRET). Mode 288 is 0440: the pod reads the files through its fsGroup. */}}
{{- define "zoodeck.secretVolume" -}}
- name: {{ first . }}
  secret: { secretName: {{ last . | quote }}, defaultMode: 288 }
{{- end -}}

{{/* Takes (list VALUES KEY...), and returns those of the keys that are not empty. */}}
{{- define "zoodeck.givenKeys" -}}
{{- $given := dict -}}
{{- range $key := rest . -}}
{{- with get (first $) $key }}{{ $_ := set $given $key . }}{{ end -}}
{{- end -}}
{{- with $given }}{{ toYaml . }}{{ end -}}
{{- end -}}
