# An ensemble of three ZooKeeper members: docs/deploy/kubernetes.md. Needs Kubernetes 1.28 or newer.
apiVersion: v1
kind: Service
metadata:
  name: zookeeper
  labels: { app.kubernetes.io/name: zookeeper }
spec:
  # Clients connect to zookeeper:2181 and reach only ready members.
  selector: { app.kubernetes.io/name: zookeeper }
  ports:
    - { name: client, port: 2181 }
---
apiVersion: v1
kind: Service
metadata:
  name: zookeeper-members
  labels: { app.kubernetes.io/name: zookeeper }
spec:
  # Gives each member a name. They have to find each other before they can serve.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: zookeeper }
  ports:
    - { name: client, port: 2181 }
    - { name: quorum, port: 2888 }
    - { name: election, port: 3888 }
    - { name: admin, port: 8080 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zookeeper
  labels: { app.kubernetes.io/name: zookeeper }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: zookeeper }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
  labels: { app.kubernetes.io/name: zookeeper }
spec:
  serviceName: zookeeper-members
  # Change it together with ZOO_SERVERS.
  replicas: 3
  # The pods are zookeeper-1 to zookeeper-3, because server ids start at 1 here.
  ordinals: { start: 1 }
  # The first member cannot serve before the second one runs. Updates still go one by one, and wait for each member.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: zookeeper }
  template:
    metadata:
      labels: { app.kubernetes.io/name: zookeeper }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: zookeeper }
      containers:
        - name: zookeeper
          image: zoodeck
          imagePullPolicy: IfNotPresent
          args: [zkServer, start-foreground]
          env:
            - name: ZOO_MY_ID
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" }
            - name: ZOO_SERVERS
              value: >-
                server.1=zookeeper-1.zookeeper-members:2888:3888;2181
                server.2=zookeeper-2.zookeeper-members:2888:3888;2181
                server.3=zookeeper-3.zookeeper-members:2888:3888;2181
            - name: ZOO_CFG_EXTRA
              # quorumListenOnAllIPs: a pod's own name may still resolve to its previous address.
              # zookeeper.db.autocreate=false: a member that lost its volume has no vote.
              # db.initializeWhenAllEmpty: a new ensemble starts once every member reports that it is empty.
              # safeResizeEnabled: after a change of ZOO_SERVERS, a leader also needs the previous members' votes.
              value: >-
                quorumListenOnAllIPs=true
                db.autocreate=false
                db.initializeWhenAllEmpty=true
                safeResizeEnabled=true
            - name: ZOO_4LW_COMMANDS_WHITELIST
              value: mntr,conf,envi,hash,cons,dump,ruok
            - name: ZOO_AUTOPURGE_PURGEINTERVAL
              value: '24'
            - name: ZOO_DATA_LOG_DIR
              value: /data
          ports:
            - { name: client, containerPort: 2181 }
            - { name: quorum, containerPort: 2888 }
            - { name: election, containerPort: 3888 }
            - { name: admin, containerPort: 8080 }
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
          resources:
            requests: { cpu: 250m, memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: conf, mountPath: /conf }
            - { name: logs, mountPath: /logs }
      volumes:
        - { name: conf, emptyDir: {} }
        - { name: logs, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
