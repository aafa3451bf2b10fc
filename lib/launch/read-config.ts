import path from 'node:path';
import { isatty } from 'node:tty';
import { encodingErrorIn, type FileDecoder } from '@/lib/base/file-text';
import { snapshotClusterId } from '@/lib/api/snapshots';
import { ConfigIssueCollector } from '@/lib/config/collector';
import { ConfigError } from '@/lib/config/errors';
import { parseConfigFile } from '@/lib/config/file';
import {
  dataDirOf,
  resolveConfig,
  type CommandLine,
  type ConfigInputs,
  type Resolved,
} from '@/lib/config/resolve';
import { SecretMemory } from '@/lib/config/secret-memory';
import type { ConsoleSettings } from '@/lib/config/settings';
import { storedClusterIds } from '@/lib/config/stored-clusters';
import { refuseDash } from '@/lib/command/file-names';
import { readInputText } from '@/lib/command/input-file';
import { isTrialFolder } from './archive/trial';
import { ConfigReloader } from './config-reloader';
import { type MovablePorts, movablePorts } from './movable-ports';
import { StartupError } from './startup-error';
import type { StartOptions } from './options';
import { WatchedFiles } from './watched-files';

/** Gathers the inputs of the configuration. An unreadable file stops the start. */
export function configInputs(
  options: Pick<StartOptions, 'config'> & CommandLine,
  env: NodeJS.ProcessEnv,
  workingDir: string,
  defaultDataDir?: () => string,
  read: (file: string, decode?: FileDecoder) => string = readInputText,
): ConfigInputs {
  const named = options.config ?? (env.ZOODECK_CONFIG || undefined);
  refuseDash('--data', options.data, 'a folder');
  const file = named === undefined ? null : path.resolve(workingDir, named);
  return {
    options,
    env,
    defaultDataDir,
    storedIds: (dataDir) => [...storedClusterIds(dataDir), snapshotClusterId],
    file:
      file === null
        ? null
        : {
            name: named ?? '',
            content: parseConfigFile(named ?? '', readFile(named === '-' ? named : file, read)),
          },
    readText: (name, decode) => read(path.resolve(path.dirname(file ?? workingDir), name), decode),
    absolutePath: (name, from) =>
      path.resolve(from === 'file' && file !== null ? path.dirname(file) : workingDir, name),
  };
}

export const configuresArchives = ({ file, env }: ConfigInputs): boolean =>
  file?.content.archive !== undefined || Boolean(env.ZOODECK_ARCHIVE_FOLDER);

/** Converts a `ConfigError` to a `StartupError`, which is printed without a stack trace. */
export function withoutStack<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof ConfigError) throw new StartupError(error.message);
    throw error;
  }
}

/** Resolves only some of the settings, and throws their errors. */
export function resolvePart<T>(resolve: (collect: ConfigIssueCollector) => T): T {
  return withoutStack(() => {
    const collect = new ConfigIssueCollector();
    const part = resolve(collect);
    if (collect.faults.length > 0) throw new ConfigError(collect.faults);
    return part;
  });
}

export function readConfig(
  options: StartOptions,
  env: NodeJS.ProcessEnv,
  workingDir: string,
  defaultDataDir?: () => string,
  adjust = (settings: ConsoleSettings): ConsoleSettings => settings,
): Resolved & { readonly movable: MovablePorts; readonly reloader: ConfigReloader | null } {
  const files = new WatchedFiles();
  const read = (file: string, decode?: FileDecoder): string => files.read(file, decode);
  const given = withoutStack(() => configInputs(options, env, workingDir, defaultDataDir, read));
  // Without --data, `open` uses a temporary folder.
  const isTrial = (!options.open || options.data !== undefined) && isTrialFolder(dataDirOf(given));
  const inputs = isTrial ? { ...given, options: { ...options, rehearsal: true } } : given;
  const memory = new SecretMemory();
  const { settings, bundled } = withoutStack(() => resolveConfig({ ...inputs, memory }));
  const movable = movablePorts(inputs, settings, isatty(0) || isatty(1));
  const resolved = { settings: adjust(settings), bundled, movable };
  const { file } = inputs;
  if (file === null) return { ...resolved, reloader: null };
  const reloader = new ConfigReloader({
    path: path.resolve(workingDir, file.name),
    inputs: { ...inputs, file },
    files,
    memory,
    hasBundled: bundled !== null,
    adjust,
  });
  return { ...resolved, reloader };
}

function readFile(file: string, read: (file: string) => string): string {
  try {
    return read(file);
  } catch (cause) {
    const invalid = encodingErrorIn(cause);
    if (invalid !== null) throw new ConfigError([{ source: file, field: '', message: invalid.message }]);
    const reason = (cause as NodeJS.ErrnoException).code ?? String(cause);
    throw new StartupError(`The configuration file ${file} cannot be read (${reason}).`, { cause });
  }
}
