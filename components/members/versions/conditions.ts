import type { AclEntry } from '@/lib/api/common';
import type { SecuritySettings } from '@/lib/api/members';
import type { advisories } from '@/lib/i18n/en/advisories';
import { compareReleases } from './release';
import type { CveId } from './table';

/** Decides whether a CVE applies to a member with an affected release. A CVE is ruled out only by something observed. */

export type Applicability = 'applies' | 'unknown' | 'ruledOut';

export interface ConditionResult {
  readonly verdict: Applicability;
  readonly reason: keyof typeof advisories.reasons;
  /** The settings that were observed, or that have to be checked. */
  readonly settings?: readonly string[];
}

export interface ClusterFacts {
  /**
   * The ACL of the ensemble's real root, or null if it is not known.
   *
   * It is known only without a chroot, and for users who may read it.
   */
  readonly rootAcl: readonly AclEntry[] | null;
  readonly usesDigest: boolean;
  readonly usesKerberos: boolean;
}

export interface AdvisoryFacts extends ClusterFacts, SecuritySettings {
  readonly release: string;
  readonly isStandalone: boolean;
}

/** `value` is null if it was not read. */
interface Flag {
  readonly name: string;
  readonly value: boolean | null;
}

const flagOf = (name: string, from: AdvisoryFacts['file'], fallback: boolean): Flag => ({
  name,
  value: from === null ? null : (from[name]?.trim().toLowerCase() ?? String(fallback)) === 'true',
});
const fileFlag = (facts: AdvisoryFacts, name: string): Flag => flagOf(name, facts.file, false);
const property = (facts: AdvisoryFacts, name: string, fallback: boolean): Flag =>
  flagOf(`zookeeper.${name}`, facts.properties, fallback);

/** FIPS mode exists from 3.8.2, and is on by default from 3.9.0. */
function fipsMode(facts: AdvisoryFacts): Flag {
  const flag = property(facts, 'fips-mode', compareReleases(facts.release, '3.9.0') >= 0);
  return compareReleases(facts.release, '3.8.2') < 0 ? { ...flag, value: false } : flag;
}

const finding = (verdict: Applicability, flags: readonly Flag[]): ConditionResult => ({
  verdict,
  reason: verdict === 'unknown' ? 'checkSettings' : 'settings',
  settings: flags.map(({ name, value }) => `${name}=${value ?? true}`),
});

function ifAllOn(...flags: readonly Flag[]): ConditionResult {
  const off = flags.filter(({ value }) => value === false);
  if (off.length > 0) return finding('ruledOut', off);
  const unread = flags.filter(({ value }) => value === null);
  return unread.length > 0 ? finding('unknown', unread) : finding('applies', flags);
}

const always = (): ConditionResult => ({ verdict: 'applies', reason: 'always' });
const ifClientsWrite = (): ConditionResult => ({ verdict: 'applies', reason: 'writers' });
const standalone: ConditionResult = { verdict: 'ruledOut', reason: 'standalone' };

function ifAclsAreChecked({ properties }: AdvisoryFacts): ConditionResult {
  return properties?.['zookeeper.skipACL'] === 'yes'
    ? { verdict: 'ruledOut', reason: 'settings', settings: ['zookeeper.skipACL=yes'] }
    : { verdict: 'applies', reason: 'acls' };
}

function ifEnsembleProvider({ properties }: AdvisoryFacts): ConditionResult {
  const classes = Object.entries(properties ?? {}).flatMap(([name, value]) =>
    name.startsWith('zookeeper.authProvider.') ? [value] : [],
  );
  if (classes.some((name) => name.endsWith('.EnsembleAuthenticationProvider')))
    return { verdict: 'applies', reason: 'ensembleProvider' };
  // Another vendor's class may extend it.
  return properties !== null && classes.every((name) => name.startsWith('org.apache.zookeeper.'))
    ? { verdict: 'ruledOut', reason: 'noEnsembleProvider' }
    : { verdict: 'unknown', reason: 'checkEnsembleProvider' };
}

function ifHostNamesAreChecked(facts: AdvisoryFacts): ConditionResult {
  const fips = fipsMode(facts);
  // FIPS mode replaces the affected trust manager with Java's.
  if (fips.value === true) return finding('ruledOut', [fips]);
  const tls = [fileFlag(facts, 'sslQuorum'), fileFlag(facts, 'portUnification')];
  const quorum = ifAllOn(tls[0]!, property(facts, 'ssl.quorum.hostnameVerification', true));
  if (quorum.verdict === 'applies' && !facts.isStandalone) return quorum;
  const hasNoTls =
    [...tls, property(facts, 'client.portUnification', false)].every(({ value }) => value === false) &&
    facts.file?.['secureClientPort'] === undefined;
  return hasNoTls ? { verdict: 'ruledOut', reason: 'noTls' } : { verdict: 'unknown', reason: 'checkTls' };
}

/** The AdminServer checks the root's ACL only for `snapshot` and `restore`. `isExposed` judges that ACL. */
function ifAdminCommands(
  facts: AdvisoryFacts,
  isExposed: (acl: readonly AclEntry[]) => boolean,
): ConditionResult {
  const commands = ['snapshot', 'restore'].map((name) => property(facts, `admin.${name}.enabled`, true));
  if (commands.every(({ value }) => value === false)) return finding('ruledOut', commands);
  if (facts.rootAcl === null) return { verdict: 'unknown', reason: 'checkRootAcl' };
  if (!isExposed(facts.rootAcl)) return { verdict: 'ruledOut', reason: 'rootAclIsSafe' };
  // An AdminServer that the console does not reach may still be on.
  return facts.properties === null
    ? { verdict: 'unknown', reason: 'checkAdminServer' }
    : { verdict: 'applies', reason: 'adminCommands' };
}

const permissionCount = 5;

export const conditions: Readonly<Record<CveId, (facts: AdvisoryFacts) => ConditionResult>> = {
  'CVE-2026-115448': ifClientsWrite,
  'CVE-2026-100302': always,
  'CVE-2026-100300': ifClientsWrite,
  'CVE-2026-100235': ifAclsAreChecked,
  'CVE-2026-100252': ({ usesKerberos }) =>
    usesKerberos ? { verdict: 'applies', reason: 'kerberos' } : { verdict: 'unknown', reason: 'checkSasl' },
  'CVE-2026-84501': ifEnsembleProvider,
  'CVE-2026-84439': (facts) => ifAllOn(property(facts, 'audit.enable', false)),
  'CVE-2026-79993': ifAclsAreChecked,
  'CVE-2026-59969': (facts) =>
    facts.isStandalone
      ? standalone
      : ifAllOn(
          fileFlag(facts, 'sslQuorum'),
          fipsMode(facts),
          property(facts, 'ssl.quorum.hostnameVerification', true),
        ),
  'CVE-2026-59739': ifAclsAreChecked,
  'CVE-2026-24308': () => ({ verdict: 'unknown', reason: 'checkClients' }),
  'CVE-2026-24281': ifHostNamesAreChecked,
  'CVE-2025-58457': (facts) =>
    ifAdminCommands(facts, (acl) =>
      acl.some(({ scheme, permissions }) => scheme === 'world' || permissions.length < permissionCount),
    ),
  'CVE-2024-51504': (facts) => ifAdminCommands(facts, (acl) => acl.some(({ scheme }) => scheme === 'ip')),
  'CVE-2024-23944': ifAclsAreChecked,
  'CVE-2023-44981': (facts) =>
    facts.isStandalone ? standalone : ifAllOn(fileFlag(facts, 'quorum.auth.enableSasl')),
  'CVE-2019-0201': ({ usesDigest, rootAcl }) =>
    usesDigest || rootAcl?.some(({ scheme }) => scheme === 'digest')
      ? { verdict: 'applies', reason: 'digest' }
      : { verdict: 'unknown', reason: 'checkDigests' },
  'CVE-2018-8012': ({ isStandalone }) => (isStandalone ? standalone : always()),
  'CVE-2017-5637': always,
  'CVE-2016-5017': () => ({ verdict: 'unknown', reason: 'checkShell' }),
};
