import { ConfigError } from './errors';
import { flagsIn, monitoringWarnings, processLabel, propertiesOf } from './jvm-flags';
import { parseConfig, type ConfigSource, type ParsedConfig } from './parse';
import { windowsPathFaults } from './windows-paths';
import { PropertiesError, propertyPairs, conflictingKeys } from '@/lib/base/properties';
import { readZooCfg } from '@/lib/store/files/text-file';
import { upgradeWarning } from '@/server/runtime/portable-folder';

/**
 * Loads the configuration from arguments and environment, as Apache's scripts pass them: `[-Dname=value …] zoo.cfg`, or
 * `[-D…] PORT DATADIR [TICKTIME] [MAXCLIENTCNXNS]`. More -D properties come from the standard JVM variables,
 * SERVER_JVMFLAGS and JVMFLAGS, in rising precedence. Other flags, such as -Xmx, are ignored.
 */

function readText(file: string): string {
  try {
    return readZooCfg(file);
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    const reason = code === 'ENOENT' ? 'it does not exist' : (error as Error).message;
    throw new ConfigError(file, [`The configuration file cannot be read: ${reason}.`]);
  }
}

const logDirKey = 'zookeeper.log.dir';

function pairsOf(file: string, text: string): [string, string][] {
  const faults = windowsPathFaults(text);
  if (faults.length > 0) throw new ConfigError(file, faults);
  try {
    return propertyPairs(text);
  } catch (error) {
    if (!(error instanceof PropertiesError)) throw error;
    throw new ConfigError(file, [`Line ${error.line ?? ''}: ${error.message}.`]);
  }
}

const usage =
  'Usage: zkServer start-foreground zoo.cfg, or with PORT DATADIR [TICKTIME] [MAXCLIENTCNXNS] in its place.';

/** Throws a ConfigError that lists all errors. */
export function loadConfig(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): ParsedConfig {
  const words = [
    ...flagsIn(env, 'SERVER_JVMFLAGS', 'JVMFLAGS'),
    ...argv.filter((word) => word !== processLabel),
  ];
  const properties = propertiesOf(words);
  // Apache's scripts pass this variable as a property.
  if (env.ZOO_LOG_DIR && !properties.has(logDirKey)) properties.set(logDirKey, env.ZOO_LOG_DIR);
  const { config, warnings } = parseConfig(sourceOf(argv, properties));
  const monitoring = monitoringWarnings(words, env.JMXPORT, config.prometheus);
  return { config, warnings: [...warnings, ...monitoring, ...upgradeWarnings(config)] };
}

function upgradeWarnings({ file, dataDir, dataLogDir }: ParsedConfig['config']): string[] {
  return [
    file === null ? null : upgradeWarning('The file', file),
    upgradeWarning('The dataDir', dataDir),
    dataLogDir === dataDir ? null : upgradeWarning('The dataLogDir', dataLogDir),
  ].filter((warning) => warning !== null);
}

function sourceOf(argv: readonly string[], properties: ReadonlyMap<string, string>): ConfigSource {
  const rest = argv.filter((word) => !word.startsWith('-D'));
  if (rest.length === 1) {
    const file = rest[0]!;
    const text = readText(file);
    const pairs = pairsOf(file, text);
    const settings = new Map(pairs);
    return { name: file, file, text, settings, conflictingKeys: conflictingKeys(pairs), properties };
  }
  if (rest.length < 2 || rest.length > 4) throw new ConfigError('The command line', [usage]);
  const keys = ['clientPort', 'dataDir', 'tickTime', 'maxClientCnxns'];
  const settings = new Map(rest.map((value, index) => [keys[index]!, value]));
  return { name: 'The command line', file: null, settings, properties };
}
