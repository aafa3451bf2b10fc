import path from 'node:path';
import { ConfigError } from '@/lib/config/errors';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig, type CommandLine, type ConfigInputs, type Resolved } from '@/lib/config/resolve';
import { readTextFile } from '@/lib/store/files/text-file';
import { StartupError } from './startup-error';
import type { StartOptions } from './options';

/** Gathers the inputs of the configuration. An unreadable file stops the start. */
export function configInputs(
  options: Pick<StartOptions, 'config'> & CommandLine,
  env: NodeJS.ProcessEnv,
  workingDir: string,
  defaultDataDir?: () => string,
): ConfigInputs {
  const named = options.config ?? (env.ZOODECK_CONFIG || undefined);
  const file = named === undefined ? null : path.resolve(workingDir, named);
  return {
    options,
    env,
    defaultDataDir,
    file: file === null ? null : { name: named ?? '', content: parseConfigFile(named ?? '', readFile(file)) },
    readText: (name) => readTextFile(path.resolve(path.dirname(file ?? workingDir), name)),
    absolutePath: (name, from) =>
      path.resolve(from === 'file' && file !== null ? path.dirname(file) : workingDir, name),
  };
}

/** Converts a `ConfigError` to a `StartupError`, which is printed without a stack trace. */
export function withoutStack<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof ConfigError) throw new StartupError(error.message);
    throw error;
  }
}

export function readConfig(
  options: StartOptions,
  env: NodeJS.ProcessEnv,
  workingDir: string,
  defaultDataDir?: () => string,
): Resolved {
  return withoutStack(() => resolveConfig(configInputs(options, env, workingDir, defaultDataDir)));
}

function readFile(file: string): string {
  try {
    return readTextFile(file);
  } catch (cause) {
    const reason = (cause as NodeJS.ErrnoException).code ?? String(cause);
    throw new StartupError(`The configuration file ${file} cannot be read (${reason}).`, { cause });
  }
}
