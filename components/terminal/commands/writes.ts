import { presets } from '@/lib/api/acl-rules';
import { warns } from '@/lib/api/advice-rules';
import type { StatView } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import type { PlannedChange } from '@/lib/api/jobs';
import type { NodeResponse } from '@/lib/api/znodes';
import { encodingName, type Encoding } from '@/lib/base/encodings';
import { confirms } from '@/lib/base/typed-name';
import { encodingFinder } from '@/lib/data/values/encodings';
import { codecOf } from '@/lib/data/values/text-codec';
import { aclView } from '@/lib/protocol/acl';
import { pagePaths } from '@/lib/queries/paths';
import { creationOf, pathOf, versionOf } from '@/lib/shell/operands';
import { parseAcl } from '@/lib/shell/text';
import { valueToSet } from '@/lib/shell/values';
import type { Arguments } from '@/lib/shell/words';
import { fromBase64, toBase64 } from '@/lib/data/values/bytes';
import { confirm, consent, review, runPlan } from './consent';
import { TerminalRefusal, type TerminalContext, type CommandHandler } from './context';
import { keeperFailure, linkTo, printStat } from './output';
import { nodeAt } from './reads';

type Saved = { readonly path: string; readonly stat: StatView };

export function printChanged({ cluster, print }: TerminalContext, path?: string): void {
  print({ note: 'changed', href: pagePaths.changes(cluster.id, path) });
}

function printSaved(context: TerminalContext, args: Arguments, { path, stat }: Saved): void {
  if (args.flags.has('s')) printStat(context, stat);
  printChanged(context, path);
}

/** Tries the write, and falls back to a plan if the change needs approval. */
async function writeOrPlan(
  context: TerminalContext,
  change: PlannedChange | null,
  write: () => Promise<void>,
): Promise<void> {
  try {
    await write();
  } catch (error) {
    if (change === null || !isApiError(error, 'APPROVAL_REQUIRED')) throw error;
    await runPlan(context, { kind: 'change', change });
  }
}

async function encodingAt({ send }: TerminalContext, path: string): Promise<Encoding> {
  return encodingFinder((await send('GET clusters/[cluster]/encodings')).paths)(path);
}

/** Encodes a typed value. It names an encoding other than UTF-8, because a review is not always printed. */
async function encoded({ print }: TerminalContext, text: string, encoding: Encoding): Promise<Uint8Array> {
  const { encode, lacked } = await codecOf(encoding);
  const values = { encoding: encodingName(encoding) };
  const bytes = encode(text);
  if (bytes === null)
    throw new TerminalRefusal({ note: 'lacked', values: { ...values, character: lacked(text) ?? '' } });
  if (encoding !== 'utf-8') print({ note: 'writtenIn', values });
  return bytes;
}

const create: CommandHandler = async (context, args) => {
  const { path, mode, ttlMs, ...typed } = creationOf(args);
  const named = mode.includes('Sequential') ? `${path}…` : path;
  const encoding = await encodingAt(context, named);
  const after = typed.data === null ? null : await encoded(context, typed.data, encoding);
  const data = after && toBase64(after);
  let acl = typed.acl === null ? [...presets.open] : aclView(typed.acl);
  const advice = await review(
    context,
    { op: 'create', path: named, acl },
    { path, before: undefined, after, encoding },
  );
  if (advice.parentAcl !== undefined) {
    const answer = await context.ask({ note: 'askParentAcl', values: { word: 'parent', other: 'open' } });
    if (confirms(answer, 'parent')) acl = advice.parentAcl;
    else if (!confirms(answer, 'open')) throw new TerminalRefusal({ note: 'declined' });
  }
  const reason = await consent(context, warns(advice) && advice.parentAcl === undefined);
  await writeOrPlan(context, mode === 'persistent' ? { op: 'create', path, data, acl } : null, async () => {
    const body = { path, data, acl, mode, ttlMs };
    const created = await context.send('POST clusters/[cluster]/node', { body, reason });
    context.print({ text: ['Created ', linkTo(context.cluster.id, created.path)] });
    if (mode.startsWith('ephemeral')) context.print({ note: 'ephemeral' });
  });
};

/** Returns what a write expects. With a typed version, it also works on a znode that cannot be read. */
async function expectedOf(
  context: TerminalContext,
  path: string,
  field: 'version' | 'aversion',
  typed: number,
): Promise<{ readonly version: number; readonly czxid?: string; readonly node?: NodeResponse }> {
  try {
    const node = await nodeAt(context, path, '1');
    return { version: typed === -1 ? node.stat[field] : typed, czxid: node.stat.czxid, node };
  } catch (error) {
    if (typed === -1 || !isApiError(error, 'NO_AUTH')) throw error;
    return { version: typed };
  }
}

const set: CommandHandler = async (context, args) => {
  const path = pathOf(args);
  const wanted = versionOf(args, 2);
  const { node, ...expected } = await expectedOf(context, path, 'version', wanted);
  const encoding = node?.encoding ?? (await encodingAt(context, path));
  const before = typeof node?.data === 'string' ? fromBase64(node.data) : undefined;
  const text = args.flags.has('b') ? null : (args.operands[1] ?? '');
  if (before !== undefined && /\P{ASCII}/u.test(text ?? '')) {
    const { isPlainlyUndecoded } = await import('@/lib/data/values/undecoded');
    const href = pagePaths.tree(context.cluster.id, path);
    if (isPlainlyUndecoded(before, encoding))
      throw new TerminalRefusal({
        note: 'overUndecoded',
        values: { encoding: encodingName(encoding) },
        href,
      });
  }
  const after = text === null ? valueToSet(args) : await encoded(context, text, encoding);
  const body = { path, data: toBase64(after), ...expected };
  const reason = await consent(
    context,
    warns(await review(context, { op: 'set', path }, { path, before, after, encoding })),
  );
  await writeOrPlan(context, { op: 'set', ...body }, async () =>
    printSaved(context, args, await context.send('PUT clusters/[cluster]/data', { body, reason })),
  );
};

const setAcl: CommandHandler = async (context, args) => {
  const path = pathOf(args);
  const acl = aclView(parseAcl(args.operands[1]!));
  if (args.flags.has('R')) {
    if (args.version !== -1) throw new TerminalRefusal({ note: 'together', values: { options: '-R -v' } });
    return runPlan(context, { kind: 'aclTree', paths: [path], acl });
  }
  const { version: aversion, czxid, node } = await expectedOf(context, path, 'aversion', args.version);
  const advice = await review(
    context,
    { op: 'acl', path, acl },
    node?.acl ? { acl: { before: node.acl, after: acl } } : {},
  );
  const reason = await consent(context, warns(advice));
  const save = (allowLockout: boolean) =>
    context.send('PUT clusters/[cluster]/acl', {
      body: { path, acl, aversion, czxid, allowLockout },
      reason,
    });
  await writeOrPlan(context, { op: 'acl', path, acl, aversion, czxid }, async () => {
    const saved = await save(false).catch(async (error: unknown) => {
      if (!isApiError(error, 'LOCKOUT')) throw error;
      await confirm(context, 'askLockout');
      return save(true);
    });
    printSaved(context, args, saved);
  });
};

const remove: CommandHandler = async (context, args) => {
  const path = pathOf(args);
  const version = versionOf(args, 1);
  const checkDeletable = async (planned: number): Promise<StatView> => {
    const { stat } = await nodeAt(context, path);
    if (version !== -1 && stat.version !== version) throw keeperFailure('BADVERSION', path);
    if (stat.numChildren > 0 || planned > 1) throw keeperFailure('NOTEMPTY', path);
    return stat;
  };
  const { czxid } = await checkDeletable(0);
  // The plan covers whatever exists when it is created, which may be more or newer, so check again.
  await runPlan(context, { kind: 'deleteTree', paths: [path], czxid }, ({ read }) => checkDeletable(read));
};

const deleteall: CommandHandler = (context, args) =>
  runPlan(context, { kind: 'deleteTree', paths: [pathOf(args)] });

export const writes = { create, set, setAcl, delete: remove, deleteall };
