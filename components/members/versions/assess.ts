import type { SecuritySettings } from '@/lib/api/members';
import type { MemberView } from '@/lib/api/overview';
import { dayMs } from '@/lib/base/duration';
import { type ClusterFacts, conditions, type ConditionResult, type Applicability } from './conditions';
import { compareReleases, hasChange, releaseLineOf } from './release';
import { type CveId, cves, lines, type Range, tableDate, type TrapId, traps } from './table';

/** Compares the members' versions with table.ts. It uses only what the API returned to this user, so it leaks nothing. */

export type AssessedMember = Pick<MemberView, 'name' | 'version' | 'product' | 'productName' | 'role'>;

export interface VersionStatus {
  readonly version: string;
  /** `newer`: the table does not know this release. `other`: it is not Apache's code. */
  readonly kind: 'supported' | 'ended' | 'newer' | 'other';
  readonly productName: string | null;
  readonly endedOn: string | null;
  readonly members: readonly string[];
}

export interface CveStatus {
  readonly id: CveId;
  /** The worst among `findings`. */
  readonly verdict: Applicability;
  readonly findings: readonly (ConditionResult & { readonly members: readonly string[] })[];
}

export interface Assessment {
  readonly versions: readonly VersionStatus[];
  /** The members whose version is not known, such as those that are down. */
  readonly unchecked: readonly string[];
  /** Only CVEs whose range includes a member, worst first. */
  readonly cves: readonly CveStatus[];
  /** The release to which all members should upgrade, or null if they already run it. */
  readonly recommended: string | null;
  readonly traps: readonly TrapId[];
}

const oldAfterMs = 180 * dayMs;
export const isTableOld = (now: number): boolean => now - Date.parse(tableDate) > oldAfterMs;

const current = lines.at(-1)!;
const verdicts: readonly Applicability[] = ['applies', 'unknown', 'ruledOut'];
const nothingRead: SecuritySettings = { file: null, properties: null };
const lineFor = (version: string) =>
  lines.find(({ latest }) => releaseLineOf(latest) === releaseLineOf(version));

/** Apache's own builds add at most a stage and a revision. */
const isVendorBuild = (version: string): boolean =>
  !/^\d+\.\d+\.\d+(-(alpha|beta))?(-[0-9a-f]{6,40})?$/.test(version);

function kindOf({ version, product, productName }: AssessedMember): VersionStatus['kind'] | null {
  if (version === null) return null;
  if (product === 'zoodeck' || productName === 'ClickHouse Keeper') return 'other';
  if (!/^\d+\.\d+\.\d+/.test(version)) return null;
  const line = lineFor(version);
  if (line?.isSupported) return compareReleases(version, line.latest) > 0 ? 'newer' : 'supported';
  return compareReleases(version, current.latest) > 0 ? 'newer' : 'ended';
}

/** Merges equal values, and lists the members that have each. */
function grouped<Value>(pairs: readonly (readonly [string, Value])[]): (Value & { members: string[] })[] {
  const groups = new Map<string, Value & { members: string[] }>();
  for (const [member, value] of pairs) {
    const key = JSON.stringify(value);
    groups.set(key, { ...value, members: [...(groups.get(key)?.members ?? []), member] });
  }
  return [...groups.values()];
}

/** Returns null if the release is outside the range. */
function findingFor(
  range: Range,
  version: string,
  bySettings: () => ConditionResult,
): ConditionResult | null {
  const { from, fixedIn, unassessedFrom = from } = range;
  if (compareReleases(version, unassessedFrom) < 0 || hasChange(version, fixedIn)) return null;
  const finding = bySettings();
  if (finding.verdict !== 'applies') return finding;
  if (compareReleases(version, from) < 0) return { verdict: 'unknown', reason: 'unassessed' };
  return isVendorBuild(version) ? { verdict: 'unknown', reason: 'vendorBuild' } : finding;
}

/** The latest release of the newest line in use, if that is supported. It is never a downgrade. */
function targetFor(versions: readonly string[]): string | null {
  const newest = [...versions].sort(compareReleases).at(-1);
  if (newest === undefined) return null;
  const line = lineFor(newest);
  const { latest } = line?.isSupported ? line : current;
  const target = compareReleases(newest, latest) > 0 ? /^\d+\.\d+\.\d+/.exec(newest)![0] : latest;
  return versions.some((version) => compareReleases(version, target) < 0) ? target : null;
}

export function assessVersions(
  members: readonly AssessedMember[],
  settingsOf: (member: string) => SecuritySettings | undefined,
  cluster: ClusterFacts,
): Assessment {
  const known = members.flatMap((member) => {
    const kind = kindOf(member);
    return kind === null ? [] : [{ ...member, kind, version: member.version! }];
  });
  const apache = known.filter(({ kind }) => kind !== 'other');
  const statuses = (Object.keys(cves) as CveId[]).flatMap((id): CveStatus[] => {
    const findings = grouped(
      apache.flatMap(({ name, version, role }) => {
        const own = {
          ...(settingsOf(name) ?? nothingRead),
          release: version,
          isStandalone: role === 'standalone',
        };
        const finding = findingFor(cves[id], version, () => conditions[id]({ ...cluster, ...own }));
        return finding === null ? [] : [[name, finding] as const];
      }),
    );
    const verdict = verdicts.find((one) => findings.some((finding) => finding.verdict === one));
    return verdict === undefined ? [] : [{ id, verdict, findings }];
  });
  const recommended = targetFor(apache.map(({ version }) => version));
  const appliesToUpgrade = (id: TrapId): boolean =>
    recommended !== null &&
    hasChange(recommended, traps[id]) &&
    apache.some(({ version }) => !hasChange(version, traps[id]));
  return {
    versions: grouped(
      known.map(({ name, version, kind, productName }) => {
        const endedOn = kind === 'ended' ? (lineFor(version)?.endedOn ?? null) : null;
        return [name, { version, kind, productName, endedOn }] as const;
      }),
    ),
    unchecked: members.filter((member) => kindOf(member) === null).map(({ name }) => name),
    cves: statuses.sort((a, b) => verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict)),
    recommended,
    traps: (Object.keys(traps) as TrapId[]).filter(appliesToUpgrade),
  };
}
