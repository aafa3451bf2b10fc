import { JuteWriter } from '@/lib/jute/writer';
import { stat as statRecord, type Stat } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import { type HistoryBounds, HistoryWriter } from '@/lib/data/history/writer';
import type { FromRecorder, RecorderChangeEvent, WatchMessage } from '@/lib/data/history/recorder-messages';

/**
 * Reports changes of watched znodes to the console immediately, with their new Stats. So the console needs no watches
 * or reads on the members.
 */

const batchMs = 20;
/** A larger batch is reported only as missed. */
const waitingMax = 2_000;
/** The console recognises its own writes by their zxids. A longer burst is never one of them. */
const zxidsMax = 1_000;

const kinds = {
  create: 'created',
  set: 'dataChanged',
  acl: 'aclChanged',
  delete: 'deleted',
  sessionEnd: 'deleted',
} as const;

export function packStat(stat: Stat): string {
  const writer = new JuteWriter(80);
  statRecord.write(writer, stat);
  return writer.copy().toString('base64');
}

/** Whether everyone may read the znode. Otherwise its name and Stat are only for authorized users. */
const isOpen = ({ acl }: ZnodeImage): boolean =>
  acl.some(({ scheme, id, perms }) => scheme === 'world' && id === 'anyone' && (perms & 1) === 1);

interface Waiting {
  readonly path: string;
  readonly kind: RecorderChangeEvent['kind'];
  readonly zxids: string[];
  /** Undefined if the Stat is looked up when the change is sent. */
  image: ZnodeImage | null | undefined;
}

export class ChangeReporter {
  private readonly nodes = new Set<string>();
  private readonly subtrees = new Set<string>();
  private readonly waiting = new Map<string, Waiting>();
  private isMissed = false;
  private timer: NodeJS.Timeout | null = null;

  constructor(
    private readonly imageAt: (path: string) => ZnodeImage | null,
    private readonly send: (message: FromRecorder) => void,
  ) {}

  /** Updates the watched paths, and replies with their Stats as of `zxid`. */
  watch({ id, nodes, subtrees, ended }: WatchMessage, zxid: bigint, isInSync: boolean): void {
    for (const path of ended.nodes) this.nodes.delete(path);
    for (const path of ended.subtrees) this.subtrees.delete(path);
    for (const path of nodes) this.nodes.add(path);
    for (const path of subtrees) this.subtrees.add(path);
    if (id === null) return;
    // First send the changes that the Stats already include.
    this.flush();
    const stats = [...nodes, ...subtrees].map((path) => {
      const image = this.imageAt(path);
      return image && packStat(image.stat);
    });
    this.send({ type: 'watched', id, zxid: formatZxid(zxid), stats: isInSync ? stats : null });
  }

  add({ kind, path, zxid, before, after }: ChangeDraft): void {
    if (this.nodes.size + this.subtrees.size === 0) return;
    if (kind === 'gap') return void this.miss();
    if (this.nodes.has(path) || this.isInSubtree(path))
      this.put(path, kinds[kind], zxid, after ?? before ?? null);
    if (kind === 'set' || kind === 'acl' || path === '/') return;
    const parent = parentPath(path);
    if (this.nodes.has(parent)) this.put(parent, 'childrenChanged', zxid, undefined);
  }

  private isInSubtree(path: string): boolean {
    if (this.subtrees.size === 0) return false;
    for (let at = path; ; at = parentPath(at)) {
      if (this.subtrees.has(at)) return true;
      if (at === '/') return false;
    }
  }

  private put(
    path: string,
    kind: RecorderChangeEvent['kind'],
    zxid: bigint,
    image: ZnodeImage | null | undefined,
  ): void {
    if (this.isMissed) return;
    const key = `${kind} ${path}`;
    const known = this.waiting.get(key) ?? { path, kind, zxids: [], image };
    known.image = image;
    if (known.zxids.length < zxidsMax) known.zxids.push(formatZxid(zxid));
    this.waiting.delete(key);
    this.waiting.set(key, known);
    if (this.waiting.size > waitingMax) this.miss();
    this.timer ??= setTimeout(() => this.flush(), batchMs);
  }

  private miss(): void {
    this.isMissed = true;
    this.waiting.clear();
    this.timer ??= setTimeout(() => this.flush(), batchMs);
  }

  private flush(): void {
    if (this.timer === null) return;
    clearTimeout(this.timer);
    this.timer = null;
    const changes = [...this.waiting.values()].map(({ path, kind, zxids, image }): RecorderChangeEvent => {
      const now = image === undefined ? this.imageAt(path) : image;
      const exists = kind !== 'deleted' && now !== null;
      return {
        path,
        kind,
        zxids,
        stat: exists ? packStat(now.stat) : null,
        acl: now === null || isOpen(now) ? null : now.acl,
      };
    });
    this.waiting.clear();
    this.send({ type: 'changed', changes, isMissed: this.isMissed });
    this.isMissed = false;
  }
}

/** A history writer that also reports each change. */
export class ReportingHistoryWriter extends HistoryWriter {
  constructor(
    folder: string,
    bounds: HistoryBounds,
    private readonly reporter: ChangeReporter,
    settledMs?: () => number,
  ) {
    super(folder, bounds, Date.now, settledMs);
  }

  override add(change: ChangeDraft): void {
    super.add(change);
    this.reporter.add(change);
  }
}
