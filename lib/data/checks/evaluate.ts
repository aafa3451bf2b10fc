import pMap from 'p-map';
import { pathPattern } from '@/lib/access/path-pattern';
import type { Check } from '@/lib/api/checks';
import { formatDuration } from '@/lib/base/format';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import type { Stat } from '@/lib/protocol/data';
import { isSystem, joinPath } from '@/lib/protocol/path';
import { counterpart, parseAge, parseCount, parseSameAs } from '@/lib/api/check-grammar';
import { firstDifference, missingAt } from './same';
import { type CheckedTree, type CheckFinding, type CheckVerdict, findingsMax, UnreadableError } from './tree';

export interface CheckContext {
  readonly tree: CheckedTree;
  readonly treeOf: (cluster: string) => CheckedTree;
  readonly now: number;
}

const matchesMax = 5_000;
const mapOptions = { concurrency: 20 };

const missing = (path: string): LocalizedText => localize('checks.missing', { path });

async function findingAt(
  path: string,
  evaluateCheck: () => Promise<LocalizedText | null>,
): Promise<CheckFinding[]> {
  try {
    const is = await evaluateCheck();
    return is === null ? [] : [{ path, is, isUnread: false }];
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    return [{ path, is: error.words, isUnread: true }];
  }
}

/** Expands the wildcards of the path. Returns the paths, which need not exist, and the findings about their parents. */
async function expand(
  { path, expect }: Check,
  tree: CheckedTree,
): Promise<{ paths: string[]; findings: CheckFinding[] }> {
  const { names } = pathPattern(path);
  const findings: CheckFinding[] = [];
  let paths = ['/'];
  for (const [depth, name] of names.entries()) {
    const parents = paths;
    paths = name === null ? [] : parents.map((parent) => joinPath(parent, name));
    if (name !== null) continue;
    const list = async (parent: string): Promise<LocalizedText | null> => {
      const stat = await tree.stat(parent);
      if (stat === null) return expect.exists === false ? null : missing(parent);
      const checkLimit = (count: number): void => {
        if (paths.length + count <= matchesMax) return;
        throw new UnreadableError(parent, localize('checks.why.matchLimit', { max: matchesMax }));
      };
      checkLimit(1);
      const children = (await tree.children(parent, stat)).map((child) => joinPath(parent, child));
      checkLimit(children.length);
      paths.push(...children.filter((child) => parent !== '/' || !isSystem(child)));
      const isEmpty = children.length === 0 && expect.exists === true && depth === names.length - 1;
      return isEmpty ? localize('checks.noChildren', { path: parent }) : null;
    };
    findings.push(
      ...(await pMap(parents, (parent) => findingAt(parent, () => list(parent)), mapOptions)).flat(),
    );
    paths.sort();
  }
  return { paths, findings };
}

function statMismatch(
  { children, ageBelow }: Check['expect'],
  path: string,
  stat: Stat,
  now: number,
): LocalizedText | null {
  const count = stat.numChildren;
  if (children !== undefined && !parseCount(String(children))!(count))
    return localize('checks.childCount', { path, count, expected: children });
  const age = now - Number(stat.mtime);
  if (ageBelow === undefined || age < parseAge(ageBelow)!) return null;
  const duration = { en: formatDuration(age, 'en'), zh: formatDuration(age, 'zh-CN') };
  return localize('checks.tooOld', { path, age: duration, limit: ageBelow });
}

async function mismatchAt(
  check: Check,
  path: string,
  { tree, treeOf, now }: CheckContext,
): Promise<LocalizedText | null> {
  const { expect } = check;
  const stat = await tree.stat(path);
  if (expect.exists === false) return stat && localize('checks.exists', { path });
  // A child that was deleted after its parent was listed no longer matches.
  const gone = check.path.endsWith('*') ? null : missing(path);
  if (stat === null) return gone;
  const fault = statMismatch(expect, path, stat, now);
  if (fault !== null) return fault;
  if (expect.value !== undefined) {
    const value = await tree.value(path, stat);
    if (value === null) return gone;
    if (value.exceedsLimit === true) throw new UnreadableError(path, localize('checks.why.parserLimit'));
    if (value.text === null) throw new UnreadableError(path, localize('checks.why.notText'));
    const wrong = await tree.valueMismatch(path, value.text, expect.value);
    if (wrong !== null) return wrong;
  }
  if (expect.sameAs === undefined) return null;
  const { cluster, path: root } = parseSameAs(expect.sameAs, check.path)!;
  const other = { tree: treeOf(cluster), path: counterpart(path, check.path, root) };
  const found = await other.tree.stat(other.path);
  if (found === null) return missingAt(cluster, other.path);
  return firstDifference({ tree, path, stat }, { ...other, stat: found }, cluster);
}

/** Judges the znodes that have passed all other conditions, together with their descendants. */
async function verdictBelow(
  { expect: { everyoneCan } }: Check,
  roots: readonly string[],
  tree: CheckedTree,
): Promise<CheckVerdict> {
  const passed: CheckVerdict = {
    total: roots.length,
    wrong: 0,
    unread: 0,
    findings: [],
    firstUnread: null,
    failures: new Map(),
    unjudged: new Set(),
  };
  if (everyoneCan === undefined || roots.length === 0) return passed;
  try {
    return await tree.openZnodes(roots, everyoneCan);
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    const firstUnread = { path: roots[0]!, is: error.words, isUnread: true };
    return {
      ...passed,
      unread: roots.length,
      findings: [firstUnread],
      firstUnread,
      unjudged: new Set(roots),
    };
  }
}

export async function evaluateCheck(check: Check, context: CheckContext): Promise<CheckVerdict> {
  const { paths, findings: parentFindings } = await expand(check, context.tree);
  const results = await pMap(
    paths,
    (path) => findingAt(path, () => mismatchAt(check, path, context)),
    mapOptions,
  );
  const own = [...parentFindings, ...results.flat()];
  // A znode has one finding, so the subtree of one that has failed already is not read.
  const roots = paths.filter((_, at) => results[at]!.length === 0);
  const below = await verdictBelow(check, roots, context.tree);
  const findings = [...own, ...below.findings].sort(
    (left, right) => Number(left.isUnread) - Number(right.isUnread),
  );
  const unread = own.filter(({ isUnread }) => isUnread);
  const failing = own.filter(({ isUnread }) => !isUnread);
  const skipped = check.expect.everyoneCan === undefined ? unread : [...unread, ...results.flat()];
  return {
    total: own.length + below.total,
    wrong: failing.length + below.wrong,
    unread: unread.length + below.unread,
    findings: findings.slice(0, findingsMax),
    firstUnread: unread[0] ?? below.firstUnread,
    failures: new Map([...failing.map(({ path, is }) => [path, is] as const), ...below.failures]),
    unjudged: new Set([...skipped.map(({ path }) => path), ...below.unjudged]),
  };
}
