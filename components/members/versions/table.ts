/**
 * Apache ZooKeeper's releases, CVEs and upgrade traps. To update this file:
 *
 * 1. Compare it with Apache's security and releases pages, and with the notes of each new release.
 * 2. Add releases, CVEs and traps. Set `tableDate`, and name the sources below.
 * 3. Add each CVE's condition, texts and test, as the type checker asks. Check defaults in Apache's source, because they
 *    differ between release lines.
 * 4. If a condition needs another setting, add it to `securitySettings` in lib/services/ensemble/members/member-facts.ts.
 *
 * Checked on 2026-12-27, against stored copies of Apache's pages:
 * - zookeeper.apache.org/security.html, as in apache/zookeeper at 53a78e36f (2026-07-17): CVE-2016-5017 to CVE-2026-24308.
 * - Apache's advisories for ZooKeeper at security.apache.org, last updated on 2026-11-04: the ten later CVEs, and the
 *   releases 3.8.8 and 3.9.7.
 * - The releases and news pages and the administrator's guide, at the same commit: support and traps.
 * Not available: the release notes after 3.8.6 and 3.9.5, and a later releases page. It has no end date for 3.4.
 */

/** The date of the newest source. Anything published later is missing. */
export const tableDate = '2026-11-04';

/** The last one is Apache's current line. `endedOn` is null if the date is not known. */
export const lines: readonly Line[] = [
  { latest: '3.4.14', isSupported: false, endedOn: null },
  { latest: '3.5.10', isSupported: false, endedOn: '2022-06-01' },
  { latest: '3.6.4', isSupported: false, endedOn: '2022-12-30' },
  { latest: '3.7.2', isSupported: false, endedOn: '2024-02-02' },
  { latest: '3.8.8', isSupported: true, endedOn: null },
  { latest: '3.9.7', isSupported: true, endedOn: null },
];

interface Line {
  readonly latest: string;
  readonly isSupported: boolean;
  readonly endedOn: string | null;
}

export interface Range {
  /** The first release that Apache lists as affected. */
  readonly from: string;
  /** The first fixed release of each line, oldest first. Later lines have the fix, and earlier ones never got it. */
  readonly fixedIn: readonly string[];
  /** Apache assesses only supported lines. The feature exists from this release on, so these may be affected too. */
  readonly unassessedFrom?: string;
}

const all = '0.0.0';
const november2026 = ['3.8.8', '3.9.7'];
const september2026 = ['3.8.7', '3.9.6'];
const march2026 = ['3.8.6', '3.9.5'];

/** Newest first. */
export const cves = {
  // The advisory's header includes 3.8.8 and 3.9.7, but its text names them as the fix.
  'CVE-2026-115448': { from: '3.8.0', fixedIn: november2026, unassessedFrom: all },
  // The headers of the next three start at 3.8.0, and their texts include the older lines.
  'CVE-2026-100302': { from: '3.7.0', fixedIn: november2026, unassessedFrom: '3.6.0' },
  'CVE-2026-100300': { from: all, fixedIn: november2026 },
  'CVE-2026-100235': { from: all, fixedIn: november2026 },
  'CVE-2026-100252': { from: '3.8.0', fixedIn: november2026, unassessedFrom: all },
  'CVE-2026-84501': { from: '3.8.0', fixedIn: september2026, unassessedFrom: '3.6.0' },
  'CVE-2026-84439': { from: '3.8.0', fixedIn: september2026, unassessedFrom: '3.6.0' },
  'CVE-2026-79993': { from: '3.8.0', fixedIn: september2026, unassessedFrom: '3.5.0' },
  'CVE-2026-59969': { from: '3.8.0', fixedIn: september2026 },
  'CVE-2026-59739': { from: '3.8.0', fixedIn: september2026, unassessedFrom: all },
  'CVE-2026-24308': { from: '3.8.0', fixedIn: march2026, unassessedFrom: '3.5.0' },
  'CVE-2026-24281': { from: '3.8.0', fixedIn: march2026, unassessedFrom: '3.5.5' },
  'CVE-2025-58457': { from: '3.9.0', fixedIn: ['3.9.4'] },
  'CVE-2024-51504': { from: '3.9.0', fixedIn: ['3.9.3'] },
  'CVE-2024-23944': { from: '3.6.0', fixedIn: ['3.8.4', '3.9.2'] },
  'CVE-2023-44981': { from: all, fixedIn: ['3.7.2', '3.8.3', '3.9.1'] },
  'CVE-2019-0201': { from: all, fixedIn: ['3.4.14', '3.5.5'] },
  'CVE-2018-8012': { from: all, fixedIn: ['3.4.10', '3.5.4'] },
  'CVE-2017-5637': { from: '3.4.0', fixedIn: ['3.4.10', '3.5.3'], unassessedFrom: all },
  'CVE-2016-5017': { from: '3.4.0', fixedIn: ['3.4.9', '3.5.3'], unassessedFrom: all },
} as const satisfies Record<string, Range>;
export type CveId = keyof typeof cves;

/** The upgrade pitfalls, in the order in which an upgrade meets them, each with its first release in each release line. */
export const traps = {
  lineByLine: ['3.7.0'],
  through346: ['3.4.6'],
  noSnapshot: ['3.5.3'],
  adminPort: ['3.5.0'],
  wordList: ['3.5.3'],
  electionAlg: ['3.6.0'],
  multiAddress: ['3.6.0'],
  logback: ['3.8.0'],
  existsAcl: ['3.8.4', '3.9.2'],
  fipsDefault: ['3.9.0'],
  adminSnapshots: ['3.9.0'],
  reverseDns: march2026,
  multiReadLimits: november2026,
} as const satisfies Record<string, readonly string[]>;
export type TrapId = keyof typeof traps;
