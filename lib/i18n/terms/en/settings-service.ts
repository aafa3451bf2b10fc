import type { SettingTexts } from '../text';

export const admin: SettingTexts['admin'] = {
  title: 'AdminServer',
  about: [
    'The AdminServer answers over HTTP what the four-letter words answer, and more. Anyone who reaches its port can read it, so limit the address or use a firewall.',
  ],
  entries: {
    'admin.enableServer': [
      'Says whether the AdminServer runs.',
      'Apache’s server turns it on by default up to ZooKeeper 3.9. In the bundled server it is off unless this is `true`.',
    ],
    'admin.serverPort': [
      'The port of the AdminServer.',
      'Port 8080 is often in use by something else. Each of several members on one machine needs its own.',
    ],
    'admin.serverAddress': ['The address of the AdminServer; `127.0.0.1` limits it to the same machine.'],
    'admin.commandURL': ['The path below which the AdminServer lists and runs its commands.'],
    'admin.idleTimeout': ['The time, in milliseconds, after which an idle connection is closed.'],
    'admin.httpVersion': ['The version of HTTP that the AdminServer speaks; 11 means 1.1.'],
    'admin.portUnification': ['Makes the AdminServer accept both HTTP and HTTPS.'],
    'admin.forceHttps': ['Makes the AdminServer accept HTTPS only.'],
    'admin.needClientAuth': ['Makes the AdminServer accept only callers with a trusted certificate.'],
    'admin.snapshot.enabled': [
      'Allows the command `snapshot`, which returns all data of the server.',
      'The caller must have all permissions on the root. With the default ACL, everyone has them.',
    ],
    'admin.restore.enabled': [
      'Allows the command `restore`, which replaces all data of the server.',
      'The caller must have all permissions on the root. With the default ACL, everyone has them.',
    ],
    'admin.rateLimiterIntervalInMS': ['The shortest time, in milliseconds, between two such commands.'],
    'IPAuthenticationProvider.usexforwardedfor': [
      'Makes the AdminServer take the address of the caller from the header `X-Forwarded-For`.',
      'Use it only behind a proxy that sets this header. Otherwise a caller can claim any address.',
    ],
  },
};

export const metrics: SettingTexts['metrics'] = {
  title: 'Metrics for Prometheus',
  about: [
    'The server can offer its metrics at a port of its own, where Prometheus reads them. `mntr` works without these settings.',
  ],
  entries: {
    'metricsProvider.className': [
      'The Java class that offers the metrics.',
      'For Prometheus use `org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider`. The metrics are then at port 7000 under `/metrics`.',
    ],
    'metricsProvider.httpHost': ['The address at which Prometheus reads the metrics.'],
    'metricsProvider.httpPort': ['The port at which Prometheus reads the metrics.'],
    'metricsProvider.httpsPort': ['The port at which Prometheus reads the metrics with HTTPS.'],
    'metricsProvider.ssl.need.client.auth': ['Says whether Prometheus must show a certificate.'],
    'metricsProvider.ssl.want.client.auth': [
      'Says whether Prometheus is asked for a certificate but may come without one.',
    ],
    'metricsProvider.exportJvmInfo': [
      'Adds metrics of the Java process, such as memory and garbage collection.',
    ],
    'metricsProvider.numWorkerThreads': ['The number of threads that record the metrics.'],
    'metricsProvider.maxQueueSize': ['The number of measurements that may wait to be recorded.'],
    'metricsProvider.workerShutdownTimeoutMs': [
      'The time, in milliseconds, that the server waits for these threads when it stops.',
    ],
    'metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds': [
      'The time, in seconds, after which new measurements appear in the percentiles.',
    ],
    'jvm.pause.monitor': [
      'Writes a line to the log when the process was paused for a while.',
      'In the bundled server it is on unless this is `false`.',
    ],
    'jvm.pause.warn-threshold.ms': ['The length of a pause, in milliseconds, from which it is a warning.'],
    'jvm.pause.info-threshold.ms': [
      'The length of a pause, in milliseconds, from which it is logged as information.',
    ],
    'jvm.pause.sleep.time.ms': ['The time, in milliseconds, between two checks for such pauses.'],
  },
};

export const inside: SettingTexts['inside'] = {
  title: 'Inside Apache’s server',
  about: [
    'These settings change threads, queues and caches of Apache’s server. The defaults suit almost everyone. Change one only after measuring.',
  ],
  entries: {
    serverCnxnFactory: [
      'The Java class that handles connections of clients.',
      'TLS needs `org.apache.zookeeper.server.NettyServerCnxnFactory`.',
    ],
    'nio.numSelectorThreads': ['The number of threads that wait for requests at the connections.'],
    'nio.numWorkerThreads': ['The number of threads that read requests and write answers.'],
    'nio.directBufferBytes': [
      'The size, in bytes, of the buffer that each of these threads uses for answers.',
    ],
    'nio.workerShutdownTimeoutMS': [
      'The time, in milliseconds, that the server waits for these threads when it stops.',
    ],
    'netty.advancedFlowControl.enabled': [
      'Stops reading from clients when the server cannot keep up, to save memory.',
    ],
    'netty.server.earlyDropSecureConnectionHandshakes': [
      'Closes TLS connections at once while the server is still starting.',
    ],
    'commitProcessor.numWorkerThreads': [
      'The number of threads that process requests after the changes are committed.',
    ],
    'commitProcessor.maxReadBatchSize': [
      'The number of reads that are processed before the next committed change; −1 leaves it to the server.',
    ],
    'commitProcessor.maxCommitBatchSize': [
      'The number of committed changes that are processed before the next reads.',
    ],
    'commitProcessor.shutdownTimeout': [
      'The time, in milliseconds, that the server waits for these threads when it stops.',
    ],
    maxResponseCacheSize: ['The number of values that are kept ready to be sent; 0 turns this off.'],
    maxGetChildrenResponseCacheSize: [
      'The number of lists of children that are kept ready to be sent; 0 turns this off.',
    ],
    intBufferStartingSizeBytes: ['The size, in bytes, with which the buffer for an answer starts.'],
    watchManagerName: [
      'The way in which the server stores watches: `WatchManager` or `WatchManagerOptimized`.',
      'The second one needs less memory with very many watches. The settings that begin with `watcherClean` belong to it.',
    ],
    watcherCleanThreadsNum: ['The number of threads that remove watches of closed connections.'],
    watcherCleanThreshold: ['The number of closed connections after which their watches are removed.'],
    watcherCleanIntervalInSeconds: ['The time, in seconds, after which they are removed in any case.'],
    maxInProcessingDeadWatchers: [
      'The number of closed connections at which the server slows down until their watches are removed.',
    ],
    bitHashCacheSize: ['The size of a cache that makes watches of a path faster to find.'],
    'pathStats.enabled': ['Counts the requests for each path and writes the most frequent paths to the log.'],
    'messageTracker.Enabled': [
      'Keeps the last messages between members, and logs them when a connection breaks.',
    ],
    'messageTracker.BufferSize': ['The number of messages that are kept for this.'],
  },
};
