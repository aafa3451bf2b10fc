import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { RecorderSettings } from '@/lib/data/history/recorder-messages';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { limitsOf } from './retention';

/** Returns what a recorder's process gets when it starts. */
export function processSettings(cluster: ClusterSettings, serverId: number): RecorderSettings {
  const { juteMaxBuffer, history } = cluster;
  const { tls, sasl, kerberos } = history;
  return {
    folder: recorderFolder(cluster),
    serverId,
    ...limitsOf(cluster),
    tls: tls && {
      ca: tls.ca ?? '',
      cert: tls.cert,
      key: tls.key?.reveal() ?? null,
      checksNames: tls.checksNames,
    },
    sasl: sasl === null ? kerberos : { username: sasl.username, password: sasl.password.reveal() },
    juteMaxBufferBytes: juteMaxBuffer ?? 1_048_576,
  };
}
