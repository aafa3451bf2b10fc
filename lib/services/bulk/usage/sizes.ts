import 'server-only';
import { sizesView, type SizesView, type SubtreeSize } from '@/lib/api/sizes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { largest, type Subtree } from '@/lib/data/subtree/usage/subtree';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { completeResponse } from '@/lib/services/core/http/compressed';
import type { Measurement } from './measurements';

/** A running measurement is polled, so it returns only this many of the largest children in each measure. */
const runningChildren = 500;
const childrenPerChunk = 2_000;

function sizeOf({ znodes, bytes, newZnodes, newBytes }: Readonly<Subtree>): SubtreeSize {
  return { znodes, bytes, newZnodes, newBytes };
}

function restOf(root: Subtree, rootZnode: Readonly<Subtree>, listed: readonly Subtree[]): SizesView['rest'] {
  if (listed.length >= root.childCount) return null;
  const rest = { children: root.childCount - listed.length, ...sizeOf(root) };
  for (const { znodes, bytes, newZnodes, newBytes } of [rootZnode, ...listed]) {
    rest.znodes -= znodes;
    rest.bytes -= bytes;
    rest.newZnodes -= newZnodes;
    rest.newBytes -= newBytes;
  }
  return rest;
}

/** Returns a `sizesView`. It is serialized in slices, because 200,000 children would block other requests. */
export async function sizesResponse(request: Request, measurement: Measurement): Promise<Response> {
  const { id, path, state, startedAt, expected, error, origin, fold } = measurement;
  const { root } = measurement.usage;
  const listed = measurement.isRunning ? largest(root.children, runningChildren).kept : root.children;
  const head = sizesView.omit({ children: true }).parse({
    id,
    path,
    state,
    startedAt,
    expected,
    speed: measurement.speedAt(fold.znodes, expected, origin),
    error,
    source: origin.source,
    // As in all replies, a user with partial access does not learn when others write.
    zxid: currentPermissions(measurement.cluster.id).hasAll('read') ? origin.zxid : null,
    unreadable: root.unreadable,
    total: sizeOf(root),
    rest: restOf(root, fold.rootZnode, listed),
  });
  const chunks = [Buffer.from(`${JSON.stringify(head).slice(0, -1)},"children":{`)];
  const slice = new TimeSlice();
  for (let from = 0; from < listed.length; from += childrenPerChunk) {
    const pairs = listed
      .slice(from, from + childrenPerChunk)
      .map((child) => `${JSON.stringify(child.name)}:${JSON.stringify(sizeOf(child))}`);
    chunks.push(Buffer.from(`${from === 0 ? '' : ','}${pairs.join()}`));
    await slice.yieldIfDue();
  }
  return completeResponse(request, Buffer.concat([...chunks, Buffer.from('}}')]));
}
