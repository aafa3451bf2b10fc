import type { AclChangeFacts, AclIdentity } from '@/lib/api/acl-change';
import { identityText } from '@/lib/api/acl-findings';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import { jobListedMax, type JobRequestOf } from '@/lib/api/jobs';
import { admitsEveryone } from '@/lib/protocol/everyone';
import { aclOf } from '@/lib/protocol/acl';
import { permissions as bits } from '@/lib/protocol/data';
import { everyonesPermissions } from '@/lib/protocol/open-access';

/** Collects where a grant or revocation does less, or more, than its author probably expects. Pure. */

type Warnings = Required<Pick<AclChangeFacts, 'stillOpen' | 'unheld' | 'unknownSchemes'>>;

/** Members accept all other schemes, also `sasl` and `x509`, only if a provider is configured. */
const builtInSchemes: readonly string[] = ['world', 'auth', 'digest', 'ip'];
const namedMax = 5;
const nameLengthMax = 100;

const firstOf = (names: ReadonlySet<string>): string[] =>
  [...names].slice(0, namedMax).map((name) => name.slice(0, nameLengthMax));

const isHeld = (acl: readonly AclEntry[], name: PermissionName): boolean =>
  acl.some(({ permissions }) => permissions.includes(name));

export class AclWarnings {
  private readonly stillOpen: Warnings['stillOpen'] = { count: 0, listed: [] };
  private readonly unheld: Warnings['unheld'] = { count: 0, admin: 0, write: 0, listed: [] };
  private readonly holders = new Set<string>();
  private readonly admins = new Set<string>();
  private readonly revoked: readonly PermissionName[];
  private readonly unknownSchemes: Set<string>;

  constructor({ grant = [], revoke = [] }: JobRequestOf<'aclChange'>) {
    this.revoked = [...new Set(revoke.flatMap(({ permissions }) => permissions))];
    const granted = grant.map(({ scheme }) => scheme);
    this.unknownSchemes = new Set(granted.filter((scheme) => !builtInSchemes.includes(scheme)));
  }

  /** Records identities that the members have accepted, which shows that they know their schemes. */
  noteAccepted(identities: readonly AclIdentity[]): void {
    for (const { scheme } of identities) this.unknownSchemes.delete(scheme);
  }

  add(path: string, before: readonly AclEntry[], after: readonly AclEntry[]): void {
    this.noteStillOpen(path, after);
    const permissions = (['ADMIN', 'WRITE'] as const).filter(
      (name) => isHeld(before, name) && !isHeld(after, name),
    );
    if (permissions.length === 0) return;
    if (++this.unheld.count <= jobListedMax) this.unheld.listed.push({ path, permissions });
    if (permissions.includes('ADMIN')) this.unheld.admin += 1;
    if (permissions.includes('WRITE')) this.unheld.write += 1;
  }

  facts(): Warnings {
    return {
      stillOpen: { ...this.stillOpen, holders: firstOf(this.holders), admins: firstOf(this.admins) },
      unheld: this.unheld,
      unknownSchemes: firstOf(this.unknownSchemes),
    };
  }

  private noteStillOpen(path: string, after: readonly AclEntry[]): void {
    const { revoked, holders, admins } = this;
    const open = everyonesPermissions(aclOf(after));
    if (!revoked.some((name) => (open & bits[name]) !== 0)) return;
    if (++this.stillOpen.count <= jobListedMax) this.stillOpen.listed.push(path);
    for (const entry of after.filter(admitsEveryone)) {
      const { permissions } = entry;
      if (holders.size < namedMax && revoked.some((name) => permissions.includes(name)))
        holders.add(identityText(entry));
      if (admins.size < namedMax && permissions.includes('ADMIN')) admins.add(identityText(entry));
    }
  }
}
