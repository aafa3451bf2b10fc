import 'server-only';
import type { ChangeRow, NodeImage } from '@/lib/api/changes';
import { MergedWrites } from '@/lib/api/merged-writes';
import type { StreamedChange, StreamedGap, StreamedValue } from '@/lib/api/saved-watches';
import { textIn } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { imageOf } from '@/lib/services/core/journal/image';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { laterAclsOf } from '@/lib/services/core/redaction/recorded-acls';
import { encodingsOf } from '@/lib/services/core/clusters/encodings';
import { authoredRow } from '../changes/own-rows';
import { recordedWrites } from './matching';
import { noteSent, sentWriteOf, type SentWrites } from './sent-writes';
import { scanWatched, type IdRange, type ScannedWatch } from './watch-scan';

/** Produces the events of a script's stream, oldest first and with whole values. */

export type StreamEvent =
  | { readonly name: 'change'; readonly id: number; readonly data: StreamedChange }
  | { readonly name: 'gap'; readonly id: number; readonly data: StreamedGap };

/** About this many changes are held in memory. */
const partChanges = 1_000;
/** A script gets at most this many writes of one znode per batch. The others are only counted. */
const writesMax = 100;

/** The history is read newest first, so a long range is read once to divide it, and once more part by part. */
async function* oldestFirst(cluster: ClusterSettings, watches: readonly ScannedWatch[], range: IdRange) {
  const ranges = [range];
  for (let part = ranges.pop(); part !== undefined; part = ranges.pop()) {
    let merged = new MergedWrites(recordedWrites, writesMax);
    let { upTo } = part;
    for await (const { changes } of scanWatched(cluster, watches, part)) {
      if (changes.length > 0 && merged.kept.length >= partChanges) {
        ranges.push({ after: changes[0]!.id, upTo });
        merged = new MergedWrites(recordedWrites, writesMax);
        upTo = changes[0]!.id;
      }
      for (const change of changes) if (!merged.merge(change)) merged.keep(change);
    }
    yield merged.kept.toReversed();
  }
}

function valueOf(image: NodeImage, encoding: Encoding, hasAcl: boolean): StreamedValue {
  const { data, dataOmitted, version, acl } = image;
  const facts = { version, ...(hasAcl && { acl }) };
  if (dataOmitted !== null) return { omitted: dataOmitted, ...facts };
  if (data === null) return { text: null, ...facts };
  const text = textIn(Buffer.from(data, 'base64'), encoding);
  if (text === null) return { base64: data, ...facts };
  return { text, ...(encoding !== 'utf-8' && { encoding }), ...facts };
}

export const authorOf = ({ name, recorded, client, address }: ChangeRow): string | null =>
  name ?? recorded?.user ?? address ?? client ?? null;

export async function* streamEvents(
  cluster: ClusterSettings,
  watches: readonly ScannedWatch[],
  range: IdRange,
  sent: SentWrites,
): AsyncGenerator<StreamEvent, void> {
  const slice = new TimeSlice();
  for await (const changes of oldestFirst(cluster, watches, range)) {
    noteSent(cluster, changes.flatMap(sentWriteOf));
    const gate = new ValueGate(cluster);
    const encodingAt = encodingsOf(cluster);
    const paths = changes.flatMap(({ kind, path }) =>
      kind === 'gap' ? [] : (belowChroot(cluster, path) ?? []),
    );
    const later = await laterAclsOf(cluster, paths);
    for (const change of changes) {
      await slice.yieldIfDue();
      const row = authoredRow(cluster, change);
      if (row === null) continue;
      const { id, at, path, zxid = null } = row;
      const facts = recordedWrites.factsOf(change);
      const images = change.images();
      if (change.kind === 'set' && images.after === undefined && recordedHistoryOf(cluster).wasThinned(id)) {
        sent.skip(facts);
        continue;
      }
      const since = change.sinceMs;
      const merged = sent.add(facts);
      if (change.kind === 'gap') {
        yield {
          name: 'gap',
          id,
          data: { path, from: since, to: at, compared: change.before === null && merged === 0 },
        };
        continue;
      }
      const acls = later.get(path);
      const kind = change.kind === 'sessionEnd' ? 'delete' : change.kind;
      const sideOf = async (side: 'before' | 'after'): Promise<StreamedValue | null> => {
        if (kind === (side === 'before' ? 'create' : 'delete')) return null;
        if (row.recorded?.unreadable === true) return { omitted: 'noAuth', version: null, acl: null };
        const image = images[side];
        const shown = image && (await gate.image(path, imageOf(image), { isRecorded: true, acls }));
        return shown
          ? valueOf(shown, encodingAt(path), kind === 'acl')
          : { omitted: 'unknown', version: change[side]?.stat.version ?? null };
      };
      const values = { old: await sideOf('before'), new: await sideOf('after') };
      yield {
        name: 'change',
        id,
        data: { id, at, kind, path, ...values, merged, since, zxid, author: authorOf(row) },
      };
    }
  }
}
