import { expect, test } from 'vitest';
import { assessVersions, isTableOld } from '@/components/members/versions/assess';
import type { ClusterFacts } from '@/components/members/versions/conditions';
import { type CveId, cves, lines, tableDate } from '@/components/members/versions/table';
import type { AclEntry } from '@/lib/api/common';
import type { SecuritySettings } from '@/lib/api/members';
import { dayMs } from '@/lib/base/duration';
import {
  fileFromJson,
  propertiesInForce,
  securitySettings,
} from '@/lib/services/ensemble/members/member-facts';
import { Random } from '../../sim/random';
import { member } from '../member-views';

const nothing: ClusterFacts = { rootAcl: null, usesDigest: false, usesKerberos: false };

function assess(versions: readonly (string | null)[], settings?: SecuritySettings, cluster = nothing) {
  const members = versions.map((version, index) => member(`zk${index + 1}`, 'follower', { version }));
  return assessVersions(members, () => settings, cluster);
}

/** The settings as the console reads them from an AdminServer. */
function read(file: string, properties: Record<string, string> = {}): SecuritySettings {
  const prefixed = Object.entries(properties).map(([name, value]) => [`zookeeper.${name}`, value]);
  return securitySettings(
    fileFromJson({ initial_configuration: `tickTime=2000\n${file}` }),
    propertiesInForce({ 'java.version': '17', ...Object.fromEntries(prefixed) }),
  );
}

/** The affected release ranges (first to last) as Apache publishes them. Our table lists the fixed releases instead. */
const published: Record<CveId, string> = {
  'CVE-2026-115448': '3.8.0-3.8.7 3.9.0-3.9.6',
  'CVE-2026-100302': '3.7.0-3.8.7 3.9.0-3.9.6',
  'CVE-2026-100300': '3.0.0-3.8.7 3.9.0-3.9.6',
  'CVE-2026-100235': '3.0.0-3.8.7 3.9.0-3.9.6',
  'CVE-2026-100252': '3.8.0-3.8.7 3.9.0-3.9.6',
  'CVE-2026-84501': '3.8.0-3.8.6 3.9.0-3.9.5',
  'CVE-2026-84439': '3.8.0-3.8.6 3.9.0-3.9.5',
  'CVE-2026-79993': '3.8.0-3.8.6 3.9.0-3.9.5',
  'CVE-2026-59969': '3.8.0-3.8.6 3.9.0-3.9.5',
  'CVE-2026-59739': '3.8.0-3.8.6 3.9.0-3.9.5',
  'CVE-2026-24308': '3.8.0-3.8.5 3.9.0-3.9.4',
  'CVE-2026-24281': '3.8.0-3.8.5 3.9.0-3.9.4',
  'CVE-2025-58457': '3.9.0-3.9.3',
  'CVE-2024-51504': '3.9.0-3.9.2',
  'CVE-2024-23944': '3.6.0-3.8.3 3.9.0-3.9.1',
  'CVE-2023-44981': '3.0.0-3.7.1 3.8.0-3.8.2 3.9.0-3.9.0',
  'CVE-2019-0201': '3.0.0-3.4.13 3.5.0-3.5.4',
  'CVE-2018-8012': '3.0.0-3.4.9 3.5.0-3.5.3',
  'CVE-2017-5637': '3.4.0-3.4.9 3.5.0-3.5.2',
  'CVE-2016-5017': '3.4.0-3.4.8 3.5.0-3.5.2',
};
const ids = Object.keys(published) as CveId[];
const rank = (release: string): number =>
  release.split('.').reduce((sum, part) => sum * 100 + Number(part), 0);
const rangesOf = (id: CveId) => published[id].split(' ').map((range) => range.split('-').map(rank));
const isPublished = (id: CveId, release: string): boolean =>
  rangesOf(id).some(([first, last]) => first! <= rank(release) && rank(release) <= last!);
const releases = Array.from({ length: 9 * 16 }, (_, index) => `3.${3 + (index >> 4)}.${index & 15}`);

test('every release gets the CVEs that Apache lists, and only older release lines get more', () => {
  for (const release of releases) {
    const found = assess([release]).cves;
    for (const id of ids) {
      const verdict = found.find((one) => one.id === id)?.verdict;
      const where = `${id} in ${release}`;
      if (isPublished(id, release)) expect(verdict, where).toBeDefined();
      else if (rank(release) > rangesOf(id)[0]![0]!) expect(verdict, where).toBeUndefined();
      else expect(verdict, where).not.toBe('applies');
    }
  }
});

test('a mixed ensemble has the CVEs of each member, and the recommended release has none', () => {
  for (let seed = 1; seed <= 40; seed += 1) {
    const random = new Random(seed);
    const versions = [1, 2, 3].map(() => releases[random.int(0, releases.length - 1)]!);
    const { cves: found, recommended } = assess(versions);
    versions.forEach((version, index) => {
      const own = found.filter(({ findings }) =>
        findings.some(({ members }) => members.includes(`zk${index + 1}`)),
      );
      const alone = assess([version]).cves;
      expect(own.map(({ id }) => id).sort(), `seed ${seed}`).toEqual(alone.map(({ id }) => id).sort());
      expect(rank(recommended ?? version), `seed ${seed}`).toBeGreaterThanOrEqual(rank(version));
    });
    expect(assess(recommended === null ? versions : [recommended]).cves, `seed ${seed}`).toEqual([]);
  }
});

test('without settings, only the release rules a CVE out, and no setting is shown as observed', () => {
  for (const release of releases) {
    const observed = assess([release]).cves.filter(
      ({ verdict, findings }) => verdict === 'ruledOut' || findings[0]!.reason === 'settings',
    );
    // These releases have no FIPS mode.
    const expected = ['3.8.0', '3.8.1'].includes(release) ? ['CVE-2026-59969'] : [];
    expect(
      observed.map(({ id }) => id),
      release,
    ).toEqual(expected);
  }
});

const provider = 'org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider';

test.each<readonly [CveId, string, string, Record<string, string>, string]>([
  ['CVE-2023-44981', '3.8.2', '', {}, 'ruledOut'],
  ['CVE-2023-44981', '3.8.2', 'quorum.auth.enableSasl=true', {}, 'applies'],
  ['CVE-2023-44981', '3.8.2', 'quorum.auth.enableSasl : TRUE ', {}, 'applies'],
  ['CVE-2023-44981', '3.8.2', '#quorum.auth.enableSasl=true', {}, 'ruledOut'],
  ['CVE-2023-44981', '3.8.2', 'broken=\\u12', {}, 'unknown'],
  ['CVE-2026-84439', '3.9.5', '', {}, 'ruledOut'],
  ['CVE-2026-84439', '3.9.5', '', { 'audit.enable': 'true' }, 'applies'],
  ['CVE-2026-84439', '3.7.2', '', { 'audit.enable': 'true' }, 'unknown'],
  ['CVE-2026-84501', '3.9.5', '', {}, 'ruledOut'],
  ['CVE-2026-84501', '3.9.5', '', { 'authProvider.2': provider }, 'applies'],
  ['CVE-2026-84501', '3.9.5', '', { 'authProvider.2': 'com.example.Provider' }, 'unknown'],
  ['CVE-2026-79993', '3.9.5', '', {}, 'applies'],
  ['CVE-2026-79993', '3.9.5', '', { skipACL: 'yes' }, 'ruledOut'],
  ['CVE-2026-79993', '3.9.5', '', { skipACL: 'true' }, 'applies'],
  ['CVE-2026-59969', '3.9.5', 'sslQuorum=true', {}, 'applies'],
  ['CVE-2026-59969', '3.8.6', 'sslQuorum=true', {}, 'ruledOut'],
  ['CVE-2026-59969', '3.8.6', 'sslQuorum=true', { 'fips-mode': 'true' }, 'applies'],
  ['CVE-2026-24281', '3.8.5', '', {}, 'ruledOut'],
  ['CVE-2026-24281', '3.8.5', 'sslQuorum=true', {}, 'applies'],
  ['CVE-2026-24281', '3.8.5', 'secureClientPort=2281', {}, 'unknown'],
  ['CVE-2026-24281', '3.8.5', '', { 'client.portUnification': 'true' }, 'unknown'],
  ['CVE-2026-24281', '3.9.4', 'sslQuorum=true', {}, 'ruledOut'],
  ['CVE-2026-24281', '3.9.4', 'sslQuorum=true', { 'fips-mode': 'false' }, 'applies'],
  ['CVE-2025-58457', '3.9.3', '', { 'admin.snapshot.enabled': 'false' }, 'unknown'],
  [
    'CVE-2025-58457',
    '3.9.3',
    '',
    { 'admin.snapshot.enabled': 'false', 'admin.restore.enabled': 'false' },
    'ruledOut',
  ],
])('%s in %s with "%s" and %j: %s', (id, release, file, properties, verdict) => {
  expect(assess([release], read(file, properties)).cves.find((one) => one.id === id)?.verdict).toBe(verdict);
});

test('the root ACL decides the AdminServer CVEs if the AdminServer is known to be enabled', () => {
  const verdicts = (scheme: string, settings?: SecuritySettings) => {
    const permissions: AclEntry['permissions'] = ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'];
    const found = assess(['3.9.2'], settings, {
      ...nothing,
      rootAcl: [{ scheme, id: 'x', permissions }],
    }).cves;
    return ['CVE-2025-58457', 'CVE-2024-51504'].map((id) => found.find((one) => one.id === id)?.verdict);
  };
  expect(verdicts('world', read(''))).toEqual(['applies', 'ruledOut']);
  expect(verdicts('ip', read(''))).toEqual(['ruledOut', 'applies']);
  expect(verdicts('ip')).toEqual(['ruledOut', 'unknown']);
});

test.each([
  ['3.4.5-cdh5.16.2--1', false],
  ['3.5.5.7.1.7.0-551', false],
  ['3.6.3-tuxcare.1', false],
  ['3.4.6-1569965', true],
  ['3.5.4-beta', true],
])('a CVE is known to apply to %s: %s', (version, isApaches) => {
  const { verdict } = assess([version]).cves.find(({ id }) => id === 'CVE-2026-100300')!;
  expect(verdict).toBe(isApaches ? 'applies' : 'unknown');
});

test('support is reported for each version, and other products and members that are down get no CVEs', () => {
  const members = [
    member('a', 'leader', { version: '3.8.0-zoodeck-0.1.0', product: 'zoodeck', productName: 'Zoodeck' }),
    member('b', 'follower', { version: 'v24.3.1.1-lts', product: null, productName: 'ClickHouse Keeper' }),
    member('c', 'down', { version: null }),
  ];
  expect(assessVersions(members, () => undefined, nothing)).toMatchObject({
    versions: [{ kind: 'other' }, { kind: 'other' }],
    unchecked: ['c'],
    cves: [],
    recommended: null,
    traps: [],
  });
  expect(assess(['3.3.6', '3.7.2', '3.8.0', '3.8.0', '3.9.99', '4.0.0']).versions).toMatchObject([
    { kind: 'ended', endedOn: null },
    { kind: 'ended', endedOn: '2024-02-02' },
    { kind: 'supported', members: ['zk3', 'zk4'] },
    { kind: 'newer' },
    { kind: 'newer' },
  ]);
});

test('lists only the upgrade pitfalls between the oldest member and the recommended release', () => {
  expect(assess(['3.9.7'])).toMatchObject({ recommended: null, traps: [] });
  expect(assess(['3.8.5'])).toMatchObject({ recommended: '3.8.8', traps: ['reverseDns', 'multiReadLimits'] });
  expect(assess(['3.8.8', '3.9.7'])).toMatchObject({
    recommended: '3.9.7',
    traps: ['fipsDefault', 'adminSnapshots'],
  });
  expect(assess(['3.4.14']).traps).toContain('noSnapshot');
  expect(assess(['3.4.14']).traps).not.toContain('through346');
  expect(assess(['3.5.10']).traps).not.toContain('noSnapshot');
});

test('the CVE table is outdated after half a year, and each fix is in a known release line', () => {
  expect([179, 181].map((days) => isTableOld(Date.parse(tableDate) + days * dayMs))).toEqual([false, true]);
  for (const fixed of Object.values(cves).flatMap(({ fixedIn }) => fixedIn))
    expect(
      lines.some(({ latest }) => rank(latest) >= rank(fixed) && rank(latest) - rank(fixed) < 50),
      fixed,
    ).toBe(true);
});
