import { memberName } from '@/lib/base/connection-string';
import type { ConsoleSettings } from '@/lib/config/settings';
import type { BundledServers } from './bundled-server';
import { isLoopback } from '@/lib/base/loopback';
import { networkFolderWarning } from './network-folder';

/** One line for the operator. */
export function tell(line: string): void {
  process.stdout.write(`${line}\n`);
}

export function consoleUrl({ host, port, basePath }: ConsoleSettings): string {
  return `http://${host.includes(':') ? `[${host}]` : host}:${port}${basePath}`;
}

/** What runs now, and where. */
export function announce(settings: ConsoleSettings, servers: BundledServers | undefined): void {
  tell(`Console:           ${consoleUrl(settings)}`);
  if (servers !== undefined) tell(servers.summary);
  for (const cluster of settings.clusters.filter((candidate) => !candidate.bundled)) {
    const members = cluster.members.map(memberName).join(',');
    tell(`Cluster ${cluster.id}: ${members}${cluster.chroot}${cluster.readOnly ? ' (read-only)' : ''}`);
  }
  if (settings.access.login === null && !isLoopback(settings.host)) {
    tell(
      `Warning: the console listens on ${settings.host} and has no login. Everyone who can reach it can change its clusters.`,
    );
  }
  const warning = networkFolderWarning(settings.dataDir);
  if (warning !== null) tell(`Warning: ${warning}`);
  tell('Press Ctrl-C to stop.');
}
