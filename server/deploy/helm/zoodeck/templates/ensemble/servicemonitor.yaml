{{- if and .Values.ensemble.enabled .Values.ensemble.serviceMonitor.enabled }}
{{- $this := list . "ensemble" }}
{{- $monitor := .Values.ensemble.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "zoodeck.name" $this }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- mergeOverwrite (include "zoodeck.labels" $this | fromYaml) ($monitor.labels | default dict) | toYaml | nindent 4 }}
spec:
  # Both Services have the same pods, so select only one.
  selector:
    matchLabels:
      {{- include "zoodeck.selector" $this | nindent 6 }}
      zoodeck/service: members
  endpoints:
    - port: metrics
      path: /metrics
      {{- with include "zoodeck.givenKeys" (list $monitor "interval" "honorLabels" "relabelings" "metricRelabelings") }}{{ nindent 6 . }}{{ end }}
{{- end }}
