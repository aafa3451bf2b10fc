{{- if .Values.console.enabled }}
{{- $this := list . "console" }}
{{- $console := .Values.console }}
{{- $tls := ternary .Values.ensemble.tls.client dict .Values.ensemble.enabled }}
# Unlike a Deployment, a StatefulSet never runs two consoles on one data folder.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "zoodeck.metadata" $this | nindent 2 }}
spec:
  serviceName: {{ include "zoodeck.name" $this }}
  # Replicas could not share logins, history and jobs, which are in SQLite on the pod's volume.
  replicas: 1
  # With the default policy, a pod that cannot start blocks the upgrade that would fix it.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "zoodeck.selector" $this | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "zoodeck.podLabels" $this | nindent 8 }}
      annotations:
        {{- merge (dict "checksum/restart-settings" (include "zoodeck.console.restartChecksum" .)) ($console.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "zoodeck.podSettings" $this | nindent 6 }}
      containers:
        - name: zoodeck
          {{- include "zoodeck.containerSettings" $this | nindent 10 }}
          args: [zoodeck]
          env:
            - { name: ZOODECK_CONFIG, value: /etc/zoodeck/config/zoodeck.yaml }
            - { name: ZOODECK_HOST, value: {{ if include "zoodeck.console.isExposed" . }}"::"{{ else }}127.0.0.1{{ end }} }
            {{- with $console.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- /* A port that no other pod can reach must not take the name `http` from a sidecar. */}}
          {{- if not $console.loopbackOnly }}
          ports:
            - { name: http, containerPort: 3000 }
          {{- end }}
          # With an empty volume, the console may restore its archive before it listens.
          startupProbe:
            exec: { command: [/healthcheck.sh] }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          readinessProbe:
            exec: { command: [/healthcheck.sh, /api/health/ready] }
            timeoutSeconds: 5
          livenessProbe:
            exec: { command: [/healthcheck.sh] }
            timeoutSeconds: 5
            failureThreshold: 6
          # Whole folders, because Kubernetes never updates a file that is mounted on its own.
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            - { name: config, mountPath: /etc/zoodeck/config, readOnly: true }
            {{- if $tls.existingSecret }}
            - { name: ensemble-ca, mountPath: /etc/zoodeck/ensemble-ca, readOnly: true }
            {{- end }}
            {{- if $tls.consoleSecret }}
            - { name: ensemble-tls, mountPath: /etc/zoodeck/ensemble-tls, readOnly: true }
            {{- end }}
            {{- range $index, $name := $console.existingSecrets }}
            - { name: secret-{{ $index }}, mountPath: /etc/zoodeck/secrets/{{ $name }}, readOnly: true }
            {{- end }}
            {{- with $console.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with $console.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        - name: config
          configMap: { name: {{ include "zoodeck.name" $this }} }
        {{- with $tls.existingSecret }}
        # The console does not get the members' key.
        - name: ensemble-ca
          secret: { secretName: {{ quote . }}, items: [{ key: ca.crt, path: ca.crt }] }
        {{- end }}
        {{- with $tls.consoleSecret }}
        {{- include "zoodeck.secretVolume" (list "ensemble-tls" .) | nindent 8 }}
        {{- end }}
        {{- range $index, $name := $console.existingSecrets }}
        # Optional, so that one cluster's missing Secret does not keep the pod from starting.
        - name: secret-{{ $index }}
          secret: { secretName: {{ quote $name }}, defaultMode: 288, optional: true }
        {{- end }}
        {{- with $console.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- with $console.persistence.existingClaim }}
        - name: data
          persistentVolumeClaim: { claimName: {{ quote . }} }
  {{- else }}
  volumeClaimTemplates:
    {{- include "zoodeck.volumeClaim" $this | nindent 4 }}
  {{- end }}
{{- end }}
