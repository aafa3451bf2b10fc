import 'server-only';
import { onClusterChange } from '@/lib/config/live-settings';
import { clusterCacheKey } from './cache-key';
import { deniedReads } from './denied-reads';
import { clusterTunnels } from './dialer';
import { clusterSession } from './sessions';

/** Applies changed credentials and tunnels to the connections that are already open. */
export function followConnectionSettings(): void {
  // The session survives: it reconnects through the new tunnel.
  onClusterChange(['ssh', 'socks5'], ({ id }) => {
    const tunnels = clusterTunnels.made(id);
    clusterTunnels.forget(id);
    tunnels?.close();
  });
  onClusterChange(['credentials', 'sasl', 'kerberos', 'sessionTimeoutMs'], ({ id }) => {
    clusterCacheKey.forget(id);
    deniedReads.forget(id);
    clusterSession.made(id)?.renew();
  });
}
