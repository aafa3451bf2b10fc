import 'server-only';
import type { AclScanView } from '@/lib/api/acl-scans';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { permissions, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { everyonesPermissions } from '@/lib/protocol/open-access';
import { reportedIdentities } from '@/lib/services/core/acls/identities';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import { deniedReads } from '@/lib/services/core/clusters/denied-reads';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { foreignIdentities } from '@/lib/services/core/trees/copy-access';
import { skipsAcls } from '@/lib/services/ensemble/members/line-in-force';

/**
 * Finds out whether members enforce ACLs. With `skipACL`, they store and return ACLs but let anyone do anything. A NOAUTH
 * error proves enforcement. A read that succeeds although the ACL forbids it proves `skipACL`, unless the console is a
 * superuser.
 */

type Enforcement = AclScanView['enforcement'];

const { READ } = permissions;
/** The sample's list of children must be cheap to read. */
const sampleChildrenMax = 100;

export class EnforcementTest {
  private wasRefused = false;
  private sample: WalkedZnode | null = null;
  private lastAcl: readonly Acl[] | null = null;
  private readonly isForeign: (entry: Acl) => boolean;

  constructor(private readonly cluster: ClusterSettings) {
    this.isForeign = foreignIdentities(cluster);
  }

  /** Takes the znodes of a walk with ACLs. */
  add(nodes: readonly WalkedZnode[]): void {
    for (const node of nodes) {
      const { acl, stat } = node;
      if (!node.readable && node.isTooWide !== true) this.wasRefused = true;
      if (acl === this.lastAcl || acl === null || stat === null || stat.numChildren > sampleChildrenMax)
        continue;
      this.lastAcl = acl;
      if (this.sample?.acl!.every(({ scheme }) => scheme !== 'ip') === true) continue;
      // Only a member knows the console's address as it sees it, so `ip` entries are checked later, in `tryToRead`.
      const mayAdmit = (entry: Acl): boolean =>
        (entry.perms & READ) !== 0 && entry.scheme !== 'ip' && !this.isForeign(entry);
      if ((everyonesPermissions(acl) & READ) === 0 && !acl.some(mayAdmit)) this.sample = node;
    }
  }

  async result(cancelled: () => boolean): Promise<Enforcement> {
    const { cluster, sample } = this;
    // The settings of a snapshot's ensemble are not in its files.
    if (cluster.snapshot !== undefined) return 'unknown';
    if (this.wasRefused) return 'enforced';
    const tried =
      sample === null
        ? 'unknown'
        : await withReconnectRetry(cluster, cancelled, (client) => this.tryToRead(client, sample));
    if (tried !== 'unknown') return tried;
    const skips = await skipsAcls(cluster);
    return skips === null ? 'unknown' : skips ? 'skipped' : 'enforced';
  }

  private async tryToRead(client: ZooKeeperClient, { path, stat, acl }: WalkedZnode): Promise<Enforcement> {
    const { cluster } = this;
    try {
      // This refusal is expected, and must not be reported as a problem of the cluster.
      const { value } = await deniedReads(cluster.id).check(path, () => client.getChildren(path));
      if (value.stat.czxid !== stat!.czxid || value.stat.aversion !== stat!.aversion) return 'unknown';
    } catch (error) {
      if (isKeeperError(error, 'NOAUTH')) return 'enforced';
      if (isKeeperError(error, 'NONODE')) return 'unknown';
      throw error;
    }
    const reported = await reportedIdentities(client);
    // Apache lets the SASL user `super` pass every SASL entry.
    const isSaslSuper = reported.some(({ scheme, id }) => scheme === 'sasl' && id === 'super');
    if (reported.length > 0) return isSaslSuper || aclGrants(acl!, READ, reported) ? 'unknown' : 'skipped';
    // Members before 3.7 report neither a superuser nor the address.
    const { credentials, sasl, kerberos, tls } = cluster;
    const isAnonymous = credentials.length === 0 && sasl === null && kerberos === null && tls === null;
    return isAnonymous && acl!.every(({ scheme }) => scheme !== 'ip') ? 'skipped' : 'unknown';
  }
}
