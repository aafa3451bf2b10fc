{{- if .Values.ensemble.enabled }}
{{- $this := list . "ensemble" }}
# One address for clients. It routes to members that are ready.
apiVersion: v1
kind: Service
metadata:
  {{- include "zoodeck.metadata" $this | nindent 2 }}
  {{- with .Values.ensemble.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.ensemble.service.type }}
  {{- with include "zoodeck.givenKeys" (list .Values.ensemble.service "ipFamilyPolicy" "ipFamilies") }}{{ nindent 2 . }}{{ end }}
  selector:
    {{- include "zoodeck.selector" $this | nindent 4 }}
  ports:
    {{- range $name, $port := include "zoodeck.ensemble.clientPorts" . | fromYaml }}
    - { name: {{ $name }}, port: {{ $port }} }
    {{- end }}
---
# Gives each member a name. They have to find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "zoodeck.ensemble.membersService" . }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "zoodeck.labels" $this | nindent 4 }}
    zoodeck/service: members
spec:
  clusterIP: None
  {{- with include "zoodeck.givenKeys" (list .Values.ensemble.service "ipFamilyPolicy" "ipFamilies") }}{{ nindent 2 . }}{{ end }}
  publishNotReadyAddresses: true
  selector:
    {{- include "zoodeck.selector" $this | nindent 4 }}
  ports:
    {{- range $name, $port := include "zoodeck.ensemble.ports" . | fromYaml }}
    - { name: {{ $name }}, port: {{ $port }} }
    {{- end }}
{{- end }}
