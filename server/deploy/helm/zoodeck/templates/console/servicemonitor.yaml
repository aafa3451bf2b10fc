{{- if and .Values.console.enabled .Values.console.serviceMonitor.enabled }}
{{- $this := list . "console" }}
{{- $monitor := .Values.console.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "zoodeck.name" $this }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- mergeOverwrite (include "zoodeck.labels" $this | fromYaml) ($monitor.labels | default dict) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "zoodeck.selector" $this | nindent 6 }}
  endpoints:
    - port: http
      path: /api/metrics
      # Otherwise a target's own label `cluster` would replace that of the metrics.
      honorLabels: {{ dig "honorLabels" true $monitor }}
      {{- with include "zoodeck.givenKeys" (list $monitor "interval" "relabelings" "metricRelabelings") }}{{ nindent 6 . }}{{ end }}
      {{- with $monitor.tokenSecret }}
      authorization:
        credentials: { name: {{ quote . }}, key: token }
      {{- end }}
{{- end }}
