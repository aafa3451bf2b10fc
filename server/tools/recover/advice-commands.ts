import path from 'node:path';
import { shellLine } from '@/lib/base/shell-line';
import { epochMarginMin } from '@/server/recover/epoch';
import { isServersFolder, type Ensemble } from './advice-ensemble';
import { highestEpochOf } from './inspect-newest';
import { hasFault, type MemberReport } from './inspect-report';

/** The shell commands of the advice. None deletes or overwrites data. */

export const stampOf = (time: string): string => time.replace(/[-:]|\.\d+/g, '');

const stampFor = ({ inspectedAt }: MemberReport): string => stampOf(inspectedAt ?? 'old');

export const onHost = ({ report, host }: MemberReport, command: string): string =>
  report === null || host === null ? command : `${command} # on ${host.replace(/[^\w.-]/g, '_')}`;

export const logOptions = ({ snapDir, logDir, logs }: MemberReport): string[] =>
  logDir === null || logDir === snapDir || logs === 0 ? [] : ['--log-dir', logDir];

const sourceOf = (member: MemberReport): string[] => [
  member.snapDir ?? path.resolve(member.folder),
  ...logOptions(member),
];

const copyOf = (member: MemberReport, folder: string): string => `${folder}.copy-${stampFor(member)}`;

/** The member as it is in the copy of its folders. */
export function asCopied(member: MemberReport): MemberReport {
  const copied = (folder: string | null) =>
    folder !== null && member.folders.includes(folder) ? copyOf(member, folder) : folder;
  return { ...member, snapDir: copied(member.snapDir), logDir: copied(member.logDir) };
}

/** A copy gets its name when it is complete. So the command can be repeated, and never overwrites a complete copy. */
export function copyCommands(member: MemberReport): string[] {
  const isFull = hasFault(member, 'diskFull');
  return member.folders.map((folder, at) => {
    const name = `${member.myid ?? 'member'}-${at === 0 ? 'data' : 'logs'}-${stampFor(member)}`;
    const target = isFull ? `"\${OTHER_DISK:?}"/${name}` : shellLine([copyOf(member, folder)]);
    const copy = `${shellLine(['cp', '-pR', `${folder}/.`])} "$to.part" && mv "$to.part" "$to"`;
    return onHost(member, `to=${target}; [ -d "$to" ] || { ${copy}; }`);
  });
}

/** `mkdir` refuses the name at a second run, which would move the new data away. */
function moveParts(member: MemberReport, folders: readonly string[]): string[] {
  return folders.filter(isServersFolder).map((folder) => {
    const create = member.folders.includes(folder) ? '' : 'mkdir -p "$dir" && ';
    const aside = `"$dir.${stampFor(member)}"`;
    return `dir=${shellLine([folder])} && ${create}mkdir ${aside} && rmdir ${aside} && mv "$dir" ${aside} && mkdir "$dir"`;
  });
}

export const moveCommands = (member: MemberReport): string[] =>
  moveParts(member, member.folders).map((command) => onHost(member, command));

/** Nothing is moved unless the new data can be read. An existing myid stays, because it may be a link to a file of root's. */
export function installCommands(
  { isStandalone, ids }: Ensemble,
  member: MemberReport,
  out: string,
): string[] {
  const { snapDir } = member;
  // A standalone server needs no myid.
  const myid = member.myid ?? (isStandalone ? (ids?.[0] ?? '1') : null);
  if (snapDir === null || !isServersFolder(snapDir)) return [];
  const built = `${out}/${myid ?? 'ID'}`;
  const dataDir = path.dirname(snapDir);
  const parts = [
    `cat ${built}/version-2/* >/dev/null`,
    ...moveParts(member, [...new Set([snapDir, ...member.folders])]),
    shellLine(['cp', '-R', `${built}/version-2`, ...(myid === null ? [`${built}/myid`] : []), dataDir]),
  ];
  return [onHost(member, parts.join(' &&\n'))];
}

export function idOptions({ ids, size }: Ensemble): string[] {
  return ids === null ? ['--members', String(size)] : ['--ids', ids.join(',')];
}

export function buildCommand(ensemble: Ensemble, source: MemberReport, out: string, at?: string): string {
  const isCut = source.faultDetails.some(({ losesData, repair }) => losesData && repair === null);
  const point = at ?? (isCut ? source.lastZxid : undefined);
  // Members refuse clients that have seen a later epoch, such as that of an earlier build.
  const highest = Math.max(...ensemble.all.map(highestEpochOf));
  const isBehind = highest - highestEpochOf(source) > epochMarginMin / 2;
  const [folder, ...logs] = sourceOf(source);
  const options = [
    ...logs,
    ...(point === undefined ? [] : ['--at', point]),
    ...(hasFault(source, 'digestBreak') ? ['--ignore-digests'] : []),
    ...(isBehind ? ['--epoch', String(highest + epochMarginMin)] : []),
    ...idOptions(ensemble),
  ];
  return shellLine(['zkData', 'recover', 'build', folder!, '--out', out, ...options]);
}

/** The client addresses of some members, or a placeholder. */
export function addressesOf(ensemble: Ensemble, some: readonly MemberReport[]): string {
  const listed = ensemble.addressesWithout(ensemble.members.filter((one) => !some.includes(one)));
  const [{ report, host, clientPort }] = some as [MemberReport];
  const name = report === null ? 'localhost' : host;
  return listed ?? (name === null || clientPort === null ? 'HOST:PORT' : `${name}:${clientPort}`);
}

export function verifyCommand(
  ensemble: Ensemble,
  without: readonly MemberReport[],
  against: MemberReport | null = null,
): string {
  const addresses =
    ensemble.addressesWithout(without) ?? (ensemble.size === 1 ? 'HOST:PORT' : 'HOST:PORT,HOST:PORT');
  const options = against === null ? [] : ['--against', ...sourceOf(against)];
  // Without this, verify would suspect that the logs are elsewhere.
  if (against?.logs === 0 && against.logDir !== against.snapDir && against.folders.length > 1)
    options.push('--log-dir', against.logDir!);
  return shellLine(['zkData', 'recover', 'verify', addresses, ...options]);
}
