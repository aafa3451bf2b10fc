import type { ClusterRequest, ManagedCluster } from '@/lib/api/managed-clusters';
import { memberName, parseConnectionString } from '@/lib/base/connection-string';
import { isLoopback } from '@/lib/base/loopback';
import { parseSshTarget } from '@/lib/base/ssh-target';

/** The form's values as the user typed them, and their conversion from a stored cluster and to a request. */

export interface CredentialDraft {
  readonly scheme: string;
  /** Only for `digest`. Other schemes have only a secret. */
  readonly user: string;
  readonly secret: string;
}

/** Each key is the path of its field in a request, which is also how the server names it in an error. */
const emptyTexts = {
  connect: '',
  label: '',
  id: '',
  'sasl.username': '',
  'sasl.secret': '',
  'tls.ca': '',
  'tls.cert': '',
  'tls.key': '',
  'tls.servername': '',
  'ssh.jump': '',
  'ssh.key': '',
  'ssh.secret': '',
  'ssh.hostKey': '',
  sessionTimeoutMs: '',
  juteMaxBuffer: '',
  adminServer: '',
  metricsProvider: '',
  memberCriticalAfterSeconds: '',
  'history.days': '',
  'history.bytes': '',
  'history.restore.hours': '',
  'history.restore.bytes': '',
};
export type TextKey = keyof typeof emptyTexts;

const mebibyte = 2 ** 20;
const mebibytesOf = (bytes: number | undefined): string =>
  bytes === undefined ? '' : String(bytes / mebibyte);
const bytesIn = (text: string): number | undefined =>
  text.trim() === '' ? undefined : Math.round(Number(text) * mebibyte);

/** The fields for the history and alerts, with their keys in the catalogue and their ranges. */
export const tuningFields = [
  ['history.days', 'days', 1, 3_650],
  ['history.bytes', 'bytes', 16, 2 ** 30],
  ['history.restore.hours', 'restoreHours', 1, 87_600],
  ['history.restore.bytes', 'restoreBytes', 16, 2 ** 30],
  ['memberCriticalAfterSeconds', 'memberCriticalAfterSeconds', 0, 86_400],
] as const;

export interface Draft extends Readonly<Record<TextKey, string>> {
  /** Null lets the server choose. */
  readonly color: ManagedCluster['color'] | null;
  readonly labels: readonly (readonly [name: string, value: string])[];
  readonly production: boolean;
  readonly readOnly: boolean;
  readonly requireReason: boolean;
  readonly latencyProbe: boolean;
  readonly writeProbe: boolean;
  /** `history.recorder`. With `page`, it is not set. */
  readonly recorder: 'page' | 'on' | 'off';
  readonly auth: readonly CredentialDraft[];
  readonly sasl: boolean;
  readonly tls: boolean;
  readonly ssh: boolean;
}

export const emptyCredential: CredentialDraft = { scheme: 'digest', user: '', secret: '' };

export const emptyDraft: Draft = {
  ...emptyTexts,
  color: null,
  labels: [],
  production: false,
  readOnly: false,
  requireReason: false,
  latencyProbe: true,
  writeProbe: false,
  recorder: 'page',
  auth: [],
  sasl: false,
  tls: false,
  ssh: false,
};

export function draftOf(cluster: ManagedCluster): Draft {
  const { id, label, connect, color, production, readOnly, requireReason, sasl, ssh, history } = cluster;
  const tls = typeof cluster.tls === 'object' ? cluster.tls : {};
  return {
    ...emptyTexts,
    id,
    label,
    connect,
    color,
    production,
    readOnly,
    requireReason,
    latencyProbe: cluster.latencyProbe,
    writeProbe: cluster.writeProbe,
    labels: Object.entries(cluster.labels),
    auth: cluster.auth.map(({ scheme }) => ({ ...emptyCredential, scheme })),
    sasl: sasl !== undefined,
    'sasl.username': sasl?.username ?? '',
    tls: cluster.tls !== undefined,
    'tls.ca': tls.ca ?? '',
    'tls.cert': tls.cert ?? '',
    'tls.servername': tls.servername ?? '',
    ssh: ssh !== undefined,
    'ssh.jump': ssh?.jump ?? '',
    'ssh.hostKey': ssh?.hostKey ?? '',
    sessionTimeoutMs: String(cluster.sessionTimeoutMs ?? ''),
    juteMaxBuffer: String(cluster.juteMaxBuffer ?? ''),
    adminServer: String(cluster.adminServer ?? ''),
    metricsProvider: String(cluster.metricsProvider ?? ''),
    memberCriticalAfterSeconds: String(cluster.memberCriticalAfterSeconds ?? ''),
    recorder: history?.recorder === undefined ? 'page' : history.recorder ? 'on' : 'off',
    'history.days': String(history?.days ?? ''),
    'history.bytes': mebibytesOf(history?.bytes),
    'history.restore.hours': String(history?.restore?.hours ?? ''),
    'history.restore.bytes': mebibytesOf(history?.restore?.bytes),
  };
}

export const memberUrls = {
  adminServer: 'http://{host}:8080/commands',
  metricsProvider: 'http://{host}:7000/metrics',
};

export const labelLengthMax = 60;

/** Returns the name, with a number if another cluster has it. */
export function freeLabel(name: string, taken: readonly string[]): string {
  for (let count = 1; ; count += 1) {
    const suffix = count === 1 ? '' : ` (${count})`;
    const label = name.slice(0, labelLengthMax - suffix.length) + suffix;
    if (!taken.includes(label)) return label;
  }
}

/** The name of a cluster whose user gave it none: its first member, and its chroot. */
export function defaultLabel(draft: Draft, taken: readonly string[]): string | undefined {
  const connection = parseConnectionString(draft.connect, { isPasted: true });
  const first = typeof connection === 'string' ? undefined : connection.members[0];
  if (typeof connection === 'string' || first === undefined) return undefined;
  // Only the port distinguishes the servers of this computer. Behind a jump host, loopback is that host.
  const isLocal = isLoopback(first.host);
  const host = (isLocal && draft.ssh && parseSshTarget(draft['ssh.jump'])?.host) || first.host;
  const name = memberName({ ...first, host });
  return freeLabel((isLocal ? name : name.replace(/:2181$/, '')) + connection.chroot, taken);
}

/** Sets the digest credential at `index`, which is the last one. An empty one is left out. */
export function withCredential({ auth }: Draft, index: number, credential: CredentialDraft): Partial<Draft> {
  const isEmpty = credential.user === '' && credential.secret === '';
  return { auth: [...auth.slice(0, index), ...(isEmpty ? [] : [credential])] };
}

/** Appends members to a valid connection string, before its chroot. */
export function withMembers(connect: string, added: readonly string[]): string {
  const connection = parseConnectionString(connect, { isPasted: true });
  if (typeof connection === 'string' || added.length === 0) return connect;
  return [...connection.members.map(memberName), ...added].join(',') + connection.chroot;
}

const trimmed = (text: string): string | undefined => text.trim() || undefined;
const numberIn = (text: string): number | undefined => (text.trim() === '' ? undefined : Number(text));
const urlIn = (text: string): string | false | undefined => (text.trim() === 'false' ? false : trimmed(text));

/** An empty secret is omitted, so that the server keeps the stored one. */
function secretOf({ scheme, user, secret }: CredentialDraft): string | undefined {
  if (secret === '') return undefined;
  return scheme === 'digest' ? `${user.trim()}:${secret}` : secret;
}

function tlsOf(draft: Draft): ClusterRequest['tls'] {
  const tls = {
    ca: trimmed(draft['tls.ca']) && draft['tls.ca'],
    cert: trimmed(draft['tls.cert']) && draft['tls.cert'],
    key: trimmed(draft['tls.key']) && draft['tls.key'],
    servername: trimmed(draft['tls.servername']),
  };
  return Object.values(tls).every((value) => value === undefined) ? true : tls;
}

const unlessEmpty = <Keys extends object>(keys: Keys): Keys | undefined =>
  Object.values(keys).some((value) => value !== undefined) ? keys : undefined;

const historyOf = (draft: Draft): ClusterRequest['history'] =>
  unlessEmpty({
    recorder: draft.recorder === 'page' ? undefined : draft.recorder === 'on',
    days: numberIn(draft['history.days']),
    bytes: bytesIn(draft['history.bytes']),
    restore: unlessEmpty({
      hours: numberIn(draft['history.restore.hours']),
      bytes: bytesIn(draft['history.restore.bytes']),
    }),
  });

/** The part of a request that decides whether the console can connect. */
export function connectionOf(draft: Draft): ClusterRequest {
  return {
    connect: draft.connect.trim(),
    auth: draft.auth.map((credential) => ({ scheme: credential.scheme, secret: secretOf(credential) })),
    sasl: draft.sasl
      ? { username: draft['sasl.username'].trim(), secret: draft['sasl.secret'] || undefined }
      : undefined,
    tls: draft.tls ? tlsOf(draft) : undefined,
    ssh: draft.ssh
      ? {
          jump: draft['ssh.jump'].trim(),
          key: trimmed(draft['ssh.key']) && draft['ssh.key'],
          secret: draft['ssh.secret'] || undefined,
          hostKey: trimmed(draft['ssh.hostKey']),
        }
      : undefined,
  };
}

/** The HTTP endpoints that can replace `mntr`. */
export function endpointsOf(draft: Draft): Pick<ClusterRequest, 'adminServer' | 'metricsProvider'> {
  return { adminServer: urlIn(draft.adminServer), metricsProvider: urlIn(draft.metricsProvider) };
}

export function clusterRequestOf(draft: Draft, takenLabels: readonly string[] = []): ClusterRequest {
  const labels = draft.labels.map(([name, value]) => [name.trim(), value.trim()] as const);
  return {
    ...connectionOf(draft),
    id: trimmed(draft.id),
    label: trimmed(draft.label) ?? defaultLabel(draft, takenLabels),
    color: draft.color ?? undefined,
    labels: Object.fromEntries(labels.filter(([name]) => name !== '')),
    production: draft.production,
    readOnly: draft.readOnly,
    requireReason: draft.requireReason,
    latencyProbe: draft.latencyProbe,
    writeProbe: draft.writeProbe,
    sessionTimeoutMs: numberIn(draft.sessionTimeoutMs),
    juteMaxBuffer: numberIn(draft.juteMaxBuffer),
    ...endpointsOf(draft),
    memberCriticalAfterSeconds: numberIn(draft.memberCriticalAfterSeconds),
    history: historyOf(draft),
  };
}
