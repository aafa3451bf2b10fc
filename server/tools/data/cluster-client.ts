import { FileError } from '@/lib/command/file-names';
import { formatConnectionString, parseConnectionString, type Member } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';
import { ZooKeeperClient } from '@/lib/client/client';
import { retryOnConnectionLoss } from '@/lib/data/subtree/retry';
import { Pacer } from '@/lib/data/subtree/pace';
import { membersSource, type TreeSource } from '@/lib/data/subtree/source';
import { digestId } from '@/lib/services/core/acls/digest';
import type { AclIdentity } from '@/lib/services/core/acls/lockout';
import { passwordIn } from '@/lib/base/secret-text';
import { readInputText } from '@/lib/command/input-file';
import { StorageError } from '@/server/storage/errors';
import { clientSasl, clientTls } from '../cli/client-tls';

/** Connects backups and restores to a running cluster, with the shell's settings plus credentials. */

export interface Credential {
  readonly scheme: string;
  readonly auth: Buffer;
}

export interface ClusterClientOptions {
  /** `host:port,…/chroot` */
  readonly server: string;
  readonly auth: readonly Credential[];
  /** A file with one `scheme:auth` per line. */
  readonly authFile?: string;
  readonly clientConfiguration?: string;
  /** The limit on requests per second. */
  readonly pace: number;
  /** Gives up sooner than a backup does if the cluster does not answer. */
  readonly silenceMsMax?: number;
}

export interface ClusterClientHandle extends Disposable {
  /** The connection string, without secrets. */
  readonly name: string;
  readonly members: readonly Member[];
  readonly pace: Pacer;
  /** For bulk reads at that pace. */
  readonly tree: TreeSource;
  /** The identities that the client logs in with, as far as it knows them. */
  readonly logins: readonly AclIdentity[];
  /** It sends no credentials and no certificate. */
  readonly isAnonymous: boolean;
  readonly run: <T>(work: (client: ZooKeeperClient) => Promise<T>) => Promise<T>;
  /** Tries `multiRead` once, so that walks can use it. A member without it closes the connection, and the session resumes. */
  readonly tryMultiRead: () => Promise<void>;
  /** Waits for the work in progress. Later work never starts, unless it uses the function that this returns. */
  readonly halt: () => Promise<ClusterClientHandle['run']>;
}

/** The same default as the console's: a small share of a member's capacity. */
export const paceDefault = 8_000;

const sessionTimeoutMs = 30_000;
const requestTimeoutMs = 30_000;
/** A user who interrupts a command does not want to wait long for a lost connection. */
const haltedSilenceMsMax = 5_000;

/** Parses `scheme:auth`. Returns null if the text is invalid. */
export function parseCredential(text: string): Credential | null {
  const colon = text.indexOf(':');
  return colon < 1 ? null : { scheme: text.slice(0, colon), auth: Buffer.from(text.slice(colon + 1)) };
}

function credentialsIn(file: string): Credential[] {
  let text: string;
  try {
    text = readInputText(file);
  } catch (error) {
    if (error instanceof FileError) throw error;
    throw new StorageError(`--auth-file ${file} cannot be read: ${(error as Error).message}`);
  }
  if (text.trim() === '') throw new StorageError(`--auth-file ${file} is empty.`);
  return text.split(/\r\n?|\n/).flatMap((line, index) => {
    const found = passwordIn(line, '--auth');
    if ('fault' in found) throw new StorageError(`--auth-file ${file}: line ${index + 1} ${found.fault}.`);
    if (found.secret === '') return [];
    const credential = parseCredential(found.secret.trimStart());
    if (credential !== null) return [credential];
    const form = 'scheme:auth, such as digest:user:password';
    throw new StorageError(`--auth-file ${file}: line ${index + 1} must be ${form}.`);
  });
}

function digestLogins(credentials: readonly Credential[]): AclIdentity[] {
  return credentials.flatMap(({ scheme, auth }) => {
    const [user = '', ...password] = auth.toString().split(':');
    return scheme === 'digest' ? [{ scheme, id: digestId(user, password.join(':')) }] : [];
  });
}

export function openClusterClient(options: ClusterClientOptions, readOnly: boolean): ClusterClientHandle {
  const { server, auth, authFile, clientConfiguration = null, pace, silenceMsMax = Infinity } = options;
  const connection = parseConnectionString(server);
  if (typeof connection === 'string')
    throw new StorageError(`--server ${withoutPassword(server)}: ${connection}.`);
  const tls = clientTls(clientConfiguration, process.env);
  const sasl = clientSasl(clientConfiguration, process.env);
  const credentials = [...auth, ...(authFile === undefined ? [] : credentialsIn(authFile))];
  const saslLogins = sasl === null ? [] : [{ scheme: 'sasl', id: 'username' in sasl ? sasl.username : '' }];
  const client = new ZooKeeperClient({
    connection,
    sessionTimeoutMs,
    requestTimeoutMs: Math.min(requestTimeoutMs, silenceMsMax),
    readOnly,
    tls,
    sasl,
    credentials,
  });
  client.connect();
  let isClosed = false;
  const reads = new Pacer(pace);
  const inProgress = new Set<Promise<unknown>>();
  let haltDeadline: number | null = null;
  const attempt: ClusterClientHandle['run'] = (work) => {
    const deadline = Date.now() + silenceMsMax;
    return retryOnConnectionLoss(
      () => work(client),
      () => isClosed || Date.now() >= Math.min(deadline, haltDeadline ?? Infinity),
    );
  };
  const run: ClusterClientHandle['run'] = (work) => {
    if (haltDeadline !== null) return new Promise(() => {});
    const result = attempt(work).finally(() => inProgress.delete(result));
    inProgress.add(result);
    return result;
  };
  return {
    name: formatConnectionString(connection),
    members: connection.members,
    pace: reads,
    logins: [...digestLogins(credentials), ...saslLogins, ...(tls?.cert ? [{ scheme: 'x509', id: '' }] : [])],
    isAnonymous: credentials.length === 0 && sasl === null && !tls?.cert,
    run,
    tree: membersSource({ run, reads }),
    tryMultiRead: () =>
      client.multiGetData(['/']).then(
        () => undefined,
        () => undefined,
      ),
    async halt() {
      haltDeadline = Date.now() + haltedSilenceMsMax;
      await Promise.allSettled(inProgress);
      return attempt;
    },
    [Symbol.dispose]() {
      isClosed = true;
      client.close();
    },
  };
}
