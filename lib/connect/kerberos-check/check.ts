import { memberName, type Member } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import type { Dialling } from '@/lib/client/transports';
import { cacheFileOf } from '@/lib/sasl/kerberos/cache-names';
import { typeName } from '@/lib/sasl/kerberos/encryption';
import { KerberosError, formatKerberosSpan, formatKerberosTime } from '@/lib/sasl/kerberos/error';
import { describeKeys, newestKeys, principalsOf } from '@/lib/sasl/kerberos/keytab';
import { keytabSecret, type KerberosLogin, type Tickets } from '@/lib/sasl/kerberos/login';
import { readTicket } from '@/lib/sasl/kerberos/messages';
import { formatPrincipal, type Principal } from '@/lib/sasl/kerberos/principal';
import { namesOfHost, serviceNames, type ServiceNaming } from '@/lib/sasl/kerberos/service-names';
import { loadKeytab, loadTicketCache } from '@/lib/sasl/kerberos/sources';
import { KerberosClient } from '@/lib/sasl/kerberos-client';

/**
 * Runs a Kerberos login step by step, and reports the step that fails. It checks krb5.conf, the key, and the KDC with
 * its clock. Then it checks each member's names, its service ticket, and the client's identity on that member.
 */

export interface CheckStep {
  readonly kind: 'settings' | 'key' | 'kdc' | 'names' | 'ticket' | 'login';
  /** `host:port`; null for a step that is the same for all members. */
  readonly member: string | null;
  readonly isPassed: boolean;
  /** The result of the step, or why it failed. */
  readonly text: string;
}

export interface CheckOptions extends Dialling {
  readonly login: KerberosLogin;
  readonly naming: ServiceNaming;
  readonly members: readonly Member[];
  /** Called for each request to a member. */
  readonly onRequest?: () => void;
}

const loginWithinMs = 10_000;

type Finding = string | { readonly fault: string };

/** Yields each step as it completes. Steps that depend on a failed one are skipped. */
export async function* checkKerberos(options: CheckOptions): AsyncGenerator<CheckStep> {
  const { login, naming, members } = options;
  const client = new KerberosClient(login, naming);
  const { tickets } = client;
  try {
    const common: readonly [CheckStep['kind'], () => Finding | Promise<Finding>][] = [
      ['settings', () => settingsText(tickets)],
      ['key', () => keyText(tickets)],
      ['kdc', () => kdcText(tickets)],
    ];
    for (const [kind, run] of common) {
      const step = await stepOf(kind, null, run);
      yield step;
      if (!step.isPassed) return;
    }
    for (const member of members) yield* checkMember(client, member, options);
  } finally {
    client.close();
  }
}

async function stepOf(
  kind: CheckStep['kind'],
  member: string | null,
  run: () => Finding | Promise<Finding>,
): Promise<CheckStep> {
  try {
    const found = await run();
    return typeof found === 'string'
      ? { kind, member, isPassed: true, text: found }
      : { kind, member, isPassed: false, text: found.fault };
  } catch (error) {
    if (!(error instanceof KerberosError)) throw error;
    return { kind, member, isPassed: false, text: error.message };
  }
}

function settingsText(tickets: Tickets): Finding {
  const { files, defaultRealm, kdcs, looksUpKdcs, types } = tickets.config();
  const known = [...kdcs].map(
    ([realm, addresses]) => `${realm}: ${addresses.map(memberName).join(', ') || 'no KDC'}`,
  );
  const dns = looksUpKdcs ? '; others are looked up in DNS' : '';
  if (types.length === 0)
    return { fault: `${files[0]} permits no AES encryption type, and other types are not supported` };
  return `${files.join(', ') || 'No krb5.conf'}: default realm ${defaultRealm ?? 'none'}; KDCs of ${known.join('; ') || 'no realm'}${dns}`;
}

function keyText(tickets: Tickets): Finding {
  const { secret, principal: named } = tickets.login;
  if (secret.kind === 'cache') {
    const path = cacheFileOf({ ...tickets.login, name: secret.path });
    const { principal, credentials } = loadTicketCache(path);
    const end = Math.max(...credentials.map(({ endTime }) => endTime));
    return `${path} has ${credentials.length} tickets of ${formatPrincipal(principal)}, the last until ${formatKerberosTime(end)}`;
  }
  const { principal } = keytabSecret(secret.path, named, tickets.config().defaultRealm);
  const entries = loadKeytab(secret.path);
  const others = principalsOf(entries).filter((name) => name !== formatPrincipal(principal));
  const extra = others.length === 0 ? '' : `; also keys of ${others.join(', ')}`;
  return `${secret.path} has the key of ${formatPrincipal(principal)} in ${describeKeys(newestKeys(entries, principal))}${extra}`;
}

async function kdcText(tickets: Tickets): Promise<Finding> {
  const { client, endTime, key } = await tickets.granting();
  const { answeredBy, clockAhead } = tickets;
  const from = answeredBy === null ? 'The ticket cache' : answeredBy;
  const clock =
    clockAhead === null
      ? ''
      : `; its clock is ${Math.abs(clockAhead) < 2 ? 'the same' : `${formatKerberosSpan(clockAhead)} ${clockAhead > 0 ? 'ahead' : 'behind'}`}`;
  return `${from} gave ${formatPrincipal(client)} a ticket until ${formatKerberosTime(endTime)} (${typeName(key.type)})${clock}`;
}

async function* checkMember(
  client: KerberosClient,
  member: Member,
  options: CheckOptions,
): AsyncGenerator<CheckStep> {
  const name = memberName(member);
  const { tickets, naming } = client;
  let services: readonly Principal[] = [];
  const steps: readonly [CheckStep['kind'], () => Promise<Finding>][] = [
    [
      'names',
      async () => {
        const names = await namesOfHost(member.host);
        const { client: own } = await tickets.granting();
        services = serviceNames(naming, names, tickets.config(), own.realm);
        if (names.address === null) return { fault: `${member.host} has no address` };
        const reverse = names.reverse === null ? 'no name' : names.reverse;
        const requested = services.map(formatPrincipal).join(', then ');
        return `${member.host} has the address ${names.address}, whose reverse lookup gives ${reverse}; asked for: ${requested}`;
      },
    ],
    [
      'ticket',
      async () => {
        const { credential } = await client.begin(member.host);
        const { keyVersion, type } = readTicket(credential.ticket).sealed;
        const version = keyVersion === null ? '' : `version ${keyVersion}, `;
        return `The KDC gave a ticket for ${formatPrincipal(credential.service)}, made with its key in ${version}${typeName(type)}`;
      },
    ],
    ['login', () => loginText(client, member, options)],
  ];
  for (const [kind, run] of steps) {
    const step = await stepOf(kind, name, run);
    yield step;
    if (!step.isPassed) return;
  }
}

/** Opens a session on this member only, and queries the client's identity. */
async function loginText(
  sasl: KerberosClient,
  member: Member,
  { tls, dial, dialer, onRequest = () => undefined }: CheckOptions,
): Promise<Finding> {
  const session = new ZooKeeperClient({
    connection: { members: [member], chroot: '' },
    sessionTimeoutMs: loginWithinMs,
    connectTimeoutMs: loginWithinMs,
    requestTimeoutMs: loginWithinMs,
    readOnly: true,
    sasl,
    onRequest,
    ...(dialer === undefined ? { ...(dial && { dial }), tls: tls ?? null } : { dialer }),
  });
  const refused = new Promise<Finding>((resolve) => {
    session.onStatus(({ fault }) => {
      if (fault !== null) resolve({ fault });
    });
  });
  const known = async (): Promise<Finding> => {
    const { value } = await session.whoAmI();
    const ids = value.filter(({ scheme }) => scheme !== 'ip').map(({ scheme, id }) => `${scheme}:${id}`);
    if (ids.length === 0) return { fault: 'the member accepted the ticket but returned no identity' };
    return `The member knows this client as ${ids.join(', ')}; use that in ACLs`;
  };
  session.connect();
  try {
    return await Promise.race([
      refused,
      known().catch((error: Error): Finding => ({ fault: error.message })),
    ]);
  } finally {
    void session.close();
  }
}
