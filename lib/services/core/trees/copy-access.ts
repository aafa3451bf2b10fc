import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeReader } from '@/lib/data/subtree/walk';
import { hiddenDigest } from '@/lib/protocol/acl';
import { permissions, type Acl, type Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ownIdentities, reportedIdentities } from '../acls/identities';
import { aclGrants, type AclIdentity } from '../acls/lockout';

/**
 * Decides what members would let the console read of a znode in the copy. Only they know their superusers, `skipACL`,
 * their providers and the rules of their version, so they are asked: once per reading for each kind of ACL that does
 * not admit everyone.
 */

export interface ZnodeAccess {
  /** The value and the list of children. */
  readonly canRead: boolean;
  readonly showsStat: boolean;
  /** Null if the ACL was not requested or may not be read. */
  readonly acl: 'whole' | 'withoutDigests' | null;
}

/** The znode about which members are asked. */
export interface Sample {
  readonly path: string;
  readonly stat: Stat;
}

const { READ, ADMIN } = permissions;
const knownMax = 20_000;

const hasDigest = (acl: readonly Acl[]): boolean => acl.some(({ scheme }) => scheme === 'digest');

const admitsAll = (acl: readonly Acl[], permission: number): boolean =>
  acl.length === 0 ||
  acl.some(({ scheme, id, perms }) => scheme === 'world' && id === 'anyone' && (perms & permission) !== 0);

export function shownAcl(acl: readonly Acl[], access: ZnodeAccess): readonly Acl[] | null {
  if (access.acl !== 'withoutDigests') return access.acl && acl;
  return acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: `${userOf(entry.id)}:x` } : entry));
}

const userOf = (digest: string): string => digest.split(':')[0]!;

class ChangedSince extends Error {
  /** `isRefused` if members have just refused its value. */
  constructor(readonly isRefused: boolean) {
    super();
  }
}

/** Returns null if the member refuses. Throws if its answer is about another znode or ACL than the copy's. */
async function answerOf<Value extends { readonly stat: Stat | null }>(
  { stat }: Sample,
  read: Promise<{ value: Value }>,
  isRefused = false,
): Promise<Value | null> {
  try {
    const { value } = await read;
    if (value.stat?.czxid === stat.czxid && value.stat.aversion === stat.aversion) return value;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return null;
    if (!isKeeperError(error, 'NONODE')) throw error;
  }
  throw new ChangedSince(isRefused);
}

/** Returns a test for identities that the console cannot have, so that it does not matter which one an entry names. */
export function foreignIdentities(cluster: ClusterSettings): (entry: Acl) => boolean {
  const { credentials } = cluster;
  // A credential of another scheme could give the console any identity.
  if (credentials.some(({ scheme }) => scheme !== 'digest')) return () => false;
  const users = new Set(credentials.map(({ secret }) => userOf(secret.reveal())));
  return ({ scheme, id }) => {
    if (scheme === 'digest') return !users.has(userOf(id));
    if (scheme === 'sasl') return cluster.sasl === null && cluster.kerberos === null;
    return scheme === 'x509' && cluster.tls === null;
  };
}

export class CopyAccess {
  private readonly known = new Map<string, ZnodeAccess>();
  private reported: readonly AclIdentity[] | undefined;
  private readonly isForeign: (entry: Acl) => boolean;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly reader: TreeReader,
  ) {
    this.isForeign = foreignIdentities(cluster);
  }

  /** Members treat ACLs with the same key alike, so a user per tenant does not cost a question per tenant. */
  private keyOf(acl: readonly Acl[], wantsAcl: boolean): string {
    const entries = acl.map((entry) =>
      JSON.stringify([entry.perms & (READ | ADMIN), entry.scheme, this.isForeign(entry) ? null : entry.id]),
    );
    return `${wantsAcl} ${[...new Set(entries)].sort().join()}`;
  }

  /** Returns undefined if members must be asked. */
  lookUp(acl: readonly Acl[], wantsAcl: boolean): ZnodeAccess | undefined {
    const isClear = admitsAll(acl, READ) && (!wantsAcl || !hasDigest(acl) || admitsAll(acl, ADMIN));
    if (isClear) return { canRead: true, showsStat: true, acl: wantsAcl ? 'whole' : null };
    return this.known.get(this.keyOf(acl, wantsAcl));
  }

  async ask(acl: readonly Acl[], wantsAcl: boolean, sample: Sample): Promise<ZnodeAccess> {
    await this.reader.reads.wait(wantsAcl ? 2 : 1);
    return this.reader.run(async (client) => {
      const access = await this.question(acl, wantsAcl, sample, client).catch((error: unknown) => {
        if (error instanceof ChangedSince) return error;
        throw error;
      });
      if (access instanceof ChangedSince)
        return access.isRefused
          ? { canRead: false, showsStat: false, acl: null }
          : this.expected(acl, wantsAcl, client);
      if (!access.canRead || (wantsAcl && access.acl === null)) {
        // A refusal has no Stat. One that is a surprise may be due to a newer ACL, so it counts only for this znode.
        const expected = await this.expected(acl, wantsAcl, client);
        if ((expected.canRead && !access.canRead) || (expected.acl !== null && access.acl === null))
          return access;
      }
      // An ACL that was stored with a hidden digest does not show whether members hide digests.
      if (hiddenDigest(acl) === null && this.known.size < knownMax)
        this.known.set(this.keyOf(acl, wantsAcl), access);
      return access;
    });
  }

  /** The access that the console's known identities give it. */
  private async expected(
    acl: readonly Acl[],
    wantsAcl: boolean,
    client: ZooKeeperClient,
  ): Promise<ZnodeAccess> {
    this.reported ??= await reportedIdentities(client);
    // Members may see another address than the console's own.
    const own = ownIdentities(this.cluster, client).filter(({ scheme }) => scheme !== 'ip');
    const identities = [...own, ...this.reported];
    const canRead = aclGrants(acl, READ, identities);
    const isAdmin = aclGrants(acl, ADMIN, identities);
    const shown = isAdmin ? 'whole' : canRead ? 'withoutDigests' : null;
    return { canRead, showsStat: canRead || (wantsAcl && isAdmin), acl: wantsAcl ? shown : null };
  }

  private async question(
    acl: readonly Acl[],
    wantsAcl: boolean,
    sample: Sample,
    client: ZooKeeperClient,
  ): Promise<ZnodeAccess> {
    const { path } = sample;
    const canRead = admitsAll(acl, READ) || (await answerOf(sample, client.getData(path))) !== null;
    const answer = <Value extends { readonly stat: Stat | null }>(read: Promise<{ value: Value }>) =>
      answerOf(sample, read, !canRead);
    const listed = wantsAcl ? await answer(client.getACL(path)) : null;
    const exists = async () => ({ value: { stat: (await client.exists(path)).value } });
    // Older members answer `exists` even if the value may not be read.
    const showsStat = canRead || listed !== null || (await answer(exists())) !== null;
    return {
      canRead,
      showsStat,
      acl: listed && (hiddenDigest(listed.acl) === null ? 'whole' : 'withoutDigests'),
    };
  }
}
