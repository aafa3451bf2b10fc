import type { Certainty } from '@/lib/api/certainty';
import type { ChangeRow } from '@/lib/api/changes';
import { joinPath } from '@/lib/protocol/path';
import type { Random } from '../../../../../sim/random';
import type { ApiCaller } from './asker';
import { root } from './clients';
import type { Findings } from './findings';
import { aclText, childrenIn, content, type Tree, type Truth } from './truth';

/** Every read, comparison and list must be correct, rejected, or marked as uncertain. */

export interface Checking {
  readonly truth: Truth;
  readonly ask: ApiCaller;
  readonly random: Random;
  readonly findings: Findings;
}

const textOf = (base64: string | null): string | null => base64 && Buffer.from(base64, 'base64').toString();
const isAclAlone = ({ reasons }: Certainty): boolean => reasons.every((reason) => reason === 'acl');

/**
 * Returns the body of a reply that claims to be exact except for the ACL; null for "no such znode"; undefined if it is
 * uncertain.
 */
function claimed<Body extends { certainty?: Certainty }>(
  { status, body }: { status: number; body: Body },
  findings: Findings,
) {
  if (status === 404) return null;
  if (status !== 200 && status !== 410) throw new Error(JSON.stringify(body));
  if (status === 200 && isAclAlone(body.certainty!)) return body;
  findings.unsure += 1;
  return undefined;
}

async function checkZnode(
  { ask, findings }: Checking,
  path: string,
  atMs: number,
  tree: Tree,
): Promise<void> {
  const was = tree.get(path);
  const names = childrenIn(tree, path);
  const node = claimed(await ask.node(path, atMs), findings);
  if (node !== undefined) {
    const reported = node && [textOf(node.data!), node.stat!.version, node.stat!.numChildren];
    findings.hold(`read of ${path}`, reported, was ? [was.value, was.version, names.length] : null);
  }
  if (node?.certainty!.level === 'exact')
    findings.hold(
      `read of the ACL of ${path}`,
      [aclText(node.acl!), node.stat!.aversion],
      [was?.acl, was?.aversion],
    );
  const list = claimed(await ask.children(path, atMs), findings);
  if (list !== undefined)
    findings.hold(`read of the children of ${path}`, list && list.names, was ? names : null);
}

export async function checkMoments(checking: Checking): Promise<void> {
  const { truth, ask, random, findings } = checking;
  const paths = [...new Set([root, ...truth.log.map(({ path }) => path)])].sort();
  for (const { atMs, tree } of truth.moments) {
    for (const path of [`${root}/hot0`, ...random.shuffled(paths).slice(0, 4)])
      await checkZnode(checking, path, atMs, tree);
    const { body } = await ask.stats(root, ['a', 'b', 'c', 'hot1'], atMs);
    for (const { name, stat, certainty } of body.children ?? []) {
      const was = tree.get(joinPath(root, name));
      if (certainty!.level === 'exact') findings.hold(`read of the row ${name}`, stat?.version, was?.version);
    }
  }
}

export async function checkComparisons({ truth, ask, random, findings }: Checking): Promise<void> {
  for (let round = 0; round < 4; round += 1) {
    const [left, other] = random.shuffled(truth.moments);
    const right = round % 2 === 0 ? other! : { atMs: undefined, tree: truth.tree };
    const found = await ask.compare(root, left!.atMs, right.atMs);
    if (found === null) findings.unsure += 1;
    if (found === null) continue;
    const reasons = [found.view.left, found.view.right].flatMap(({ certainty }) => certainty?.reasons ?? []);
    const reported = new Map(found.rows.map(({ path, is }) => [path === '/' ? root : root + path, is]));
    for (const path of new Set([...left!.tree.keys(), ...right.tree.keys(), ...reported.keys()])) {
      const one = left!.tree.get(path);
      const two = right.tree.get(path);
      const isSame = content(one) === content(two) && (one?.owner === null) === (two?.owner === null);
      const isAclOpen = reasons.includes('acl') && one !== undefined && one.value === two?.value;
      const isOutside = reasons.includes('notWatched') && !reported.has(path);
      if (isAclOpen || isOutside || (reasons.length > 0 && reported.get(path) === 'unread'))
        findings.unsure += 1;
      else
        findings.hold(
          `comparison of ${path}`,
          reported.get(path) ?? 'equal',
          isSame ? 'equal' : two === undefined ? 'left' : one === undefined ? 'right' : 'different',
        );
    }
  }
}

/** Writes that thinning dropped still count as writes. */
const kindsOf = (rows: readonly ChangeRow[]): string[] =>
  rows.flatMap(({ kind, recorded }) => [...Array<string>(recorded?.thinned ?? 0).fill('set'), kind]);

/** `isWhole`: a leader was followed without a gap, and nothing was dropped. */
export async function checkLists({ truth, ask, findings }: Checking, isWhole: boolean): Promise<void> {
  const { rows } = await ask.list({ path: root });
  const zxids = rows.flatMap(({ zxid, recorded }) => (zxid && recorded?.since === null ? BigInt(zxid) : []));
  if (isWhole)
    findings.hold(
      'list in the order of zxids',
      zxids.findIndex((zxid, at) => zxid < (zxids[at - 1] ?? 0n)),
      -1,
    );
  for (const path of new Set(truth.log.map((change) => change.path))) {
    const own = rows.filter((row) => row.path === path);
    const kinds = truth.log.filter((change) => change.path === path).map(({ kind }) => kind);
    if (isWhole) findings.hold(`list of ${path}`, kindsOf(own), kinds);
    else if (own.length > 0)
      findings.hold(
        `list ends with a deletion of ${path}`,
        own.at(-1)!.kind === 'delete',
        !truth.tree.has(path),
      );
  }
  for (const session of new Set(truth.log.map(({ who }) => who))) {
    const { rows: own, certainty } = await ask.list({ path: root, session });
    const made = truth.log.filter(({ who }) => who === session);
    const lines = (some: readonly { path: string; kind: string }[]) =>
      some.map(({ kind, path }) => `${kind} ${path}`).sort();
    if (certainty.level === 'exact') findings.hold('list of a session', lines(own), lines(made));
    // Thinning never drops a session's first and last write of each znode.
    else if (isWhole)
      findings.hold('list of the znodes of a session', [...new Set(lines(own))], [...new Set(lines(made))]);
  }
}
