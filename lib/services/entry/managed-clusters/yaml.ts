import 'server-only';
import { stringify } from 'yaml';
import type { StoredCluster } from '@/lib/config/stored-clusters';
import { tlsTexts } from './secrets';

/** Returns the entry as the configuration file would have it. A comment lists the variables and files to provide. */
export function yamlOf({ entry, secretNames }: StoredCluster): string {
  const notes: string[] = [];
  const variable = (name: string, content: string): { secretEnv: string } => {
    const secretEnv = `ZOODECK_${entry.id}_${name}`.toUpperCase().replaceAll('-', '_');
    notes.push(`Set ${secretEnv} to ${content}.`);
    return { secretEnv };
  };
  const file = (name: string, content: string): string => {
    notes.push(`Save ${content} as ${entry.id}-${name}.`);
    return `${entry.id}-${name}`;
  };
  const { id, label, connect, color, labels, auth, sasl, ssh } = entry;
  const tls = tlsTexts(entry);
  const hasSshKey = secretNames.includes('ssh.key');
  if (ssh !== undefined && !hasSshKey)
    notes.push('The configuration file supports SSH keys, but no passwords.');
  const tlsFiles = {
    ca: tls?.ca && file('ca.pem', 'the CA certificate'),
    cert: tls?.cert && file('cert.pem', 'the client certificate'),
    key: tls?.cert && file('key.pem', 'its private key'),
    servername: tls?.servername,
  };
  const credentials = auth.map(({ scheme }, index) => ({
    scheme,
    ...variable(
      `auth${index === 0 ? '' : `_${index + 1}`}`,
      scheme === 'digest' ? 'user:password' : 'the credential',
    ),
  }));
  const cluster = {
    id,
    label,
    connect,
    color,
    labels: Object.keys(labels).length > 0 ? labels : undefined,
    production: entry.production || undefined,
    readOnly: entry.readOnly || undefined,
    requireReason: entry.requireReason || undefined,
    tls: tls === null ? undefined : Object.values(tlsFiles).some(Boolean) ? tlsFiles : true,
    auth: auth.length > 0 ? credentials : undefined,
    sasl: sasl && { username: sasl.username, ...variable('sasl', 'the SASL password') },
    ssh: ssh && {
      jump: ssh.jump,
      keyFile: file('ssh-key', 'the SSH private key'),
      ...(hasSshKey && secretNames.includes('ssh.secret') && variable('ssh', 'its passphrase')),
      knownHosts: file('known-hosts', 'the output of ssh-keyscan for the jump host'),
      config: false,
    },
    sessionTimeoutMs: entry.sessionTimeoutMs,
    juteMaxBuffer: entry.juteMaxBuffer,
    adminServer: entry.adminServer,
    metricsProvider: entry.metricsProvider,
    latencyProbe: entry.latencyProbe ? undefined : false,
    writeProbe: entry.writeProbe || undefined,
    memberCriticalAfterSeconds: entry.memberCriticalAfterSeconds,
    history: entry.history,
  };
  return notes.map((note) => `# ${note}\n`).join('') + stringify({ clusters: [cluster] }, { lineWidth: 0 });
}
