import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { systemAuthorities } from '@/lib/client/authorities';
import { type Dialer, dialerOver, type Transport } from '@/lib/client/dialer';
import type { ConnectionTls } from '@/lib/client/tls';
import { directly } from '@/lib/client/transports';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { Tunnels } from '@/lib/connect/tunnel/tunnels';
import { allowedDirectly, allowedThrough } from './allowed-hosts';
import { noteCertificate } from './certificates';
import { ownTraffic } from './own-traffic';
import { snapshotTransport } from './snapshot-transport';

/**
 * How the console connects to a cluster: the session, four-letter words, AdminServer and metrics endpoints. The TLS settings are
 * used here and nowhere else.
 */

/** It remembers which address of a name answered. */
const directTransport = perCluster('directTransports', (cluster: ClusterSettings) =>
  allowedDirectly(cluster),
);

export const clusterTunnels = perCluster(
  'tunnels',
  (cluster: ClusterSettings) => new Tunnels(cluster, directTransport(cluster)),
  // The console's session closes at the same time, and its last request still needs the tunnel.
  (tunnels) => void setTimeout(() => tunnels.close(), 2_000).unref(),
  'connections',
);

export const hasTunnel = ({ ssh, socks5 }: ClusterSettings): boolean => ssh !== null || socks5 !== null;

function transportOf(cluster: ClusterSettings): Transport {
  if (hasTunnel(cluster)) return allowedThrough(cluster, clusterTunnels(cluster).transport);
  const token = cluster.snapshot?.token ?? null;
  return token === null
    ? directTransport(cluster)
    : snapshotTransport(cluster, token, directTransport(cluster));
}

export function tlsOf({ tls }: ClusterSettings): ConnectionTls | null {
  return tls === null ? null : { ...tls, key: tls.key?.reveal() ?? null };
}

/** Each connection uses the current settings, so a rotated certificate applies without closing the session. */
export const clusterDialer = (cluster: ClusterSettings): Dialer => ({
  connect(target, how) {
    const connect = () =>
      dialerOver(transportOf(cluster), { tls: tlsOf(cluster), onOpen: noteCertificate }).connect(target, how);
    return ownTraffic(cluster).get(memberName(target))?.dial(connect) ?? connect();
  },
});

/**
 * Connects to the configured Prometheus server directly, because it need not be near the members. Its certificate may
 * come from their CA or a public one. The console presents no client certificate.
 */
export function prometheusDialer({ tls }: ClusterSettings): Dialer {
  const ca = tls === null || tls.ca === null ? null : [tls.ca, ...systemAuthorities()].join('\n');
  return dialerOver(directly(), { tls: { ca, cert: null, key: null, servername: null } });
}
