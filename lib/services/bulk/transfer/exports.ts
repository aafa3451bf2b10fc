import 'server-only';
import type { PartError } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { ExportView, LeftOutZnode } from '@/lib/api/transfer';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { hasHiddenDigest } from '@/lib/data/backup/format';
import { ScopeFinder } from '@/lib/data/backup/scope';
import { missingIn, type BackupExtras, type SavedSubtrees } from '@/lib/data/backup/write';
import { commonAncestorOf, topmost } from '@/lib/data/subtree/roots';
import type { TreeOrigin, TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode, TreeWalkOptions } from '@/lib/data/subtree/walk';
import type { EncodingAt } from '@/lib/data/values/encodings';
import { pathSuffix } from '@/lib/protocol/path';
import type { VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { encodingsOf } from '@/lib/services/core/clusters/encodings';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { Revealed } from '@/lib/services/core/redaction/revealed';
import { openTree } from '@/lib/services/core/trees/source';
import { readBackupExtras } from './backup-extras';
import { partialTestOf } from './partial-znodes';
import { withSpool, type Emit } from './spool';

/** Tracks running and recent exports. Browsers do not show why a download failed, so the page polls for the reason. */

const stopped: PartError = { code: 'STOPPED', message: 'It was stopped in the console.' };
const disconnected: PartError = { code: 'LEFT', message: 'The browser ended the download.' };

/** How long an announced export keeps its tree. A later download gets a newer one. */
const announcedMs = 60_000;
/** The formats convert a batch in one step, which must not block the event loop. */
const batchNodes = 1_000;
const leftOutListedMax = 100;

/** The content of one download. */
export interface ExportContent extends SavedSubtrees {
  readonly cluster: string;
  readonly isPartial: (path: string) => boolean;
  readonly encodingAt: EncodingAt;
  readonly zxid: string | null;
  /** Yields the znodes, without system znodes. Throws if the export is stopped or the browser disconnects. */
  readonly nodes: (wants: Pick<TreeWalkOptions, 'acl' | 'data'>) => AsyncGenerator<readonly WalkedZnode[]>;
  readonly extras: () => Promise<BackupExtras>;
  /** Valid after `nodes`. The exported subtrees below the root, or undefined if the export covers the root itself. */
  readonly coversOnly: () => string[] | undefined;
  /** Reports a readable znode of `nodes` that the file lacks, with the size of its value. */
  readonly noteLeftOut: (znode: LeftOutZnode, bytes: number) => void;
  readonly describeFailure: (error: unknown) => string;
}

export class ExportRun extends Run {
  protected readonly failed = { event: 'exportFailed', message: 'an export failed' };
  /** False until the browser starts the download. */
  private isFetched = false;
  private progress = { nodes: 0, unread: 0, bytes: 0 };
  private isAborted = (): boolean => false;
  private origin: TreeOrigin = { source: 'members', zxid: null };
  private missing: ExportView['missing'] = [];
  private leftOut: ExportView['leftOut'] = { count: 0, first: [] };
  private hiddenAcls: ExportView['hiddenAcls'] = { count: 0, first: [] };
  /** The tree that waits for the download. */
  private announced: { readonly tree: TreeSource; readonly cancelExpiry: () => void } | null = null;

  constructor(
    cluster: ClusterSettings,
    readonly seen: VisibleSubtrees,
  ) {
    super(cluster, commonAncestorOf(seen.roots));
  }

  get roots(): readonly string[] {
    return this.seen.roots;
  }

  get view(): ExportView {
    const { id, path, startedAt: at, progress, error, missing, leftOut, hiddenAcls, origin } = this;
    const state = this.state === 'running' && !this.isFetched ? 'waiting' : this.state;
    const speed = this.speedAt(progress.nodes, null, origin);
    return {
      id,
      path,
      at,
      state,
      ...progress,
      speed,
      error,
      missing,
      leftOut: { ...leftOut, first: leftOut.first.toSorted((a, b) => (a.path < b.path ? -1 : 1)) },
      hiddenAcls,
      complete: state === 'done' && progress.unread === 0 && hiddenAcls.count === 0,
      source: origin.source,
      zxid: origin.zxid,
    };
  }

  override get isRunning(): boolean {
    return this.isFetched && this.state === 'running';
  }

  /** The state changes at once, although the file only ends after the current batch. */
  override stop(): void {
    if (this.state === 'running') this.end('stopped', stopped);
    this.dropped();
  }

  override dropped(): void {
    this.takeAnnounced()?.close();
  }

  /** Opens the tree, so that the first view has its source. */
  async announce(): Promise<this> {
    const tree = await withApiErrors(clusterSession(this.cluster), this.path, () => this.open());
    this.announced = { tree, cancelExpiry: clock.after(announcedMs, () => this.dropped()) };
    return this;
  }

  /** Tracks the writing of the file. A browser may download it again, unless it was stopped in the console. */
  async write(
    emit: Emit,
    isAborted: () => boolean,
    format: (content: ExportContent, emit: Emit) => Promise<void>,
    hasCredentials: boolean,
  ): Promise<void> {
    if (this.error === stopped) throw new ApiError('BAD_REQUEST', stopped.message);
    this.isFetched = true;
    this.isAborted = isAborted;
    this.progress = { nodes: 0, unread: 0, bytes: 0 };
    this.leftOut = { count: 0, first: [] };
    this.hiddenAcls = { count: 0, first: [] };
    await this.execute(async () => {
      const tree = this.takeAnnounced() ?? (await this.open());
      const isPartial = partialTestOf(this.cluster, this.seen.visibility);
      const finder = new ScopeFinder({ root: this.path });
      const note = (node: WalkedZnode): void => {
        this.count(node);
        if (!isPartial(node.path)) finder.add(pathSuffix(this.path, node.path));
      };
      const content: ExportContent = {
        cluster: this.cluster.id,
        root: this.path,
        paths: this.roots,
        isPartial,
        encodingAt: encodingsOf(this.cluster),
        coversOnly: () => (finder.scope.covers('') ? undefined : finder.scope.roots.sort()),
        zxid: this.seen.visibility.isWhole ? tree.origin.zxid : null,
        nodes: (wants) => this.nodes(tree, wants, note, hasCredentials),
        extras: () => this.extras(tree),
        noteLeftOut: (znode, bytes) => this.noteLeftOut(znode, bytes),
        describeFailure: (error) => this.failureOf(error).message,
      };
      try {
        if (tree.origin.source === 'members') await format(content, emit);
        else await withSpool(emit, this.requireWanted, (spooled) => format(content, spooled));
      } finally {
        tree.close();
      }
    });
  }

  private count(node: WalkedZnode): void {
    const { progress, hiddenAcls } = this;
    progress.bytes += node.data?.byteLength ?? 0;
    if (!node.readable) {
      progress.unread += 1;
      return this.noteLeftOut({ path: node.path, why: 'unreadable' }, 0);
    }
    progress.nodes += 1;
    if (!hasHiddenDigest(node)) return;
    hiddenAcls.count += 1;
    if (hiddenAcls.first.length < leftOutListedMax) hiddenAcls.first.push(node.path);
  }

  private noteLeftOut(znode: LeftOutZnode, bytes: number): void {
    const { leftOut, progress } = this;
    leftOut.count += 1;
    if (leftOut.first.length < leftOutListedMax) leftOut.first.push(znode);
    if (znode.why !== 'unreadable') progress.nodes -= 1;
    progress.bytes -= bytes;
  }

  private readonly isUnwanted = (): boolean => this.state !== 'running' || this.isAborted();

  private readonly requireWanted = (): void => {
    if (this.isUnwanted()) throw new ApiError('BAD_REQUEST', (this.error ?? disconnected).message);
  };

  private async open(): Promise<TreeSource> {
    const tree = await openTree(this.cluster, this.isUnwanted);
    this.origin = tree.origin;
    return tree;
  }

  private takeAnnounced(): TreeSource | undefined {
    const { announced } = this;
    this.announced = null;
    announced?.cancelExpiry();
    return announced?.tree;
  }

  /** Never rejects: the file has no first line yet, and the walk that follows reports a lost connection. */
  private async extras(tree: TreeSource): Promise<BackupExtras> {
    const extras = await readBackupExtras(this.cluster, tree, this.path, this.seen.visibility).catch(() => ({
      hasKinds: false,
      quotas: null,
    }));
    this.missing = missingIn(extras);
    return extras;
  }

  private async *nodes(
    tree: TreeSource,
    wants: Pick<TreeWalkOptions, 'acl' | 'data'>,
    note: (node: WalkedZnode) => void,
    hasCredentials: boolean,
  ): AsyncGenerator<readonly WalkedZnode[]> {
    const revealed = new Revealed();
    const reveals = hasCredentials ? 'systems' : undefined;
    const gate = new ValueGate(this.cluster, { reveals, onRevealed: revealed.add });
    const options = {
      ...wants,
      kinds: true,
      withoutSystem: true,
      visibility: this.seen.visibility,
      isMasked: gate.hides,
    };
    const slice = new TimeSlice();
    try {
      for await (const batch of tree.walk(topmost(this.roots), options))
        for (let at = 0; at < batch.length; at += batchNodes) {
          await slice.yieldIfDue();
          this.requireWanted();
          const nodes = batch.slice(at, at + batchNodes);
          for (const node of nodes) note(node);
          yield nodes;
        }
      // A walk that was cancelled may end without an error.
      this.requireWanted();
    } finally {
      tree.close();
      revealed.note();
    }
  }

  override failureOf(error: unknown): PartError {
    return this.error === null && this.isAborted()
      ? this.end('stopped', disconnected)
      : super.failureOf(error);
  }
}

const runs = new Runner<ExportRun>('exports', 200, 'This export no longer exists.');

/** Registers an export that waits for its download to start. */
export async function announceExport(cluster: ClusterSettings, seen: VisibleSubtrees): Promise<ExportRun> {
  return runs.keep(await new ExportRun(cluster, seen).announce());
}

export const findExport = (cluster: ClusterSettings, id: string): ExportRun => runs.find(cluster, id);

/** Returns the export that was announced for this file, or a new one: a browser may request the URL much later. */
export async function exportFor(
  cluster: ClusterSettings,
  seen: VisibleSubtrees,
  id: string | undefined,
): Promise<ExportRun> {
  const announced = id === undefined ? undefined : runs.get(cluster, id);
  const isSame = announced?.roots.join('\n') === seen.roots.join('\n');
  return announced !== undefined && isSame ? announced : announceExport(cluster, seen);
}
