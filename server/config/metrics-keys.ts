import type { HttpPort } from './ensemble-config';
import type { ConfigErrors } from './errors';
import { readersOf, type KeyReader } from './readers';
import { makeTlsConfig, tlsKeys, type TlsDraft } from './tls-keys';

export interface MetricsDraft {
  className: string;
  httpHost: string;
  /** −1 if not set, as for `httpsPort`. */
  httpPort: number;
  httpsPort: number;
  needClientAuth: boolean;
  wantClientAuth: boolean;
}

const classes = 'org.apache.zookeeper.metrics';
const defaultProvider = `${classes}.impl.DefaultMetricsProvider`;
const prometheusProvider = `${classes}.prometheus.PrometheusMetricsProvider`;
const tlsPrefix = 'metricsProvider.ssl.';
/** The default before ZooKeeper 3.10, which added the HTTPS port and has no default. */
const httpPortDefault = 7000;

export function metricsDefaults(): MetricsDraft {
  return {
    className: defaultProvider,
    httpHost: '0.0.0.0',
    httpPort: -1,
    httpsPort: -1,
    needClientAuth: true,
    wantClientAuth: true,
  };
}

const { number, flag } = readersOf<MetricsDraft>();

function readClassName(draft: MetricsDraft, key: string, value: string, faults: ConfigErrors): void {
  if (value === defaultProvider || value === prometheusProvider) draft.className = value;
  else faults.add(`${key}=${value}: must be ${defaultProvider} or ${prometheusProvider}.`);
}

export const metricsKeys: Record<string, KeyReader<MetricsDraft>> = {
  'metricsProvider.className': readClassName,
  'metricsProvider.httpHost': (draft, _key, value) =>
    void (draft.httpHost = value.replace(/^\[(.*)\]$/, '$1')),
  'metricsProvider.httpPort': number('httpPort', -1, 65_535),
  'metricsProvider.httpsPort': number('httpsPort', -1, 65_535),
  'metricsProvider.ssl.need.client.auth': flag('needClientAuth'),
  'metricsProvider.ssl.want.client.auth': flag('wantClientAuth'),
};

const ownTlsKeys =
  /^metricsProvider\.ssl\.((key|trust)Store\.(location|password|type)|enabledProtocols|ciphersuites)$/;

export const metricsTlsKeys: Record<string, KeyReader<TlsDraft>> = Object.fromEntries(
  Object.entries(tlsKeys(tlsPrefix)).filter(([key]) => ownTlsKeys.test(key)),
);

/** Returns the ports of the Prometheus endpoint, or none if it is disabled. */
export function makePrometheus(
  draft: MetricsDraft,
  tlsDraft: TlsDraft,
  faults: ConfigErrors,
): readonly HttpPort[] {
  const { className, httpHost: host, httpsPort } = draft;
  if (className !== prometheusProvider) return [];
  const httpPort = draft.httpPort === -1 && httpsPort === -1 ? httpPortDefault : draft.httpPort;
  const plain = { address: { host, port: httpPort }, tls: null };
  if (httpsPort === -1) return [plain];
  const { needClientAuth, wantClientAuth } = draft;
  const clientAuth = needClientAuth ? 'need' : wantClientAuth ? 'want' : 'none';
  const config = makeTlsConfig(tlsPrefix, { ...tlsDraft, clientAuth }, false, faults);
  if (config.keyStore === null)
    faults.add(
      `metricsProvider.httpsPort=${httpsPort} needs ${tlsPrefix}keyStore.location, which is not set.`,
    );
  if (config.trustStore === null && needClientAuth)
    faults.add(
      `metricsProvider.httpsPort=${httpsPort} needs ${tlsPrefix}trustStore.location to check the certificates of clients, or ${tlsPrefix}need.client.auth=false.`,
    );
  // Port 0 means any free port, so it is never shared.
  const isShared = httpPort === httpsPort && httpPort !== 0;
  const secure = { address: { host, port: httpsPort }, tls: { config, plainToo: isShared } };
  return httpPort === -1 || isShared ? [secure] : [plain, secure];
}
