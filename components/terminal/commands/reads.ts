import type { NodeResponse } from '@/lib/api/znodes';
import { decodeAs } from '@/lib/base/decode-text';
import { encodingName } from '@/lib/base/encodings';
import { aclOf } from '@/lib/protocol/acl';
import { joinPath } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';
import { pathOf, watchKindOf, watchModeOf } from '@/lib/shell/operands';
import { aclText } from '@/lib/shell/text';
import { encodedValue } from '@/lib/shell/values';
import type { Arguments } from '@/lib/shell/words';
import { fromBase64 } from '@/lib/data/values/bytes';
import { pollUntilDone, TerminalRefusal, type TerminalContext, type CommandHandler } from './context';
import {
  joinSpans,
  keeperFailure,
  linkTo,
  namesShownMax,
  printLong,
  printStat,
  throwIfFailed,
} from './output';

export async function nodeAt(
  { send }: TerminalContext,
  path: string,
  sync: '0' | '1' = '0',
): Promise<NodeResponse> {
  const node = await send('GET clusters/[cluster]/node', { query: { path, sync } });
  if ('isWay' in node) throw new TerminalRefusal({ note: 'onlyBelow' });
  return node;
}

/** Sets the watch before the read, so that no change is missed in between. */
async function withWatch<Read>(
  { watches, signal }: TerminalContext,
  args: Arguments,
  kind: 'data' | 'children',
  read: () => Promise<Read>,
): Promise<Read> {
  if (!args.flags.has('w') && args.operands.length < 2) return read();
  const unwatch = await watches.add(pathOf(args), kind, signal);
  return read().catch((error: unknown) => {
    unwatch();
    throw error;
  });
}

/** Lists a subtree with a search that matches every path. The search is rate-limited and stops at its result limit. */
async function listBelow(context: TerminalContext, path: string): Promise<void> {
  const { cluster, send, print } = context;
  const body = { path, text: '/', places: ['path'] } as const;
  const { results, full, unreadable, error } = await pollUntilDone(
    context,
    await send('POST clusters/[cluster]/searches', { body }),
    (method, id) => send(`${method} clusters/[cluster]/searches/[id]`, { id }),
  );
  throwIfFailed(error);
  const paths = results.map((found) => found.path).sort();
  print({
    text: joinSpans(
      paths.map((one) => linkTo(cluster.id, one)),
      '\n',
    ),
  });
  if (full) print({ note: 'first', values: { shown: paths.length }, href: pagePaths.tree(cluster.id, path) });
  if (unreadable > 0) print({ note: 'unreadable', values: { count: unreadable } });
}

const ls: CommandHandler = async (context, args) => {
  const { cluster, send, print } = context;
  const path = pathOf(args);
  if (args.flags.has('R') && args.flags.has('w'))
    throw new TerminalRefusal({ note: 'together', values: { options: '-R -w' } });
  if (args.flags.has('R')) return listBelow(context, path);
  const { names, total, stat } = await withWatch(context, args, 'children', () =>
    send('GET clusters/[cluster]/children', { query: { path, limit: namesShownMax } }),
  );
  const links = names.map((name) => linkTo(cluster.id, joinPath(path, name), name));
  print({ text: ['[', ...joinSpans(links, ', '), ']'] });
  if (total > names.length)
    print({ note: 'some', values: { shown: names.length, total }, href: pagePaths.tree(cluster.id, path) });
  if (args.flags.has('s') && stat !== null) printStat(context, stat);
};

const get: CommandHandler = async (context, args) => {
  const path = pathOf(args);
  const { data, dataOmitted, stat, encoding } = await withWatch(context, args, 'data', () =>
    nodeAt(context, path),
  );
  if (dataOmitted === 'noAuth') throw keeperFailure('NOAUTH', path);
  const href = pagePaths.tree(context.cluster.id, path);
  const bytes = data === null ? null : fromBase64(data);
  const encoded = encodedValue(args, bytes);
  const text = encoded ?? (bytes === null ? 'null' : decodeAs(bytes, encoding));
  const values = { bytes: stat.dataLength, encoding: encodingName(encoding) };
  if (dataOmitted === null && text !== null) printLong(context, text, href, args.flags.has('x'));
  else context.print({ note: dataOmitted ?? 'binary', values, href });
  if (encoding !== 'utf-8' && bytes !== null && encoded === null && text !== null)
    context.print({ note: 'readIn', values });
  if (args.flags.has('s')) printStat(context, stat);
};

export const reads = {
  ls,
  get,
  async stat(context, args) {
    const path = pathOf(args);
    // As in zkCli, this watch also fires when a missing znode is created.
    if (args.flags.has('w') || args.operands.length > 1)
      await context.watches.add(path, 'data', context.signal);
    printStat(context, (await nodeAt(context, path)).stat);
  },
  async getAcl(context, args) {
    const { path, acl, stat } = await nodeAt(context, pathOf(args));
    if (acl === null) throw keeperFailure('NOAUTH', path);
    context.print({ text: [aclText(aclOf(acl))] });
    if (args.flags.has('s')) printStat(context, stat);
  },
  async sync(context, args) {
    await nodeAt(context, pathOf(args), '1');
    context.print({ text: ['Sync is OK'] });
  },
  async getAllChildrenNumber(context, args) {
    const { path } = await nodeAt(context, pathOf(args));
    const started = await context.send('POST clusters/[cluster]/sizes', { body: { path } });
    const { total, unreadable, error } = await pollUntilDone(context, started, (method, id) =>
      context.send(`${method} clusters/[cluster]/sizes/[id]`, { id }),
    );
    throwIfFailed(error);
    context.print({ text: [String(Math.max(0, total.znodes - 1))] });
    if (unreadable > 0) context.print({ note: 'unreadable', values: { count: unreadable } });
  },
  async getEphemerals({ cluster, send, print }, args) {
    const prefix = args.operands.length === 0 ? '/' : pathOf(args);
    const { paths } = await send('GET clusters/[cluster]/own-session/ephemerals');
    const links = paths.filter((path) => path.startsWith(prefix)).map((path) => linkTo(cluster.id, path));
    print({ text: ['[', ...joinSpans(links, ', '), ']'] });
  },
  async whoami({ send, print }) {
    const { identities } = await send('GET clusters/[cluster]/own-session/identities');
    print({ text: ['Auth scheme: User', ...identities.map(({ scheme, id }) => `\n${scheme}: ${id}`)] });
  },
  async addWatch({ watches, signal, print }, args) {
    await watches.add(pathOf(args), watchModeOf(args), signal);
    print({ note: 'watching' });
  },
  async removewatches({ watches, print }, args) {
    const path = pathOf(args);
    if (!watches.remove(path, watchKindOf(args))) throw keeperFailure('NOWATCHER', path);
    print({ note: 'unwatched' });
  },
} satisfies Record<string, CommandHandler>;
