import { memberName } from '@/lib/base/connection-string';
import type { ConsoleSettings } from '@/lib/config/settings';
import { isLoopback } from '@/lib/base/loopback';
import { isWildcardHost } from '@/lib/base/listen-host';
import { describeConfigIssue } from '@/lib/config/errors';
import { isTrialFolder, trialNote } from './archive/trial';
import { networkFolderWarning } from './network-folder';

export function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}

export function consoleUrl({ host, port, basePath }: ConsoleSettings): string {
  // The console does not answer to a wildcard address as a host name.
  if (isWildcardHost(host)) return `http://127.0.0.1:${port}${basePath}`;
  return `http://${host.includes(':') ? `[${host}]` : host}:${port}${basePath}`;
}

/** Further clusters are only counted, so that warnings stay in view. */
const listedClustersMax = 10;

/** `servers` is the line about the bundled servers. */
export function announce(
  settings: ConsoleSettings,
  servers: string | undefined,
  printMore = (): void => {},
): void {
  printLine(`Console:           ${consoleUrl(settings)}`);
  if (servers !== undefined) printLine(servers);
  printMore();
  const clusters = settings.clusters.filter(
    (candidate) => !candidate.bundled && candidate.snapshot === undefined,
  );
  for (const cluster of clusters.slice(0, listedClustersMax)) {
    const members = cluster.members.map(memberName).join(',');
    printLine(`Cluster ${cluster.id}: ${members}${cluster.chroot}${cluster.readOnly ? ' (read-only)' : ''}`);
  }
  if (clusters.length > listedClustersMax)
    printLine(`… and ${clusters.length - listedClustersMax} more: ${consoleUrl(settings)}/clusters`);
  for (const { cluster, missing } of settings.disabledClusters ?? [])
    printLine(
      `Warning: the cluster ${cluster.id} is disabled. ${missing.map(describeConfigIssue).join('; ')}`,
    );
  if (settings.access.login === null && !isLoopback(settings.host)) {
    printLine(
      `Warning: the console listens on ${settings.host} and has no login. Everyone who can reach it can change its clusters.`,
    );
  }
  if (settings.isRehearsal === true)
    printLine('Rehearsal: the console is read-only, and runs no schedules or alerts.');
  if (settings.isRehearsal === true && isTrialFolder(settings.dataDir)) printLine(trialNote);
  const warning = networkFolderWarning(settings.dataDir);
  if (warning !== null) printLine(`Warning: ${warning}`);
  printLine('Press Ctrl-C to stop.');
}
