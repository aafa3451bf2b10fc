import { readFile, stat } from 'node:fs/promises';
import { tokenIn } from '@/lib/base/secret-text';
import { minuteMs } from '@/lib/base/duration';
import type { AccessKeys, BackupDestination, WebIdentity } from '@/lib/config/backup-destinations';
import { clock } from '@/lib/config/clock';
import { Secret } from '@/lib/config/secret';
import { isInFuture } from '@/lib/base/clock-history';
import { detailOf, isTransient, storageError, TransientError } from './errors';
import { exchange, type Reply } from './http';
import { elementText } from './xml';

/** The keys that sign a destination's requests: those of its settings, or temporary ones for a web identity token. There is no other source. */

const tokenBytesMax = 65_536;
const stsTimeoutMaxMs = 15_000;
const refreshMarginMs = 5 * minuteMs;
/** After a failed refresh, valid keys stay in use this long before the next try. */
const refreshPauseMs = 30_000;

interface Session {
  readonly keys: AccessKeys;
  readonly issuedAt: number;
  readonly expiresAt: number;
  readonly refreshAt: number;
}

const sessions = new WeakMap<BackupDestination, Session>();
const refreshes = new WeakMap<BackupDestination, Promise<AccessKeys>>();

async function readToken(destination: BackupDestination, file: string): Promise<string> {
  const fail = (reason: string) => storageError(destination, `the web identity token file ${file} ${reason}`);
  // The file may be missing or empty while it is replaced.
  const unreadable = ({ code }: NodeJS.ErrnoException): never => {
    throw new TransientError(fail(`cannot be read (${code})`));
  };
  const found = await stat(file).catch(unreadable);
  if (!found.isFile()) throw fail('is not a regular file');
  if (found.size > tokenBytesMax) throw fail(`has ${found.size} bytes; the limit is ${tokenBytesMax}`);
  const token = tokenIn(await readFile(file, 'utf8').catch(unreadable));
  if (token === '') throw new TransientError(fail('is empty'));
  return token;
}

function stsReasonOf({ roleArn, tokenFile, sts }: WebIdentity, reply: Reply): string {
  const server = `STS at ${new URL(sts.url).host}`;
  const code = reply.code ?? '';
  if (code.startsWith('ExpiredToken')) return `the web identity token in ${tokenFile} has expired`;
  if (/^(InvalidIdentityToken|IDPRejectedClaim|InvalidParameterValue)$/.test(code))
    return `${server} rejected the token in ${tokenFile}; check its issuer and audience, and the role ${roleArn}`;
  if (code === 'AccessDenied')
    return `the token in ${tokenFile} may not assume the role ${roleArn}; check the token and the role's trust policy`;
  return reply.code === null && reply.status < 500
    ? `${server} did not return credentials; check stsEndpoint`
    : `${server} reported an error`;
}

/** Returns null if the reply has no usable keys. */
function sessionOf({ status, headers, body }: Reply): Session | null {
  const xml = body.toString();
  const texts = ['AccessKeyId', 'SecretAccessKey', 'SessionToken'].map((name) =>
    elementText(xml, name).trim(),
  );
  const now = clock.now();
  // The server's clock decides when the keys expire.
  const lifetimeMs =
    Date.parse(elementText(xml, 'Expiration').trim()) - (Date.parse(headers.get('date') ?? '') || now);
  // An invalid header value would be quoted in an error.
  if (status !== 200 || Number.isNaN(lifetimeMs) || !texts.every((text) => /^[\x21-\x7e]+$/.test(text)))
    return null;
  const [accessKeyId, secretAccessKey, sessionToken] = texts.map((text) => new Secret(text)) as [
    Secret,
    Secret,
    Secret,
  ];
  return {
    keys: { kind: 'keys', accessKeyId, secretAccessKey, sessionToken },
    issuedAt: now,
    expiresAt: now + lifetimeMs,
    refreshAt: now + Math.max(lifetimeMs / 2, lifetimeMs - refreshMarginMs),
  };
}

async function assumeRole(destination: BackupDestination, identity: WebIdentity): Promise<Session> {
  const form = new URLSearchParams({
    Action: 'AssumeRoleWithWebIdentity',
    Version: '2011-06-15',
    RoleArn: identity.roleArn,
    RoleSessionName: identity.sessionName,
    WebIdentityToken: await readToken(destination, identity.tokenFile),
  });
  const reply = await exchange(destination, identity.sts, {
    url: identity.sts.url,
    method: 'POST',
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
    body: form.toString(),
    timeoutMs: Math.min(destination.timeoutMs, stsTimeoutMaxMs),
  });
  const session = sessionOf(reply);
  if (session !== null) return session;
  const failure = storageError(destination, `${stsReasonOf(identity, reply)} (${detailOf(reply)})`);
  throw isTransient(reply) ? new TransientError(failure) : failure;
}

async function refresh(destination: BackupDestination, identity: WebIdentity): Promise<AccessKeys> {
  try {
    const session = await assumeRole(destination, identity);
    sessions.set(destination, session);
    return session.keys;
  } catch (error) {
    const old = sessions.get(destination);
    if (old === undefined || clock.now() >= old.expiresAt) throw error;
    sessions.set(destination, { ...old, refreshAt: Math.min(clock.now() + refreshPauseMs, old.expiresAt) });
    return old.keys;
  } finally {
    refreshes.delete(destination);
  }
}

/** Makes at most one request to STS, which concurrent callers share. The caller retries. */
export async function keysOf(destination: BackupDestination, signal?: AbortSignal): Promise<AccessKeys> {
  signal?.throwIfAborted();
  const { credentials } = destination;
  if (credentials.kind === 'keys') return credentials;
  const session = sessions.get(destination);
  if (session !== undefined && clock.now() < session.refreshAt && !isInFuture(session.issuedAt, clock.now()))
    return session.keys;
  const pending = refreshes.getOrInsertComputed(destination, () => refresh(destination, credentials));
  return new Promise((resolve, reject) => {
    const stop = (): void => reject(signal!.reason as Error);
    signal?.addEventListener('abort', stop);
    void pending.then(resolve, reject).finally(() => signal?.removeEventListener('abort', stop));
  });
}

/** Makes the next request replace temporary keys that the server rejected. */
export function discardKeys(destination: BackupDestination, keys: AccessKeys): void {
  if (sessions.get(destination)?.keys === keys) sessions.delete(destination);
}
