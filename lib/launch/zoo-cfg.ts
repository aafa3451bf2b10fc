import { escapeProperty, writtenKey } from '@/lib/base/properties';
import { bundledHost, type BundledMember } from '@/lib/config/bundled';

/**
 * Generates a bundled server's zoo.cfg. Each start rewrites only the lines that depend on its options, so an operator's
 * additions survive. `zkServer start` can use the same file.
 */
const mark = '# Written by `npm start`.';
const header = `${mark} Add lines as you like; dataDir, client ports and server lines are set at each start.`;
const initial = [
  'tickTime=2000',
  'maxClientCnxns=0',
  'autopurge.purgeInterval=1',
  '4lw.commands.whitelist=*',
];
/** Defaults that an ensemble member needs. They do not override an operator's values. */
const ensembleLines = { initLimit: '10', syncLimit: '5', 'admin.enableServer': 'false' } as const;

export interface BundledAddress {
  readonly host: string;
  readonly port: number;
  /** Absolute. */
  readonly dataDir: string;
}

type Line = readonly [key: string, value: string];

function addressLines(address: BundledAddress): Line[] {
  return [
    ['dataDir', escapeProperty(address.dataDir)],
    ['clientPortAddress', address.host],
    ['clientPort', String(address.port)],
  ];
}

function linesOf(before: string | null): string[] {
  return before === null ? [header, ...initial] : before.replace(/\r?\n$/, '').split(/\r?\n/);
}

function text(kept: readonly string[], owned: readonly Line[]): string {
  return `${[...kept, ...owned.map(([key, value]) => `${key}=${value}`)].join('\n')}\n`;
}

/** Returns the file of a server that has not started yet, with further lines. */
export const initialZooCfg = (more: readonly string[]): string => text([...linesOf(null), ...more], []);

/** Returns a standalone server's file. `before` is the current content, or null. */
export function zooCfg(before: string | null, address: BundledAddress): string {
  const owned = addressLines(address);
  const names = new Set(owned.map(([key]) => key));
  return text(
    linesOf(before).filter((line) => !names.has(writtenKey(line))),
    owned,
  );
}

/** Returns `server.1=127.0.0.1:2188:3188:participant;127.0.0.1:2181`. The client part appears in /zookeeper/config. */
export function serverLine(member: BundledMember): Line {
  const { serverId, role, quorumPort, electionPort, clientPort } = member;
  const value = `${bundledHost}:${quorumPort}:${electionPort}:${role};${bundledHost}:${clientPort}`;
  return [`server.${serverId}`, value];
}

/** Whether a member's file stays unchanged: Zoodeck did not write it, or a reconfiguration has moved its server list. */
export const keepsItsPorts = (config: string | null): boolean =>
  config !== null &&
  (!config.startsWith(mark) || linesOf(config).some((line) => writtenKey(line) === 'dynamicConfigFile'));

/** Returns an ensemble member's file. `before` is the current content, or null. */
export function memberZooCfg(
  before: string | null,
  dataDir: string,
  self: BundledMember,
  members: readonly BundledMember[],
): string {
  if (keepsItsPorts(before)) return before!;
  const lines = linesOf(before);
  const address = { host: bundledHost, port: self.clientPort, dataDir };
  const role: Line[] = self.role === 'observer' ? [['peerType', 'observer']] : [];
  const owned = [...addressLines(address), ...role, ...members.map(serverLine)];
  const names = new Set(['peerType', ...owned.map(([key]) => key)]);
  const kept = lines.filter(
    (line) => !names.has(writtenKey(line)) && !/^server\.\d+$/.test(writtenKey(line)),
  );
  const present = new Set(kept.map(writtenKey));
  const missing = Object.entries(ensembleLines).filter(([key]) => !present.has(key));
  return text([...kept, ...missing.map(([key, value]) => `${key}=${value}`)], owned);
}

/** Returns the line that puts the transaction log outside the data folder, if there is one. */
export const separateLogLine = (config: string): string | undefined =>
  config
    .split(/[\r\n]/)
    .find((line) => writtenKey(line) === 'dataLogDir')
    ?.trim();
