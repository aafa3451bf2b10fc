/**
 * Every key that ZooKeeper 3.10 documents or reads, with a harmless value. Our server must recognize each in zoo.cfg
 * and, if it is a system property, in SERVER_JVMFLAGS too.
 */

const fileKeys = `
dataLogDir=/tmp/none clientPortAddress=127.0.0.1 tickTime=2000 initLimit=10 syncLimit=5
connectToLearnerMasterLimit=0 minSessionTimeout=4000 maxSessionTimeout=40000 maxClientCnxns=60
clientPortListenBacklog=-1 electionAlg=3 peerType=participant syncEnabled=true observerMasterPort=0
quorumListenOnAllIPs=false autopurge.snapRetainCount=3 autopurge.purgeInterval=0 standaloneEnabled=true
reconfigEnabled=false localSessionsEnabled=false localSessionsUpgradingEnabled=false sslQuorum=false
sslQuorumReloadCertFiles=false quorum.auth.enableSasl=false
quorum.auth.learnerRequireSasl=false quorum.auth.serverRequireSasl=false
quorum.auth.learner.saslLoginContext=QuorumLearner quorum.auth.server.saslLoginContext=QuorumServer
quorum.auth.kerberos.servicePrincipal=zkquorum/localhost quorum.cnxn.threads.size=20
multiAddress.enabled=false multiAddress.reachabilityCheckEnabled=true
multiAddress.reachabilityCheckTimeoutMs=1000
metricsProvider.className=org.apache.zookeeper.metrics.impl.DefaultMetricsProvider
metricsProvider.httpHost=0.0.0.0 metricsProvider.httpPort=7000 metricsProvider.exportJvmInfo=true
metricsProvider.httpsPort=7001 metricsProvider.ssl.keyStore.location=/k.jks metricsProvider.ssl.keyStore.password=p
metricsProvider.ssl.keyStore.type=JKS metricsProvider.ssl.trustStore.location=/t.jks
metricsProvider.ssl.trustStore.password=p metricsProvider.ssl.trustStore.type=JKS
metricsProvider.ssl.need.client.auth=true metricsProvider.ssl.want.client.auth=true
metricsProvider.ssl.enabledProtocols=TLSv1.3 metricsProvider.ssl.ciphersuites=TLS_AES_256_GCM_SHA384
metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds=60 metricsProvider.numWorkerThreads=1
metricsProvider.maxQueueSize=1000000 metricsProvider.workerShutdownTimeoutMs=1000
jvm.pause.monitor=false jvm.pause.warn-threshold.ms=10000 jvm.pause.info-threshold.ms=1000
jvm.pause.sleep.time.ms=500
`;

const properties = `
snapCount=100000 preAllocSize=65536 snapSizeLimitInKb=4194304 txnLogSizeLimitInKb=-1 commitLogCount=500
snapshotSizeFactor=0.33 forceSync=yes flushDelay=0 maxWriteQueuePollTime=0 maxBatchSize=1000
snapshot.compression.method= snapshot.trust.empty=false datadir.autocreate=true db.autocreate=true
digest.enabled=true closeSessionTxn.enabled=true serializeLastProcessedZxid.enabled=true
fsync.warningthresholdms=1000 globalOutstandingLimit=1000 maxCnxns=0 extendedTypesEnabled=false
ensembleAuthName=x emulate353TTLNodes=false skipACL=no enableEagerACLCheck=false enforceQuota=false
4lw.commands.whitelist=srvr leaderServes=yes cnxTimeout=5000 electionPortBindRetry=3 tcpKeepAlive=false
clientTcpKeepAlive=false fastleader.minNotificationInterval=200 fastleader.maxNotificationInterval=60000
quorumCnxnTimeoutMs=-1 leader.maxTimeToWaitForEpoch=-1 leader.maxConcurrentSnapSyncs=10
leader.maxConcurrentDiffSyncs=100 leader.maxConcurrentSnapshots=10 leaderConnectDelayDuringRetryMs=100
observer.reconnectDelayMs=0 observer.election.DelayMs=200 observer.syncEnabled=true
observerMaster.sizeLimit=33554432 learner.asyncSending=false learner.closeSocketAsync=false
leader.closeSocketAsync=false forceSnapshotSync=false maxResponseCacheSize=400
maxGetChildrenResponseCacheSize=400 nio.sessionlessCnxnTimeout=10000 nio.numSelectorThreads=1
nio.numWorkerThreads=4 nio.directBufferBytes=65536 nio.workerShutdownTimeoutMS=5000
commitProcessor.numWorkerThreads=2 commitProcessor.shutdownTimeout=60000
commitProcessor.maxReadBatchSize=-1 commitProcessor.maxCommitBatchSize=1
serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory watchManagerName=WatchManager
watcherCleanThreadsNum=2 watcherCleanThreshold=1000 watcherCleanIntervalInSeconds=600
maxInProcessingDeadWatchers=-1 bitHashCacheSize=10 audit.enable=false audit.impl.class=org.apache.zookeeper.audit.Slf4jAuditLogger
request_throttle_max_requests=0 request_throttle_stall_time=100 request_throttle_drop_stale=true
request_stale_connection_check=true request_stale_latency_check=false
request_throttler.shutdownTimeout=10000 throttled_op_wait_time=0 largeRequestThreshold=-1
largeRequestMaxBytes=104857600 connection_throttle_tokens=0 connection_throttle_fill_time=1
connection_throttle_fill_count=1 connection_throttle_freeze_time=-1 connection_throttle_drop_increase=0.02
connection_throttle_drop_decrease=0.002 connection_throttle_decrease_ratio=0
connection_throttle_weight_enabled=false connection_throttle_global_session_weight=3
connection_throttle_local_session_weight=1 connection_throttle_renew_session_weight=2
fips-mode=false intBufferStartingSizeBytes=1024 jute.maxbuffer.extrasize=1048575
DigestAuthenticationProvider.digestAlg=SHA1 DigestAuthenticationProvider.enabled=true
allowSaslFailedClients=false sessionRequireClientSASLAuth=false enforce.auth.enabled=false
admin.enableServer=false admin.serverAddress=0.0.0.0 admin.serverPort=8080 admin.idleTimeout=30000
admin.commandURL=/commands admin.httpVersion=11 admin.portUnification=false admin.forceHttps=false
admin.needClientAuth=false admin.snapshot.enabled=true admin.restore.enabled=true admin.rateLimiterIntervalInMS=300000
IPAuthenticationProvider.usexforwardedfor=false
client.portUnification=false
messageTracker.BufferSize=10
leader.snapPingIntervalInSeconds=-1 pathStats.enabled=false
forward_learner_requests_to_commit_processor_disabled=false multiAddress.enabled=false
multiAddress.reachabilityCheckEnabled=true multiAddress.reachabilityCheckTimeoutMs=1000
follower.skipLearnerRequestToNextProcessor=false messageTracker.Enabled=false
netty.advancedFlowControl.enabled=false netty.server.outstandingHandshake.limit=-1 client.certReload=false
kinit=/usr/bin/kinit superUser=ann superUser.2=bob letAnySaslUserDoX=any ssl.authProvider=x509 X509AuthenticationProvider.superUser=CN=x
authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
audit.impl.class=org.apache.zookeeper.audit.Slf4jAuditLogger auditlog.file=zookeeper_audit.log log.dir=/tmp/none
multiRead.maxOps=1000 multiRead.maxResponseBytes=67108864 kerberos.canonicalizeHostNames=false
netty.server.earlyDropSecureConnectionHandshakes=false kerberos.removeHostFromPrincipal=true
kerberos.removeRealmFromPrincipal=true security.auth_to_local=DEFAULT
`;

/** Read as system properties, but undocumented. */
const undocumented = `
leader.ackLoggingFrequency=1000 nio.shutdownTimeout=5000 requireKerberosConfig=false
kerberos.minReLoginTimeMs=60000 kerberos.shutdownTimeoutMs=5000 pathStats.delay=5 pathStats.initialDelay=5
pathStats.maxDepth=6 pathStats.sampleRate=0.1 pathStats.slotCapacity=60 pathStats.slotDuration=15
pathStats.topPathMax=20 jmx.log4j.disable=true jmx.log4j.mbean=x
`;

/** Client-side keys, which a shared file may contain. */
const clients = `
client.secure=true clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty disableAutoWatchReset=false
hostProvider.dnsSrvRefreshIntervalSeconds=60 request.timeout=0 sasl.client=true sasl.client.username=zookeeper
sasl.client.allowReverseDnsLookup=false sasl.client.canonicalize.hostname=true sasl.clientconfig=Client
server.principal=zookeeper/host server.realm=REALM shuffleDnsResponse=true
`;

/** The keys that have no effect on our server. Each causes a warning at startup. */
const withoutMeaning = `
bitHashCacheSize flushDelay forward_learner_requests_to_commit_processor_disabled intBufferStartingSizeBytes
jmx.log4j.disable jmx.log4j.mbean jute.maxbuffer.extrasize kinit maxBatchSize maxGetChildrenResponseCacheSize
maxInProcessingDeadWatchers maxResponseCacheSize maxWriteQueuePollTime messageTracker.BufferSize
messageTracker.Enabled netty.advancedFlowControl.enabled netty.server.earlyDropSecureConnectionHandshakes
nio.directBufferBytes nio.numSelectorThreads nio.numWorkerThreads nio.shutdownTimeout
nio.workerShutdownTimeoutMS pathStats.delay pathStats.enabled pathStats.initialDelay pathStats.maxDepth
pathStats.sampleRate pathStats.slotCapacity pathStats.slotDuration pathStats.topPathMax
request_throttler.shutdownTimeout requireKerberosConfig serializeLastProcessedZxid.enabled serverCnxnFactory
watchManagerName watcherCleanIntervalInSeconds watcherCleanThreadsNum watcherCleanThreshold
metricsProvider.exportJvmInfo metricsProvider.numWorkerThreads
metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds metricsProvider.maxQueueSize
metricsProvider.workerShutdownTimeoutMs
`;

const tls = `
keyStore.location=/k.pem keyStore.password=p keyStore.passwordPath=/p keyStore.type=PEM trustStore.location=/t.pem
trustStore.password=p trustStore.passwordPath=/p trustStore.type=PEM protocol=TLSv1.2 enabledProtocols=TLSv1.2
ciphersuites=TLS_AES_256_GCM_SHA384 hostnameVerification=true clientAuth=need crl=false ocsp=false
client.keyStore.location=/k.p12 client.keyStore.password=p client.keyStore.passwordPath=/p client.keyStore.type=PKCS12
server.trustStore.location=/t.p12 server.trustStore.password=p server.trustStore.passwordPath=/p
server.trustStore.type=PKCS12 handshakeDetectionTimeoutMillis=5000 allowReverseDnsLookup=true clientHostnameVerification=false sslProvider=JDK
`;

const plain = `
jute.maxbuffer=1048575 readonlymode.enabled=false znode.container.checkIntervalMs=60000
znode.container.maxPerMinute=10000 znode.container.maxNeverUsedIntervalMs=0 fsync.warningthresholdms=1000
leader.nodelay=true follower.nodelay=true
`;

/** Features that this server does not support. Each is rejected with an error message. */
const refused = `
oraclePath=/x syncEnabled=false observer.syncEnabled=false
electionAlg=2 ssl.crl=true ssl.ocsp=true ssl.context.supplier.class=x ssl.quorum.context.supplier.class=x
`;

const pairs = (text: string): string[] => text.split(/\s+/).filter((pair) => pair !== '');

export const referenceKeys = {
  fileKeys: pairs(fileKeys),
  properties: pairs(properties),
  /** Used with the prefixes `ssl.` and `ssl.quorum.`. */
  tls: pairs(tls),
  plain: pairs(plain),
  undocumented: pairs(undocumented),
  clients: pairs(clients),
  withoutMeaning: pairs(withoutMeaning),
  refused: pairs(refused),
};
