import 'server-only';
import { pathPrefixSource } from '@/lib/access/path-pattern';
import { appliesToCluster, appliesToZnode, type ClusterPermissions } from '@/lib/access/roles';
import type { NodeImage } from '@/lib/api/changes';
import { isConnectionFault } from '@/lib/client/faults';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { credentialHint, mayBeCredential } from '@/lib/lenses/secrets';
import { permissions } from '@/lib/protocol/data';
import { shownImage, type KnownAcl } from './hidden-images';
import { aclGrants, type AclIdentity } from '../acls/lockout';
import { recordAuditEvent } from '../audit/note';
import { clusterSession } from '../clusters/sessions';
import { knownIdentities, laterAcls } from './recorded-acls';
import { currentPermissions } from '../access/decide';
import { isKnownSecret, SystemSecrets, type HasZnode } from './system-secrets';

/**
 * Every znode value passes this gate before it leaves the console. The gate applies roles, masks and ACLs. Members
 * already apply ACLs to live reads, so the gate applies them only to recorded data. tests/rules/values.test.ts lists
 * the code that reads values without the gate.
 */

export interface GateOptions {
  /** Defaults to the caller's permissions. */
  readonly reach?: ClusterPermissions;
  /** The masked values that a caller with the permission `reveal` gets: all, or only the credentials of systems. */
  readonly reveals?: 'all' | 'systems' | undefined;
  /** Called for each masked value that the caller gets. */
  readonly onRevealed?: ((cluster: string, path: string) => void) | undefined;
  /** Set if values come from a file or a plan, which may contain a system that the cluster lacks. */
  readonly sourceHas?: HasZnode;
}

export interface ImageOrigin {
  /** The image comes from a recorder, which bypasses ACLs. */
  readonly isRecorded: boolean;
  /** Other ACLs that must also allow access. Defaults to the last recorded one. */
  readonly acls?: readonly KnownAcl[];
}

/** Whether `masked` in the configuration covers the path. Lenses may read system credentials, but not these values. */
export const isMaskedByUser = (cluster: string, path: string): boolean =>
  consoleHost().settings.access.masked.some((rule) => appliesToZnode(rule, cluster, path));

/** Returns regular expressions that match every absolute path whose value may be masked, and some more. */
export function maskedPathHints({ id, chroot }: ClusterSettings): string[] {
  const rules = consoleHost().settings.access.masked.filter((rule) => appliesToCluster(rule, id));
  const hints = rules.flatMap(
    ({ paths }) => paths?.map(({ names }) => pathPrefixSource(chroot, names)) ?? ['^'],
  );
  return [credentialHint.source, ...hints];
}

/** For code that cannot wait. Call `ValueGate.isMasked` for the path first. */
export const isKnownMasked = (cluster: ClusterSettings, path: string): boolean =>
  isMaskedByUser(cluster.id, path) || isKnownSecret(cluster, path);

/** `hides` returns this very promise for most paths, so that a walk of millions of znodes need not await each. */
export const notHidden = Promise.resolve(false);

/** For one request or walk. */
export class ValueGate {
  private readonly access: ClusterPermissions;
  private readonly secrets: SystemSecrets;
  private identities: Promise<AclIdentity[]> | undefined;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly options: GateOptions = {},
  ) {
    this.access = options.reach ?? currentPermissions(cluster.id);
    this.secrets = new SystemSecrets(cluster, options.sourceHas);
  }

  /** Returns why the caller may not see the value, or null if they may. */
  async refusal(path: string): Promise<'noAuth' | 'masked' | null> {
    if (!this.access.at('read', path)) return 'noAuth';
    const reveals = this.access.at('reveal', path) ? this.options.reveals : undefined;
    const { onRevealed } = this.options;
    if (reveals === 'all' && onRevealed === undefined) return null;
    const isByUser = isMaskedByUser(this.cluster.id, path);
    if (!isByUser && !(await this.mayBeSecret(path))) return null;
    if (reveals === undefined || (isByUser && reveals !== 'all')) return 'masked';
    onRevealed?.(this.cluster.id, path);
    return null;
  }

  readonly hides = (path: string): Promise<boolean> =>
    this.access.at('read', path) &&
    !isMaskedByUser(this.cluster.id, path) &&
    !mayBeCredential(this.cluster.chroot, path)
      ? notHidden
      : this.refusal(path).then((refusal) => refusal !== null);

  /** A hidden value's hash is removed too, because a short value could be guessed from it. */
  async image(path: string, whole: NodeImage | null, origin: ImageOrigin): Promise<NodeImage | null> {
    if (whole === null) return null;
    const image = origin.isRecorded ? await this.withinAcls(path, whole, origin) : whole;
    if (image.dataLength === 0 || image.dataOmitted === 'noAuth') return image;
    const dataOmitted = await this.refusal(path);
    return dataOmitted === null ? image : { ...image, data: null, dataHash: null, dataOmitted };
  }

  /** Whether an undo would write a recorded value that its ACL hid into a znode that the console may read. */
  async wouldDisclose(path: string, recordedAcl: KnownAcl): Promise<boolean> {
    const consoleIdentities = await this.consoleIdentities();
    const reads = (acl: KnownAcl): boolean =>
      acl !== null && aclGrants(acl, permissions.READ, consoleIdentities);
    return !reads(recordedAcl) && (await laterAcls(this.cluster, path)).every(reads);
  }

  /** Whether a mask covers the path, whatever the caller may reveal. */
  async isMasked(path: string): Promise<boolean> {
    return isMaskedByUser(this.cluster.id, path) || this.mayBeSecret(path);
  }

  /** Whether the znode is a credential of a known system. Rejects if the cluster must be asked and does not answer. */
  isCredential(path: string): Promise<boolean> {
    return this.secrets.has(path);
  }

  /** Writes to the audit log if the value is shown only because the caller asked to reveal it. */
  async noteRevealed(path: string): Promise<void> {
    const { id } = this.cluster;
    if (this.options.reveals !== 'all') return;
    if (await this.isMasked(path)) recordAuditEvent({ act: 'reveal', cluster: id, paths: [path] });
  }

  /** Makes the masks permanent that so far depend on `sourceHas`. */
  keepMasksOfSource(): void {
    this.secrets.rememberRootsInSource();
  }

  private async withinAcls(path: string, image: NodeImage, { acls }: ImageOrigin): Promise<NodeImage> {
    return shownImage(image, await this.consoleIdentities(), acls ?? (await laterAcls(this.cluster, path)));
  }

  private consoleIdentities(): Promise<AclIdentity[]> {
    return (this.identities ??= knownIdentities(this.cluster, clusterSession(this.cluster).use()));
  }

  /** A possible credential stays hidden while the cluster does not answer. */
  private mayBeSecret(path: string): Promise<boolean> {
    return this.secrets.has(path).catch((error: unknown) => {
      if (isConnectionFault(error)) return true;
      throw error;
    });
  }
}
