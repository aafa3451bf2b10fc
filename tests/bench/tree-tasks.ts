import { createWriteStream } from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { ReadableStream } from 'node:stream/web';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AclScanView } from '@/lib/api/acl-scans';
import type { ComparisonView } from '@/lib/api/comparisons';
import type { SearchField, SearchView } from '@/lib/api/searches';
import type { SizesView } from '@/lib/api/sizes';
import type { ExportView } from '@/lib/api/transfer';
import { apiUrl } from '@/lib/queries/api';
import { startConsole, type RunningConsole } from '../support/console';
import type { Member } from '../support/member';
import { until } from '../support/wait';
import { askedOf, uploaded, type Ask } from './console-backups';
import { peakResidentMb } from './proc';

/** The console's tasks on a large tree, through its HTTP API. Each one checks its result. */

const cluster = 'bench';
const hourMs = 3_600_000;
const pollMs = 50;

/** The console replied that it does not support this task. */
export class Refused extends Error {}

export const post = (body: object): RequestInit => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
});

interface RunView {
  readonly id: string;
  readonly state: string;
  readonly error: { readonly code: string; readonly message: string } | null;
}

function check(isRight: boolean, view: object): void {
  if (!isRight) throw new Error(`wrong result: ${JSON.stringify(view).slice(0, 1_000)}`);
}

export class TreeConsole {
  /** The longest time that another request has waited during a task. */
  longestWaitMs = 0;
  readonly ask: Ask;

  private constructor(
    readonly running: RunningConsole,
    /** Null for a release that does not report its source. */
    private readonly source: 'recorder' | 'members' | null,
  ) {
    this.ask = askedOf(running);
  }

  static async start(
    member: Member,
    source: 'recorder' | 'members',
    checkout?: string,
  ): Promise<TreeConsole> {
    const history = { recorder: source === 'recorder' };
    const config = JSON.stringify({ clusters: [{ id: cluster, connect: member.address, history }] });
    const started = new TreeConsole(await startConsole({ config, checkout }), checkout ? null : source);
    const isCaughtUp = async () =>
      (await started.ask<{ state: string }>('recorder')).state === 'level' || undefined;
    if (history.recorder) await until('the recorder has the tree', isCaughtUp, hourMs, 500);
    await started.otherRequest();
    return started;
  }

  get peakMb(): number {
    return peakResidentMb(this.running.child.pid);
  }

  private otherRequest(): Promise<unknown> {
    return this.ask('node?path=/m');
  }

  /** Returns the duration of the work in milliseconds, while another user keeps reading a znode. */
  async timed(work: () => Promise<void>, pauseMs = pollMs): Promise<number> {
    const ended = new AbortController();
    const other = (async () => {
      while (!ended.signal.aborted) {
        const sent = performance.now();
        await this.otherRequest();
        this.longestWaitMs = Math.max(this.longestWaitMs, performance.now() - sent);
        await sleep(pauseMs);
      }
    })();
    const began = performance.now();
    try {
      await work();
      return performance.now() - began;
    } finally {
      ended.abort();
      await other;
    }
  }

  private async toEnd<View extends RunView>(resource: string, body: object, seen?: (view: View) => void) {
    let view = await this.ask<View>(resource, post(body));
    for (seen?.(view); view.state === 'running'; seen?.(view)) {
      await sleep(pollMs);
      view = await this.ask<View>(`${resource}/${view.id}`);
    }
    if (view.error?.code === 'TOO_MANY') throw new Refused(view.error.message);
    check(view.state === 'done', view);
    return view;
  }

  private checkSource(view: object): void {
    check(this.source === null || ('source' in view && view.source === this.source), view);
  }

  /** Returns the total time and the time until the first hit. */
  async search(text: string, place: SearchField): Promise<{ ms: number; firstMs: number }> {
    const began = performance.now();
    let firstMs = Infinity;
    const seen = ({ results }: SearchView): void => {
      if (results.length > 0) firstMs = Math.min(firstMs, performance.now() - began);
    };
    const ms = await this.timed(async () => {
      const view = await this.toEnd('searches', { path: '/', text, places: [place] }, seen);
      check(view.results.length > 0 && !view.full, view);
      this.checkSource(view);
    });
    return { ms, firstMs };
  }

  sizes(nodes: number): Promise<number> {
    return this.timed(async () => {
      const view = await this.toEnd<SizesView>('sizes', { path: '/' });
      check(view.total.znodes > nodes, view);
      this.checkSource(view);
    });
  }

  acls(nodes: number): Promise<number> {
    return this.timed(async () => {
      const view = await this.toEnd<AclScanView>('acl-scans', { path: '/' });
      check(view.znodes > nodes && view.findings.open.znodes > nodes, view);
      this.checkSource(view);
    });
  }

  backup(nodes: number, file: string): Promise<number> {
    return this.timed(async () => {
      const { id } = await this.ask<ExportView>('exports', post({ paths: ['/m'] }));
      const { body } = await fetch(
        this.running.url +
          apiUrl('GET clusters/[cluster]/export', { cluster, query: { id, format: 'backup' } }),
      );
      await pipeline(Readable.fromWeb(body as ReadableStream), createWriteStream(file));
      const view = await this.ask<ExportView>(`exports/${id}`);
      check(view.nodes > nodes && view.error === null, view);
      this.checkSource(view);
    });
  }

  /** Includes the uploads. */
  compare(files: readonly [string, string], different: number): Promise<number> {
    return this.timed(async () => {
      const side = async (file: string) => ({
        kind: 'upload',
        upload: await uploaded(this.ask, file),
        path: '/',
      });
      const sides = { left: await side(files[0]), right: await side(files[1]) };
      const view = await this.toEnd<ComparisonView>('comparisons', sides);
      check(view.counts?.different === different, view);
    });
  }
}
