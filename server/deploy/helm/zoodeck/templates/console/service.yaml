{{- if .Values.console.enabled }}
{{- $this := list . "console" }}
apiVersion: v1
kind: Service
metadata:
  {{- include "zoodeck.metadata" $this | nindent 2 }}
  {{- with .Values.console.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.console.service.type }}
  {{- with include "zoodeck.givenKeys" (list .Values.console.service "ipFamilyPolicy" "ipFamilies") }}{{ nindent 2 . }}{{ end }}
  selector:
    {{- include "zoodeck.selector" $this | nindent 4 }}
  ports:
    - { name: http, port: 3000{{ with .Values.console.service.targetPort }}, targetPort: {{ . }}{{ end }} }
{{- end }}
