import { parseDocument } from 'yaml';
import { FileEncodingError } from '@/lib/base/file-text';
import type { ConfigurationStatus, MissingSecret } from '@/lib/api/configuration';
import { clock } from '@/lib/config/clock';
import { ConfigError, type ConfigIssue } from '@/lib/config/errors';
import { parseConfigFile } from '@/lib/config/file';
import type { ConfigFile } from '@/lib/config/file-schema';
import { consoleHost } from '@/lib/config/host';
import { issueLines } from '@/lib/config/issue-line';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { Reloader } from '@/lib/config/reloader';
import { resolveConfig, type ConfigInputs } from '@/lib/config/resolve';
import { withoutRestartKeys } from '@/lib/config/restart-keys';
import { isSameSetting } from '@/lib/config/same-setting';
import { SecretMemory } from '@/lib/config/secret-memory';
import type { ConsoleSettings } from '@/lib/config/settings';
import type { WatchedFiles } from './watched-files';

/** Applies the configuration file again when it changes, or one of the certificates and secrets that it names. */

/** An editor or a script may write in several steps, so the files must stay the same for this long. */
const quietMs = 3_000;
/** Many files are checked less often. */
const pollMs = (files: number): number => (files <= 100 ? 1_000 : quietMs);
const issuesMax = 20;

export interface ConfigSource {
  /** The absolute path of the configuration file. */
  readonly path: string;
  /** The inputs of the start. They read through `files`. */
  readonly inputs: ConfigInputs & { readonly file: NonNullable<ConfigInputs['file']> };
  readonly files: WatchedFiles;
  /** The secrets that the start has read. */
  readonly memory: SecretMemory;
  readonly hasBundled: boolean;
  /** What the command changes in the settings. */
  readonly adjust?: (settings: ConsoleSettings) => ConsoleSettings;
}

function isEmpty(text: string): boolean {
  const document = parseDocument(text);
  return document.errors.length === 0 && Object.keys(document.toJS() ?? {}).length === 0;
}

export class ConfigReloader implements Reloader {
  status: ConfigurationStatus;
  private content: ConfigFile;
  private memory: SecretMemory;
  private readonly source: Omit<ConfigSource, 'memory'>;
  private reloading: Promise<unknown> = Promise.resolve();
  private seen = { version: '', forMs: 0 };
  private cancel: (() => void) | null = null;
  private isStopped = false;

  /** What the start has decided: the console's port, and whether the bundled servers run. */
  adjustRunning = (settings: ConsoleSettings): ConsoleSettings => settings;

  constructor({ memory, ...source }: ConfigSource) {
    this.source = source;
    this.memory = memory;
    this.content = source.inputs.file.content;
    this.status = { file: source.path, loadedAt: clock.now(), invalid: null, needsRestart: [] };
  }

  watch(): void {
    if (this.isStopped) return;
    const waitMs = pollMs(this.source.files.count);
    this.cancel = clock.after(waitMs, () => this.poll(waitMs).finally(() => this.watch()));
  }

  stop(): void {
    this.isStopped = true;
    this.cancel?.();
  }

  private async poll(waitedMs: number): Promise<void> {
    const { files } = this.source;
    const version = await files.currentVersion();
    this.seen = { version, forMs: version === this.seen.version ? this.seen.forMs + waitedMs : 0 };
    if (version !== files.version && this.seen.forMs >= quietMs && !this.isStopped) await this.reload();
  }

  /** Never rejects. */
  reload(): Promise<ConfigurationStatus> {
    const done = this.reloading.then(() => this.load()).then(() => this.status);
    this.reloading = done;
    return done;
  }

  private async load(): Promise<void> {
    const { files, path, inputs } = this.source;
    const { log } = consoleHost();
    let text = '';
    try {
      files.clear();
      text = files.read(path);
      const next = parseConfigFile(inputs.file.name, text);
      if (isEmpty(text) && !isSameSetting(next, this.content))
        throw new ConfigError([{ source: path, field: '', message: 'The file is empty.' }]);
      const { content, needsRestart } = withoutRestartKeys(this.content, next);
      // Errors in the keys that wait are shown now, and not only when they prevent the next start.
      if (needsRestart.length > 0) this.resolve(next, new SecretMemory(this.memory));
      const memory = new SecretMemory(this.memory);
      const { added, removed, updated } = await setConfiguredSettings(this.resolve(content, memory));
      this.content = content;
      this.memory = memory;
      const missingSecrets = this.reportMissingSecrets(text);
      this.status = {
        file: path,
        loadedAt: clock.now(),
        invalid: null,
        needsRestart,
        ...(missingSecrets.length > 0 && { missingSecrets }),
      };
      const counts = { added: added.length, removed: removed.length, changed: updated.length };
      log.info({ event: 'configReloaded', clusters: counts, needsRestart }, 'the configuration was reloaded');
    } catch (error) {
      const lineOf = issueLines(text);
      const issues = issuesOf(error)
        .slice(0, issuesMax)
        .map((issue) => ({ line: lineOf(issue), field: issue.field, message: withoutLine(issue.message) }));
      this.status = { ...this.status, invalid: { since: this.status.invalid?.since ?? clock.now(), issues } };
      log.error(
        { event: 'configInvalid', file: path, issues },
        'the configuration file is invalid; nothing changed',
      );
    }
  }

  /** Logs the files that began or ceased to be missing with this load, and returns all that are missing. */
  private reportMissingSecrets(text: string): MissingSecret[] {
    const { log } = consoleHost();
    const before = new Map(this.status.missingSecrets?.map(({ file, since }) => [file, since]));
    const byFile = Map.groupBy(this.memory.missing, ({ file }) => file);
    for (const file of before.keys())
      if (!byFile.has(file))
        log.info({ event: 'secretNoLongerKept', file }, 'a missing secret file is back, or no longer in use');
    if (byFile.size === 0) return [];
    const lineOf = issueLines(text);
    return [...byFile].map(([file, uses]) => {
      const { issue } = uses[0]!;
      const { field, message } = issue;
      if (!before.has(file))
        log.warn(
          { event: 'secretKept', file, field, reason: message },
          'a secret file is missing, so its last content stays in use',
        );
      return { file, since: before.get(file) ?? clock.now(), line: lineOf(issue), field, message };
    });
  }

  /** The bundled servers neither start nor stop, whatever the file now says about clusters. */
  private resolve(content: ConfigFile, memory: SecretMemory): ConsoleSettings {
    const { inputs, hasBundled, adjust = (same) => same } = this.source;
    const options = { ...inputs.options, withServer: hasBundled };
    const { settings } = resolveConfig({ ...inputs, options, memory, file: { ...inputs.file, content } });
    const clusters = settings.clusters.filter(({ bundled }) => hasBundled || !bundled);
    return this.adjustRunning(adjust({ ...settings, clusters }));
  }
}

/** The line has a field of its own. */
const withoutLine = (message: string): string =>
  message.replace(/^line \d+: | at line \d+, column \d+:$/, '');

function issuesOf(error: unknown): readonly ConfigIssue[] {
  if (error instanceof ConfigError) return error.faults;
  if (error instanceof FileEncodingError) return [{ source: '', field: '', message: error.message }];
  const reason = (error as NodeJS.ErrnoException).code ?? (error as Error).message;
  return [{ source: '', field: '', message: `The file cannot be read (${reason}).` }];
}
