{{- if and .Values.console.enabled .Values.console.networkPolicy.enabled }}
{{- $this := list . "console" }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "zoodeck.metadata" $this | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "zoodeck.selector" $this | nindent 6 }}
  policyTypes: [Ingress]
  {{- /* A rule with an empty `from` would allow everyone. */}}
  {{- with .Values.console.networkPolicy.from }}
  ingress:
    - ports: [{ port: {{ $.Values.console.service.targetPort | default 3000 }} }]
      from:
        {{- toYaml . | nindent 8 }}
  {{- else }}
  ingress: []
  {{- end }}
{{- end }}
