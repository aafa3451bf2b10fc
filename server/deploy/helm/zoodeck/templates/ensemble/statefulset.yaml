{{- if .Values.ensemble.enabled }}
{{- $this := list . "ensemble" }}
{{- $ensemble := .Values.ensemble }}
{{- $secrets := dict "tls/client" $ensemble.tls.client.existingSecret "tls/quorum" $ensemble.tls.quorum.existingSecret "sasl" $ensemble.sasl.existingSecret }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "zoodeck.metadata" $this | nindent 2 }}
spec:
  serviceName: {{ include "zoodeck.ensemble.membersService" . }}
  replicas: {{ $ensemble.replicas }}
  # A pod's number is its server id.
  ordinals: { start: 1 }
  # The first member cannot serve before the second one runs. Updates still go one by one, and wait for each member.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "zoodeck.selector" $this | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "zoodeck.podLabels" $this | nindent 8 }}
      annotations:
        {{- merge (dict "checksum/config" (include "zoodeck.ensemble.config" . | sha256sum) "zoodeck/safe-resize" (include "zoodeck.ensemble.isResizeSafe" .)) ($ensemble.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "zoodeck.podSettings" $this | nindent 6 }}
      {{- if not $ensemble.topologySpreadConstraints }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "zoodeck.selector" $this | nindent 14 }}
      {{- end }}
      containers:
        - name: zookeeper
          {{- include "zoodeck.containerSettings" $this | nindent 10 }}
          args: [zkServer, start-foreground]
          env:
            - name: ZOO_MY_ID
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" }
            - { name: ZOO_DATA_LOG_DIR, value: /data }
            {{- if $ensemble.sasl.existingSecret }}
            # This leaves JVMFLAGS and SERVER_JVMFLAGS to ensemble.env.
            - { name: JAVA_TOOL_OPTIONS, value: -Djava.security.auth.login.config=/sasl/jaas.conf }
            {{- end }}
            {{- with $ensemble.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            {{- range $name, $port := include "zoodeck.ensemble.ports" . | fromYaml }}
            - { name: {{ $name }}, containerPort: {{ $port }} }
            {{- end }}
          # Loading a large snapshot can take minutes.
          startupProbe:
            exec: { command: [zkProbe, --alive] }
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 300
          # Only a member of a quorum is ready.
          readinessProbe:
            exec: { command: [zkProbe] }
            periodSeconds: 5
            timeoutSeconds: 10
          # A member without a quorum is alive: a restart would not help it.
          livenessProbe:
            exec: { command: [zkProbe, --alive] }
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: logs, mountPath: /logs }
            - { name: config, mountPath: /conf, readOnly: true }
            {{- range $folder, $secret := $secrets }}
            {{- if $secret }}
            - { name: {{ replace "/" "-" $folder }}, mountPath: /{{ $folder }}, readOnly: true }
            {{- end }}
            {{- end }}
            {{- with $ensemble.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with $ensemble.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - { name: logs, emptyDir: {} }
        - name: config
          configMap: { name: {{ include "zoodeck.name" $this }} }
        {{- range $folder, $secret := $secrets }}
        {{- if $secret }}
        {{- include "zoodeck.secretVolume" (list (replace "/" "-" $folder) $secret) | nindent 8 }}
        {{- end }}
        {{- end }}
        {{- with $ensemble.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    {{- include "zoodeck.volumeClaim" $this | nindent 4 }}
{{- end }}
