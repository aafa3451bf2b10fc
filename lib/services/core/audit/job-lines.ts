import 'server-only';
import type { AuditCandidate, AuditLine } from '@/lib/access/accounts/audit';
import { listedZnodesMax, type AuditQuery } from '@/lib/api/audit';
import { findJobKind } from '@/lib/api/job-kinds';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isWithin } from '@/lib/protocol/path';
import { accounts } from '../access/accounts';
import type { AuditVisibility } from './visibility';

/** Matches the line of a job by its own fields and by the znodes that it wrote, as far as the caller may see them. */

interface ZnodeFilter {
  readonly path: string;
  /** In lower case. */
  readonly text: string;
  readonly listedMax: number;
}

interface Matches {
  count: number;
  readonly listed: string[];
  /** The common ancestor of all matches. */
  root: string | null;
}

async function matchingZnodes(
  { seq, line: { cluster } }: AuditCandidate,
  { path, text, listedMax }: ZnodeFilter,
  visibility: AuditVisibility,
): Promise<Matches> {
  const { znodes } = accounts().audit;
  const matches: Matches = { count: 0, listed: [], root: null };
  const widen = (to: string): void => {
    if (matches.root === null || !isWithin(to, matches.root))
      matches.root = commonAncestorOf([matches.root ?? to, to]);
  };
  const slice = new TimeSlice();
  for (const block of znodes.blocksOf(seq)) {
    const visible = visibility.znodesBelow(cluster!, block.root);
    const isInside = isWithin(block.root, path);
    if (visible === 'none' || (!isInside && !isWithin(path, block.root))) continue;
    if (isInside && visible === 'all' && text === '' && matches.listed.length >= listedMax) {
      matches.count += block.count;
      widen(block.root);
      continue;
    }
    for (const one of znodes.pathsOf(block)) {
      if (!isWithin(one, path) || (text !== '' && !one.toLowerCase().includes(text))) continue;
      if (visible !== 'all' && !visible(one)) continue;
      matches.count += 1;
      widen(one);
      if (matches.listed.length < listedMax) matches.listed.push(one);
    }
    await slice.yieldIfDue();
  }
  return matches;
}

/** Leaves out the job's root and counts, which say something about znodes that the caller may not see. */
function withoutScope(line: AuditLine): AuditLine {
  const { token, requester, approver } = line.details ?? {};
  const people = Object.entries({ token, requester, approver }).filter(([, name]) => name !== undefined);
  return { ...line, path: null, details: Object.fromEntries(people) };
}

const hasText = (
  { who, from, act, cluster, path, reason, result, details }: AuditLine,
  text: string,
): boolean =>
  [who, from, act, cluster, path, reason, result, JSON.stringify(details)].some((field) =>
    field?.toLowerCase().includes(text),
  );

/** Returns null if the line does not match, or is hidden. */
export async function shownJobLine(
  candidate: AuditCandidate,
  query: AuditQuery,
  visibility: AuditVisibility,
): Promise<AuditLine | null> {
  const { path = '/' } = query;
  const text = query.text?.toLowerCase() ?? '';
  const isWhole = visibility.sees(candidate.line);
  const line = isWhole ? candidate.line : withoutScope(candidate.line);
  const isInLine = hasText(line, text);
  const listedMax = query.limit === 'all' && query.format !== 'json' ? Infinity : listedZnodesMax;
  const filter = { path, text: isInLine ? '' : text, listedMax };
  const { count, listed, root } = await matchingZnodes(candidate, filter, visibility);
  const lacksZnodes =
    !candidate.hasAllZnodes &&
    findJobKind(line.act) !== null &&
    line.result !== 'started' &&
    line.details?.['items'] !== 0;
  const details = {
    ...line.details,
    ...(lacksZnodes && { znodesNotRecorded: true }),
    ...(count > 0 && { znodeCount: count, znodes: listed }),
  };
  if (count > 0) return { ...line, path: line.path ?? root, details };
  if (!isWhole || !isInLine) return null;
  const own = line.path ?? '/';
  // Without its list, a job may have written any znode below its root.
  return isWithin(own, path) || (lacksZnodes && isWithin(path, own)) ? { ...line, details } : null;
}
