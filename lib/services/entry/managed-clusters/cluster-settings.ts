import 'server-only';
import { parseSshTarget } from '@/lib/base/ssh-target';
import { consoleHost } from '@/lib/config/host';
import { connectedCluster } from '@/lib/config/resolve';
import { tunedSettings } from '@/lib/config/resolve-tuning';
import { Secret } from '@/lib/config/secret';
import type { ClusterSettings } from '@/lib/config/settings';
import { defaultSshSettings } from '@/lib/config/tunnel-schema';
import { type SplitEntry, tlsTexts } from './secrets';

const urlOf = (given: false | string | undefined, standard: string | null): string | null =>
  given === false ? null : (given ?? standard);

/** Returns the settings of a cluster from the form, with the same defaults as in the configuration file. */
export function formClusterSettings({ entry, secrets }: SplitEntry): ClusterSettings {
  const secret = (path: string): Secret | null =>
    secrets[path] === undefined ? null : new Secret(secrets[path]);
  const { protobuf = { files: [], messages: [] } } = consoleHost().settings;
  const defaults = connectedCluster(entry.connect, protobuf);
  const { id, labels, production, readOnly, requireReason, sasl, ssh } = entry;
  const tls = tlsTexts(entry);
  const hasSshKey = 'ssh.key' in secrets;
  return {
    ...defaults,
    ...tunedSettings(entry),
    id,
    labels,
    production,
    readOnly,
    requireReason,
    source: 'form',
    label: entry.label ?? id,
    color: entry.color ?? (production ? 'red' : 'blue'),
    tls: tls && {
      ca: tls.ca ?? null,
      cert: tls.cert ?? null,
      key: secret('tls.key'),
      servername: tls.servername ?? null,
    },
    credentials: entry.auth.map(({ scheme }, index) => ({ scheme, secret: secret(`auth.${index}.secret`)! })),
    sasl: sasl === undefined ? null : { username: sasl.username, password: secret('sasl.secret')! },
    ssh:
      ssh === undefined
        ? null
        : {
            ...defaultSshSettings,
            jump: [parseSshTarget(ssh.jump)!],
            agent: false,
            config: null,
            passphrase: hasSshKey ? secret('ssh.secret') : null,
            pasted: {
              key: secret('ssh.key'),
              password: hasSshKey ? null : secret('ssh.secret'),
              hostKey: ssh.hostKey ?? '',
            },
          },
    sessionTimeoutMs: entry.sessionTimeoutMs ?? defaults.sessionTimeoutMs,
    juteMaxBuffer: entry.juteMaxBuffer ?? null,
    adminServer: urlOf(entry.adminServer, defaults.adminServer),
    metricsProvider: urlOf(entry.metricsProvider, defaults.metricsProvider),
    latencyProbe: entry.latencyProbe,
    writeProbe: entry.writeProbe,
  };
}
