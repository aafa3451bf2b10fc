{{- $account := .Values.console.serviceAccount | default dict }}
{{- if and .Values.console.enabled $account.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "zoodeck.console.serviceAccountName" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "zoodeck.labels" (list . "console") | nindent 4 }}
  {{- with $account.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
# The console does not use the Kubernetes API. A web identity token has its own volume.
automountServiceAccountToken: false
{{- end }}
