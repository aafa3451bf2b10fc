import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readBacklog } from '../listing';
import { createdAt, utf8Text } from '../values';

/** Counts the ledgers with too few copies (ZkLedgerUnderreplicationManager.java). A lost bookie causes thousands. */

/** Each ledger has a folder of its own, and the members are already busy with the recovery. */
const listsMax = 300;
const listsAtOnce = 50;
const ledgersRead = 50;

export interface UnderReplication {
  readonly top: string;
  readonly count: number;
  readonly isAll: boolean;
  readonly oldest: number | null;
  readonly path: string;
  /** For each missing bookie, the number of sampled ledgers that lack its copy. */
  readonly missing: ReadonlyMap<string, number>;
  /** `missing` covers only some of the ledgers. */
  readonly isSample: boolean;
}

/** The ledgers are below four levels of hex digits. Empty levels may remain for a while. */
export async function underReplicated(reader: LensReader, root: string): Promise<UnderReplication> {
  const top = joinPath(root, 'underreplication/ledgers');
  let open = [top];
  const ledgers: string[] = [];
  let lists = 0;
  let unlisted = 0;
  let isAll = true;
  while (open.length > 0 && lists < listsMax) {
    const part = open.slice(0, listsAtOnce);
    lists += part.length;
    const folders: string[] = [];
    for (const backlog of await Promise.all(part.map((path) => readBacklog(reader, path)))) {
      unlisted += backlog.unlisted;
      isAll &&= backlog.isAll;
      for (const name of backlog.names)
        (name.startsWith('urL') ? ledgers : folders).push(joinPath(backlog.path, name));
    }
    // Deeper levels come first, so that the search reaches ledgers before its limit.
    open = [...folders, ...open.slice(listsAtOnce)];
  }
  if (open.length > 0) reader.noteSkipped(top);
  isAll &&= open.length === 0;
  const read = (await reader.someZnodes(ledgers.slice(0, ledgersRead))).flatMap((znode) => znode ?? []);
  const missing = new Map<string, number>();
  for (const znode of read)
    for (const [, bookie] of utf8Text(znode).matchAll(/replica: "([^"]+)"/g))
      missing.set(bookie!, (missing.get(bookie!) ?? 0) + 1);
  return {
    top,
    count: ledgers.length + unlisted,
    isAll,
    oldest: read.length === 0 ? null : Math.min(...read.map(({ stat }) => createdAt(stat))),
    path: ledgers[0] ?? top,
    missing,
    isSample: !isAll || read.length < ledgers.length,
  };
}
