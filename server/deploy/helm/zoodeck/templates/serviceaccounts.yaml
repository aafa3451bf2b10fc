{{- range $component := list "console" "ensemble" }}
{{- $this := list $ $component }}
{{- $values := get $.Values $component }}
{{- $account := $values.serviceAccount | default dict }}
{{- if and $values.enabled $account.create }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "zoodeck.serviceAccountName" $this | quote }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "zoodeck.labels" $this | nindent 4 }}
  {{- with $account.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
# Zoodeck does not use the Kubernetes API. A web identity token has its own volume.
automountServiceAccountToken: false
{{- end }}
{{- end }}
