# The manual is docs/deploy/kubernetes.md.

image:
  # No image is published. Build it (docs/deploy/containers.md), push it to your registry, and name it here.
  repository: zoodeck
  # The default is the chart's appVersion.
  tag: ''
  # Such as sha256:0123…. It replaces the tag.
  digest: ''
  pullPolicy: IfNotPresent
  # Names of existing Secrets.
  pullSecrets: []

clusterDomain: cluster.local

console:
  enabled: true
  fullnameOverride: ''
  # Must be 1. The console keeps logins, history and jobs in SQLite on its own volume. A second replica would not know
  # the first one's logins, and would run every backup and send every alert again.
  replicas: 1

  # The content of zoodeck.yaml (docs/reference/settings.md), without host, port and data. The console applies changes while it
  # runs. Without `login`, it listens only inside its pod: use `kubectl port-forward`.
  config: {}
  # Listen on the network without a login. Everyone who reaches the pod can then read and change all clusters.
  allowAnonymous: false
  # Listen only on 127.0.0.1, even with a login or allowAnonymous. Other pods then reach the console only through the sidecar
  # at service.targetPort.
  loopbackOnly: false
  # More keys for the entry of this chart's ensemble in `clusters`, such as id, label, production or sasl.
  ensembleCluster: {}
  # Names of existing Secrets. Each key becomes the file /etc/zoodeck/secrets/NAME/KEY, for secretFile and tls.
  existingSecrets: []
  # For backups in S3 with a web identity. Without `create` and `name`, the pod uses the namespace's default account.
  serviceAccount:
    create: false
    # The name of an existing account, or of the created one. That has the console's name by default.
    name: ''
    # For the created account, such as eks.amazonaws.com/role-arn.
    annotations: {}
    # Mount the account's token for the Kubernetes API. Zoodeck does not need it.
    automountToken: false

  service:
    type: ClusterIP
    # By default, a Service has only the cluster's first address family. PreferDualStack gives it both.
    ipFamilyPolicy: ''
    ipFamilies: []
    # The port of a sidecar that gets the requests in place of the console, such as a login proxy. Set loopbackOnly too.
    # With IPv6, the sidecar must listen on it, as `:4180` does. Its upstream stays 127.0.0.1.
    targetPort: ''
    annotations: {}
  ingress:
    enabled: false
    host: ''
    className: ''
    annotations: {}
    # An existing Secret with the certificate for `host`.
    tlsSecret: ''
  networkPolicy:
    enabled: false
    # The peers that may connect, such as the ingress controller and Prometheus. An empty list allows nobody.
    from: []
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    # Keep the label `cluster` of the metrics if the target has one too. The dashboard and the rules need it.
    honorLabels: true
    relabelings: []
    metricRelabelings: []
    # With a login: an existing Secret whose key `token` is a token with the `metrics` permission.
    tokenSecret: ''

  persistence:
    # The default is 10Gi, which fits 50 clusters and one recorder. An upgrade keeps the size that is installed.
    size: ''
    storageClass: ''
    # The name of an existing PersistentVolumeClaim. It replaces size and storageClass.
    existingClaim: ''
  resources:
    requests: { cpu: 100m, memory: 512Mi }
    limits: { memory: 1Gi }
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  env: []
  envFrom: []
  # These run first. One with `restartPolicy: Always` is a native sidecar, which needs Kubernetes 1.29. Its startup probe
  # must not depend on the console, which starts after it.
  initContainers: []
  # Sidecars.
  extraContainers: []
  extraVolumes: []
  extraVolumeMounts: []
  podAnnotations: {}
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []
  priorityClassName: ''

ensemble:
  enabled: true
  fullnameOverride: ''
  # Use an odd number. Remove one member per upgrade. Do not use `kubectl scale`.
  replicas: 3

  # Lines of zoo.cfg. A change restarts the members one by one.
  config:
    tickTime: 2000
    initLimit: 10
    syncLimit: 5
    maxClientCnxns: 60
    autopurge.purgeInterval: 24
    autopurge.snapRetainCount: 3
    admin.enableServer: true
    4lw.commands.whitelist: mntr,conf,envi,hash,cons,dump,ruok

  # Each Secret has the keys tls.crt, tls.key and ca.crt, as cert-manager writes them. Renewals need no restart.
  tls:
    client:
      # The members' certificate for clients. It turns on port 2281.
      existingSecret: ''
      # Whether clients must present a certificate: need, want or none.
      clientAuth: need
      # The console's client certificate. Required with `clientAuth: need`.
      consoleSecret: ''
      # Keep port 2181 and the AdminServer on the network, for example while clients move to TLS.
      allowPlaintext: false
    quorum:
      # The members' certificate for each other. It turns on TLS between members.
      existingSecret: ''
  sasl:
    # A Secret whose key jaas.conf is a JAAS file (docs/server/server.md#sasl).
    existingSecret: ''
  # As for the console.
  serviceAccount:
    create: false
    name: ''
    annotations: {}
    automountToken: false

  service:
    type: ClusterIP
    # By default, a Service has only the cluster's first address family. PreferDualStack gives it both.
    ipFamilyPolicy: ''
    ipFamilies: []
    annotations: {}
  podDisruptionBudget:
    enabled: true
  networkPolicy:
    enabled: false
    # The peers that may use the client ports. The members and this chart's console always may.
    from: []
    # The peers that may read the metrics.
    metricsFrom: []
  metrics:
    # Serve Prometheus metrics at port 7000. A ServiceMonitor turns this on too.
    enabled: false
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    honorLabels: false
    relabelings: []
    metricRelabelings: []

  persistence:
    # The default is 10Gi. An upgrade keeps the size that is installed.
    size: ''
    storageClass: ''
  resources:
    requests: { cpu: 250m, memory: 1Gi }
    limits: { memory: 1Gi }
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  env: []
  envFrom: []
  # These run first. One with `restartPolicy: Always` is a native sidecar.
  initContainers: []
  # Sidecars.
  extraContainers: []
  extraVolumes: []
  extraVolumeMounts: []
  podAnnotations: {}
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  # By default, the members prefer different nodes.
  topologySpreadConstraints: []
  priorityClassName: ''
