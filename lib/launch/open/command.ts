import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { snapshotClusterId } from '@/lib/api/snapshots';
import type { BundledPlan } from '@/lib/config/bundled';
import type { ClusterSettings, ConsoleSettings } from '@/lib/config/settings';
import type { SourceRequest } from '@/lib/snapshot/messages';
import { markDataTemporary, OpenedSnapshot } from '@/lib/snapshot/opened-snapshot';
import { SnapshotRefused } from '@/lib/snapshot/task';
import { consoleUrl, printLine } from '../announce';
import type { OpenOptions, StartOptions } from '../options';
import { StartupError } from '../startup-error';
import { parsePoint } from './point';
import { printFacts, progressPrinter } from './report';
import { prepareSandbox, printSandboxNotes } from './sandbox';

/** What `zoodeck open` adds to a start of the console. */

function temporaryFolder(): string {
  try {
    const folder = mkdtempSync(path.join(os.tmpdir(), 'zoodeck-open-'));
    process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
    return folder;
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new StartupError(`${os.tmpdir()} cannot be used (${code}). Name a folder with --data.`, { cause });
  }
}

/** The console that normally runs with this configuration already does this work, and its backups must not be pruned. */
const withoutScheduledWork = (cluster: ClusterSettings): ClusterSettings => ({
  ...cluster,
  backups: [],
  history: {
    ...cluster.history,
    recorder: cluster.history.recorder === true ? null : cluster.history.recorder,
  },
});

export class OpenCommand {
  private readonly source: SourceRequest;
  /** Null if `--data` names a folder. */
  private readonly temporary: string | null;
  private snapshot: OpenedSnapshot | null = null;

  constructor(
    private readonly options: StartOptions & { readonly open: OpenOptions },
    workingDir: string,
  ) {
    const { path: given, at, logDir, sandbox } = options.open;
    if (sandbox && options.withServer === true)
      throw new StartupError(
        '--sandbox and --with-server cannot be used together: both start the bundled servers.',
      );
    this.source = {
      path: path.resolve(workingDir, given),
      logDir: logDir === undefined ? undefined : path.resolve(workingDir, logDir),
      at: at === undefined ? undefined : parsePoint(at),
    };
    this.temporary = options.data === undefined ? temporaryFolder() : null;
  }

  /** Whether bundled servers start: those of the sandbox, or the usual ones. */
  get hasServers(): boolean {
    return this.options.open.sandbox || this.options.withServer === true;
  }

  /** Null unless the bundled servers are a sandbox. */
  get sandboxFolder(): string | null {
    return this.options.open.sandbox ? this.snapshot!.folder : null;
  }

  /** Applied at the start, and at each reload. */
  readonly adjust = (settings: ConsoleSettings): ConsoleSettings => {
    const clusters = settings.clusters.filter(({ bundled }) => !bundled || this.options.withServer === true);
    // This folder is not restored at start, so it must not be archived either.
    const own = { ...settings, archive: undefined };
    if (this.temporary === null) return { ...own, clusters };
    return { ...own, dataDir: this.temporary, alerts: [], clusters: clusters.map(withoutScheduledWork) };
  };

  /** Loads the source, and adds its cluster. The host must be installed. */
  async load({ clusters }: ConsoleSettings, plan: BundledPlan | null, stop: AbortSignal): Promise<void> {
    if (clusters.some(({ id }) => id === snapshotClusterId))
      throw new StartupError(
        `The configuration has a cluster with the id "${snapshotClusterId}". Give it another id.`,
      );
    const { source } = this;
    const { sandbox } = this.options.open;
    const name = path.basename(source.path.replace(/[/\\]version-2$/, '')) || source.path;
    if (this.temporary !== null) markDataTemporary();
    const snapshot = new OpenedSnapshot('command', sandbox ? `Sandbox: ${name}` : name);
    this.snapshot = snapshot;
    const cancel = (): void => void snapshot.server?.kill();
    stop.addEventListener('abort', cancel);
    printLine(`Opening ${source.path} …`);
    const progress = progressPrinter();
    const loading = sandbox
      ? prepareSandbox(snapshot, source, plan!, progress.show)
      : snapshot.serve(source, progress.show);
    const cluster = await loading.finally(progress.end).catch((error: unknown) => {
      throw error instanceof SnapshotRefused ? new StartupError(error.message) : error;
    });
    stop.removeEventListener('abort', cancel);
    printFacts(snapshot.facts);
    await snapshot.show(cluster);
  }

  /** Called when the console serves. */
  serving(settings: ConsoleSettings): void {
    const snapshot = this.snapshot!;
    snapshot.readHistory(this.source);
    if (this.options.open.sandbox) printSandboxNotes(snapshot);
    if (this.temporary !== null && settings.access.login !== null)
      printLine(
        "Note: The users and tokens of the console's data folder cannot log in here, unless --data names it.",
      );
    printLine(`Tree:              ${consoleUrl(settings)}/c/${snapshotClusterId}/tree`);
  }

  async close(): Promise<void> {
    await this.snapshot?.discard();
  }
}
