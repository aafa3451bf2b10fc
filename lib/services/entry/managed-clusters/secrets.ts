import 'server-only';
import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { weakTlsMessage } from '@/lib/base/weak-tls';
import { ApiError, type ApiErrorCode } from '@/lib/api/errors';
import type { FormEntry } from '@/lib/api/managed-clusters';
import { memberName } from '@/lib/base/connection-string';
import { parseSshTarget } from '@/lib/base/ssh-target';
import { connectionOf } from '@/lib/config/resolve';
import { isSameSetting } from '@/lib/config/same-setting';
import { readPrivateKey } from '@/lib/connect/tunnel/key-files';

/** Separates an entry from its secrets, and decides which stored secrets a request may keep. */

/** By the path of their field, such as `auth.0.secret`. */
export type Secrets = Readonly<Record<string, string>>;

export interface SplitEntry {
  /** Without its secrets. */
  readonly entry: FormEntry;
  readonly secrets: Secrets;
}

/** Has the same `details.faults` as a request that fails its schema, so that the form can mark the field. */
export function fieldError(code: ApiErrorCode, field: string, message: string, details = {}): ApiError {
  return new ApiError(code, message, { ...details, faults: [`${field}: ${message}`] });
}

export const tlsTexts = ({ tls }: FormEntry): Extract<FormEntry['tls'], object> | null =>
  typeof tls === 'object' ? tls : tls === true ? {} : null;

export function splitSecrets(request: FormEntry): SplitEntry {
  const entry = structuredClone(request);
  const secrets: Record<string, string> = {};
  const take = (path: string, owner: { secret?: string; key?: string } | null = null): void => {
    for (const name of ['key', 'secret'] as const) {
      if (owner?.[name] === undefined) continue;
      secrets[`${path}.${name}`] = owner[name];
      delete owner[name];
    }
  };
  entry.auth.forEach((credential, index) => take(`auth.${index}`, credential));
  take('sasl', entry.sasl);
  take('tls', tlsTexts(entry));
  take('ssh', entry.ssh);
  return { entry, secrets };
}

/** The order of the members does not matter. */
export function addressOf({ connect, ssh }: FormEntry): string {
  const { members, chroot } = connectionOf(connect);
  const jump = ssh === undefined ? null : parseSshTarget(ssh.jump);
  const jumpHost = jump && [jump.user, jump.host.toLowerCase(), jump.port ?? 22];
  return JSON.stringify([members.map(memberName).sort(), chroot, jumpHost]);
}

/** Whether the same hosts would get the secrets, and prove their identity in the same way. */
function hasSameRecipients(before: FormEntry, after: FormEntry): boolean {
  const identityOf = (entry: FormEntry) => {
    const tls = tlsTexts(entry);
    return tls && [tls.ca?.trim(), tls.servername];
  };
  return (
    addressOf(before) === addressOf(after) &&
    before.ssh?.hostKey?.trim() === after.ssh?.hostKey?.trim() &&
    (tlsTexts(before) === null || isSameSetting(identityOf(before), identityOf(after)))
  );
}

/** Returns the stored path of the nth credential of a scheme. After one was removed, it is unknown which remain. */
function storedCredential(before: FormEntry, after: FormEntry, index: number): string | null {
  const { scheme } = after.auth[index]!;
  const indexesIn = ({ auth }: FormEntry) => auth.flatMap((one, at) => (one.scheme === scheme ? [at] : []));
  const old = indexesIn(before);
  const now = indexesIn(after);
  const at = now.length < old.length ? undefined : old[now.indexOf(index)];
  return at === undefined ? null : `auth.${at}.secret`;
}

/** Fills in the secrets that a request omits. Throws SECRET_REQUIRED if one is not stored or must be entered again. */
export function withKeptSecrets(
  { entry, secrets: given }: SplitEntry,
  stored: SplitEntry | null,
): SplitEntry {
  const mayKeep = stored !== null && hasSameRecipients(stored.entry, entry);
  const kept = mayKeep ? stored.secrets : {};
  const secrets = { ...given };
  const missing: string[] = [];
  const need = (path: string, from: string | null = path): void => {
    const text = given[path] ?? (from === null ? undefined : kept[from]);
    if (text === undefined) missing.push(path);
    else secrets[path] = text;
  };
  entry.auth.forEach((_, index) =>
    need(`auth.${index}.secret`, stored && storedCredential(stored.entry, entry, index)),
  );
  if (entry.sasl !== undefined) need('sasl.secret');
  if (tlsTexts(entry)?.cert !== undefined) need('tls.key');
  // A key and its passphrase are replaced together.
  if (entry.ssh !== undefined && (given['ssh.key'] ?? given['ssh.secret']) === undefined) {
    const paths = ['ssh.key', 'ssh.secret'].filter((path) => path in (stored?.secrets ?? {}));
    for (const path of paths.length > 0 ? paths : ['ssh.key']) need(path);
  }
  if (missing.length === 0) return { entry, secrets };
  const reason =
    stored === null || mayKeep
      ? 'is missing'
      : 'must be entered again, because the address, the jump host or the trusted certificate has changed';
  const faults = missing.map((path) => `${path}: ${reason}`);
  throw new ApiError('SECRET_REQUIRED', `${missing.join(', ')} ${reason}.`, { fields: missing, faults });
}

/** Rejects texts that would fail every connection. The messages never quote them. */
export function requireUsable({ entry, secrets }: SplitEntry): void {
  entry.auth.forEach(({ scheme }, index) => {
    const path = `auth.${index}.secret`;
    if (scheme === 'digest' && !/^[^:]+:/.test(secrets[path] ?? ''))
      throw fieldError('BAD_REQUEST', path, 'A digest credential must read user:password.');
  });
  const { ca, cert } = tlsTexts(entry) ?? {};
  const key = secrets['tls.key'];
  if (cert === undefined && key !== undefined)
    throw fieldError('BAD_REQUEST', 'tls.cert', 'A private key needs its certificate.');
  const attempt = (field: string, what: string, use: () => unknown): void => {
    try {
      use();
    } catch (error) {
      const { code = 'invalid PEM text', message } = error as NodeJS.ErrnoException;
      const weakness = weakTlsMessage(message);
      if (weakness !== null)
        throw fieldError('BAD_REQUEST', 'tls.cert', `The client certificate cannot be used: ${weakness}.`);
      throw fieldError('BAD_REQUEST', field, `${what} (${code}).`);
    }
  };
  if (ca !== undefined) attempt('tls.ca', 'The CA certificate cannot be read', () => new X509Certificate(ca));
  if (cert === undefined) return;
  attempt('tls.cert', 'The client certificate cannot be read', () => new X509Certificate(cert));
  attempt('tls.key', 'The key is damaged, encrypted, or belongs to another certificate', () =>
    createSecureContext({ cert, key }),
  );
}

/** Checks a pasted SSH key and its passphrase. */
export async function requireUsableSshKey({ ssh }: Pick<FormEntry, 'ssh'>): Promise<void> {
  if (ssh?.key === undefined) return;
  const message = 'The SSH key cannot be read: it is damaged, or its passphrase is missing or wrong.';
  await readPrivateKey(ssh.key, ssh.secret).catch(() => {
    throw fieldError('BAD_REQUEST', 'ssh.key', message);
  });
}
