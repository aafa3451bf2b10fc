import type { PartError, StatView } from '@/lib/api/common';
import { ApiError, isApiError, type ApiErrorCode } from '@/lib/api/errors';
import { visibleName } from '@/lib/base/visible-name';
import { KeeperError, type ErrorName } from '@/lib/protocol/errors';
import { isEphemeral } from '@/lib/protocol/owners';
import { pagePaths } from '@/lib/queries/paths';
import { failureText, statText } from '@/lib/shell/text';
import { CommandError } from '@/lib/shell/words';
import type { TerminalContext, OutputSpan } from './context';

/** Formats API responses as zkCli prints them, with links. */

export const namesShownMax = 1_000;
const charactersShownMax = 65_536;

export function linkTo(cluster: string, path: string, text = path): OutputSpan {
  return { text: visibleName(text), href: pagePaths.tree(cluster, path) };
}

export const joinSpans = (spans: readonly OutputSpan[], gap: string): OutputSpan[] =>
  spans.flatMap((span) => [gap, span]).slice(1);

/** Prints a text and truncates it if it is too long. `href` links to the full text. */
export function printLong({ print }: TerminalContext, text: string, href: string, hasColumns = false): void {
  print({ text: [text.slice(0, charactersShownMax)], hasColumns });
  if (text.length > charactersShownMax)
    print({ note: 'cut', values: { shown: charactersShownMax, total: text.length }, href });
}

export function printStat({ cluster, print }: TerminalContext, view: StatView): void {
  const id = view.ephemeralOwner;
  const ephemeralOwner = BigInt.asIntN(64, BigInt(id));
  const zxids = { czxid: BigInt(view.czxid), mzxid: BigInt(view.mzxid), pzxid: BigInt(view.pzxid) };
  const text = statText({
    ...view,
    ...zxids,
    ctime: BigInt(view.ctime),
    mtime: BigInt(view.mtime),
    ephemeralOwner,
  });
  if (!isEphemeral(ephemeralOwner)) return print({ text: [text] });
  const at = text.lastIndexOf(id);
  print({
    text: [
      text.slice(0, at),
      { text: id, href: pagePaths.sessions(cluster.id, { id }) },
      text.slice(at + id.length),
    ],
  });
}

export const keeperFailure = (code: ErrorName, path: string): CommandError =>
  new CommandError(failureText(new KeeperError(code, { path })));

export function throwIfFailed(fault: PartError | null): void {
  if (fault !== null) throw new ApiError(fault.code as ApiErrorCode, fault.message);
}

const keeperCodes: Readonly<Partial<Record<ApiErrorCode, ErrorName>>> = {
  NO_NODE: 'NONODE',
  NODE_EXISTS: 'NODEEXISTS',
  NO_AUTH: 'NOAUTH',
  NO_CHILDREN_FOR_EPHEMERALS: 'NOCHILDRENFOREPHEMERALS',
  VERSION_CONFLICT: 'BADVERSION',
};

/** Converts ZooKeeper's common errors to zkCli's wording. */
export function shownFailure(error: unknown): unknown {
  if (!isApiError(error)) return error;
  const code = keeperCodes[error.code];
  const path = error.details['path'];
  return code === undefined || typeof path !== 'string' ? error : keeperFailure(code, path);
}
