import 'server-only';
import type { ConnectionStep } from '@/lib/api/managed-clusters';
import type { Member } from '@/lib/base/connection-string';
import type { LocalizedText } from '@/lib/base/localized-text';
import { ZooKeeperClient } from '@/lib/client/client';
import type { Dialer } from '@/lib/client/dialer';
import { loginRequired } from '@/lib/client/faults';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { isKeeperError } from '@/lib/protocol/errors';
import { firstOutcome } from '@/lib/services/core/clusters/first-outcome';
import { findLoginEvidence, type LoginEvidence } from './login-evidence';

/** The steps `session` and `login` of the connection test. */

export const stepMs = 5_000;
const saslProviderLine = 'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider';

export interface Outcome {
  readonly status: ConnectionStep['status'];
  readonly isAdvisory?: boolean;
  readonly message?: LocalizedText;
  readonly fix?: string | null;
  readonly ms?: number;
}

export interface SessionTest {
  /** Null if no session was opened. The reply to srvr then explains why. */
  readonly session: Outcome | null;
  readonly login?: Outcome;
  /** The text of the ensemble's configuration znode, and the member's id in it. */
  readonly config?: { readonly text: string; readonly serverId: string };
}

export interface TestContext {
  readonly cluster: ClusterSettings;
  readonly dialer: Dialer;
  /** The znode that the credentials are meant to open. */
  readonly path?: string | undefined;
  /** The members have the same ACLs, so one of them is asked. */
  evidence?: Promise<LoginEvidence>;
}

/** Returns null if the fault is not about the login. */
function refusedLogin(fault: string | null): Outcome | null {
  const failed = (message: LocalizedText, fix?: string): Outcome => ({ status: 'failed', message, fix });
  if (fault === null) return null;
  if (fault.includes(loginRequired)) return failed(localize('connectionTest.login.required'));
  if (/does not authenticate by SASL|no DIGEST-MD5/.test(fault))
    return failed(localize('connectionTest.login.noSasl'), saslProviderLine);
  if (fault.includes('SASL')) return failed(localize('connectionTest.login.saslRefused'));
  return fault.includes('credentials') ? failed(localize('connectionTest.login.refused')) : null;
}

function digestOutcome({ checked, denied, isConfirmed, hasOtherPassword }: LoginEvidence): Outcome {
  if (isConfirmed) return { status: 'ok', message: localize('connectionTest.login.confirmed') };
  if (hasOtherPassword) return { status: 'failed', message: localize('connectionTest.login.otherPassword') };
  const message =
    denied > 0
      ? localize('connectionTest.login.denied', { denied, checked })
      : localize('connectionTest.login.unconfirmed', { checked });
  return { status: 'warning', isAdvisory: denied === 0, message };
}

/** Returns null if the znode does not exist, and so proves nothing. */
async function readOutcome(client: ZooKeeperClient, path: string): Promise<Outcome | null> {
  try {
    await client.getData(path);
    return { status: 'ok', message: localize('connectionTest.login.canRead', { path }) };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    if (!isKeeperError(error, 'NOAUTH')) throw error;
    return { status: 'failed', message: localize('connectionTest.login.rootDenied', { path }) };
  }
}

async function loginOutcome(context: TestContext, client: ZooKeeperClient): Promise<Outcome> {
  const { credentials, sasl, chroot } = context.cluster;
  const hasLogin = credentials.length > 0 || sasl !== null;
  const read = hasLogin && context.path !== undefined ? await readOutcome(client, context.path) : null;
  if (read !== null) return read;
  try {
    await client.getData('/');
  } catch (error) {
    if (!isKeeperError(error, 'NOAUTH')) throw error;
    const path = chroot || '/';
    if (!hasLogin)
      return { status: 'warning', message: localize('connectionTest.login.rootNeedsLogin', { path }) };
    // Credentials for one application often open only its subtree. A chroot names that subtree.
    if (chroot === '') return { status: 'warning', message: localize('connectionTest.login.rootClosed') };
    return { status: 'failed', message: localize('connectionTest.login.rootDenied', { path }) };
  }
  if (credentials.some(({ scheme }) => scheme === 'digest'))
    return digestOutcome(await (context.evidence ??= findLoginEvidence(client, credentials)));
  if (!hasLogin) return { status: 'skipped', message: localize('connectionTest.login.none') };
  return { status: 'ok', message: localize('connectionTest.login.accepted') };
}

async function testOpenSession(
  context: TestContext,
  client: ZooKeeperClient,
  ms: number,
): Promise<SessionTest> {
  const { sessionId } = client.status;
  let session: Outcome = { status: 'ok', ms };
  let login: Outcome;
  const startedAt = performance.now();
  try {
    login = { ...(await loginOutcome(context, client)), ms: performance.now() - startedAt };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) {
      const message = localize('connectionTest.session.noChroot', { path: context.cluster.chroot });
      session = { status: 'warning', message, ms };
      login = { status: 'skipped' };
    } else {
      const lost: Outcome = { status: 'failed', message: localize('connectionTest.login.lost') };
      return { session, login: refusedLogin(client.status.fault ?? (error as Error).message) ?? lost };
    }
  }
  const text = await client.getConfig().then(
    ({ value }) => value.data?.toString('utf8') ?? '',
    () => '',
  );
  // A session id begins with the id of the member that issued it.
  return { session, login, config: { text, serverId: String(BigInt.asUintN(64, sessionId ?? 0n) >> 56n) } };
}

export async function testSession(context: TestContext, member: Member): Promise<SessionTest> {
  const { chroot, sasl, credentials } = context.cluster;
  await using client = new ZooKeeperClient({
    connection: { members: [member], chroot },
    sessionTimeoutMs: 10_000,
    connectTimeoutMs: stepMs,
    requestTimeoutMs: stepMs,
    dialer: context.dialer,
    sasl: sasl && { username: sasl.username, password: sasl.password.reveal() },
    credentials: credentials.map(({ scheme, secret }) => ({
      scheme,
      auth: Buffer.from(secret.reveal(), 'utf8'),
    })),
  });
  const startedAt = performance.now();
  const { state, fault } = await firstOutcome(client, stepMs);
  const ms = performance.now() - startedAt;
  if (state === 'connected') return await testOpenSession(context, client, ms);
  const login = refusedLogin(fault);
  return login === null ? { session: null } : { session: { status: 'ok', ms }, login };
}
