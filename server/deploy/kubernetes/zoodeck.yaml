# The console for the ensemble of zookeeper.yaml: docs/deploy/kubernetes.md.
apiVersion: v1
kind: Service
metadata:
  name: zoodeck
  labels: { app.kubernetes.io/name: zoodeck }
spec:
  selector: { app.kubernetes.io/name: zoodeck }
  ports:
    - { name: http, port: 3000 }
---
# Extra protection if the console listens beyond its own pod. It needs a network plugin that enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zoodeck
  labels: { app.kubernetes.io/name: zoodeck }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: zoodeck }
  policyTypes: [Ingress]
  ingress: []
---
# A stateful set never runs two consoles on one data folder.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zoodeck
  labels: { app.kubernetes.io/name: zoodeck }
spec:
  serviceName: zoodeck
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: zoodeck }
  template:
    metadata:
      labels: { app.kubernetes.io/name: zoodeck }
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: zoodeck
          image: zoodeck
          imagePullPolicy: IfNotPresent
          args: [zoodeck]
          env:
            # No login is configured, so the console listens only inside its pod. Use `kubectl port-forward`.
            - { name: ZOODECK_HOST, value: 127.0.0.1 }
            - name: ZOODECK_CONNECT
              value: >-
                zookeeper-1.zookeeper-members:2181,zookeeper-2.zookeeper-members:2181,zookeeper-3.zookeeper-members:2181
          ports:
            - { name: http, containerPort: 3000 }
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
          resources:
            requests: { cpu: 100m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          # Kubernetes cannot change this later. For many clusters or a recorder, set 10Gi before the first apply.
          requests: { storage: 2Gi }
