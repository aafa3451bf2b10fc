import fs from 'node:fs';
import { type Command, InvalidArgumentError } from 'commander';
import { withInput, type InputFile } from '@/lib/command/input-file';
import { readZooCfg } from '@/lib/store/files/text-file';
import { StorageError } from '@/server/storage/errors';
import type { CommandShell } from '../data/backup-commands';
import { counted, Progress } from '../data/progress';
import { adviceFor, type Advice } from './inspect-advice';
import { inspectFolder } from './inspect-folder';
import { settingsIn, type MemberSettings } from './inspect-location';
import { newestOf } from './inspect-newest';
import { hasData, hasFault, hasNoFiles, labelOf, parseReports, type MemberReport } from './inspect-report';
import { printable } from './printable';

/** `zkData recover inspect`: which folders load, which has the newest data, and how to bring the members back with it. */

const reportBytesMax = 16 << 20;

interface InspectOptions {
  /** Empty, or one for each folder. */
  readonly logDir?: readonly string[];
  readonly maxBuffer?: number;
}

interface Inspection extends Advice {
  readonly members: readonly MemberReport[];
  readonly newest: string | null;
  /** The position in `members`, because folders on different hosts can have the same name. */
  readonly newestIndex: number | null;
  readonly newestHost: string | null;
}

type Input = { readonly given: string; readonly settings: MemberSettings } | readonly MemberReport[];

function readInput({ path: file, name: given }: InputFile): Input {
  if (given === '') throw new StorageError('The name of a folder is empty.');
  const stat = fs.statSync(file, { throwIfNoEntry: false });
  if (stat === undefined && /\.(json|cfg|txt)$/i.test(given))
    throw new StorageError(`${given} does not exist.`);
  if (stat === undefined || stat.isDirectory())
    return { given, settings: { dataDir: given, dataLogDir: undefined, maxBuffer: undefined, voters: [] } };
  const unknown = new StorageError(
    `${given} is not a data folder, a zoo.cfg or a report of zkData recover inspect --json.`,
  );
  if (stat.size > reportBytesMax) throw unknown;
  const text = readZooCfg(file);
  if (/^\s*([{[]|$)/.test(text)) return parseReports(text, given);
  const settings = text.includes('\0') ? null : settingsIn(text, given);
  if (settings === null) throw unknown;
  return { given, settings };
}

export async function reportsOn(given: readonly string[], options: InspectOptions): Promise<MemberReport[]> {
  const inputs: Input[] = [];
  for (const one of given) inputs.push(await withInput(one, readInput));
  const logDirs = [...(options.logDir ?? [])];
  const folders = inputs.filter((input) => 'settings' in input).length;
  if (logDirs.length > 0 && logDirs.length !== folders)
    throw new StorageError(
      `Give --log-dir once for each folder, in the same order. Found ${counted(folders, 'folder')} and ${logDirs.length} --log-dir.`,
    );
  const members: MemberReport[] = [];
  const progress = new Progress();
  for (const input of inputs) {
    if (!('settings' in input)) {
      members.push(...input);
      continue;
    }
    const { settings } = input;
    const dataLogDir = logDirs.shift() || settings.dataLogDir;
    const limit = options.maxBuffer && { maxBuffer: options.maxBuffer, isMaxBufferInZooCfg: false };
    progress.show(`Reading ${printable(input.given)}`);
    const reading = inspectFolder(input.given, { ...settings, dataLogDir, ...(limit || {}) });
    members.push(await reading.finally(() => progress.clear()));
  }
  return members;
}

export function inspectionOf(members: readonly MemberReport[]): Inspection {
  const newest = members.some(({ isUnread }) => isUnread) ? null : newestOf(members);
  return {
    members,
    newest: newest?.folder ?? null,
    newestIndex: newest && members.indexOf(newest),
    newestHost: newest?.host ?? null,
    ...adviceFor(members, newest),
  };
}

export const inspect = async (given: readonly string[], options: InspectOptions = {}): Promise<Inspection> =>
  inspectionOf(await reportsOn(given, options));

function memberLines(member: MemberReport): string[] {
  const { myid, currentEpoch, acceptedEpoch, lastWriteAt, znodes } = member;
  const state = hasFault(member, 'noData') ? 'has no data' : member.loads ? 'loads' : 'does not load';
  const problems = [
    ...member.faults.map((fault) => `  Problem: ${fault}`),
    ...member.notes.map((note) => `  Note: ${note}`),
    '',
  ];
  if (member.isUnread) return [`${labelOf(member)}: cannot be read`, ...problems];
  const identity = [
    ...(member.isRecorder
      ? ['recorder']
      : member.report !== null && myid !== null
        ? []
        : [`myid ${myid ?? 'none'}`]),
    `currentEpoch ${currentEpoch ?? 'none'}`,
    `acceptedEpoch ${acceptedEpoch ?? 'none'}`,
  ];
  const data = [
    `last zxid ${member.lastZxid}${lastWriteAt === null ? '' : ` at ${lastWriteAt}`}`,
    ...(znodes === null ? [] : [counted(znodes, 'znode')]),
    ...(member.isPartial ? ['only a part of the tree'] : []),
  ];
  return [
    `${labelOf(member)}: ${state}`,
    ...(member.folder.endsWith('.cfg') ? member.folders.map((folder) => `  ${folder}`) : []),
    ...(member.report !== null && member.inspectedAt !== null
      ? [`  inspected at ${member.inspectedAt}`]
      : []),
    `  ${identity.join(', ')}`,
    ...(hasData(member) ? [`  ${data.join(', ')}`] : []),
    ...problems,
  ];
}

export function inspectionLines({ members, newestIndex, action, warnings, steps }: Inspection): string[] {
  const newest = newestIndex === null ? null : members[newestIndex]!;
  return [
    ...members.flatMap(memberLines),
    newest === null
      ? members.some(({ isUnread }) => isUnread)
        ? 'The newest data is unknown.'
        : 'No folder has data.'
      : `${action === 'check' ? 'Highest epoch' : 'Newest data'}: ${labelOf(newest)}, up to ${newest.lastZxid}`,
    ...warnings.map((warning) => `Warning: ${warning}`),
    '',
    'Next steps:',
    ...steps.flatMap(({ text, commands }, index) => [
      `${index + 1}. ${text}`,
      ...commands.flatMap((command) => command.split(/(?<= &&)\n/)).map((line) => `     ${line}`),
    ]),
  ].map(printable);
}

function byteCountOf(text: string): number {
  const count = /^(\d{1,10}|0x[0-9a-f]{1,8})$/i.test(text) ? Number(text) : 0;
  if (count < 1 || count >= 2 ** 31)
    throw new InvalidArgumentError('It must be a number of bytes from 1 to 2147483647, such as 4194304.');
  return count;
}

export function addInspect(recover: Command, { out, markFailed }: CommandShell): void {
  recover
    .command('inspect')
    .description("check stopped members' data folders, and name the newest data and the next step")
    .argument(
      '<folder...>',
      "a dataDir, a zoo.cfg, a recorder's folder, or a file with --json output (- is standard input)",
    )
    .option(
      '--log-dir <dir>',
      'the dataLogDir, if it is a separate folder; once for each folder',
      (text: string, before: readonly string[] = []) => [...before, text],
    )
    .option('--max-buffer <bytes>', "the members' jute.maxbuffer (default: 1048575)", byteCountOf)
    .option('--json', 'one JSON object')
    .action(async (given: string[], options: InspectOptions & { readonly json?: boolean }) => {
      const inspection = await inspect(given, options);
      for (const line of options.json ? [JSON.stringify(inspection)] : inspectionLines(inspection))
        out.line(line);
      // A recovery collects each member's report, also that of a lost volume. The call that compares them is the check.
      const isOneReport = options.json === true && inspection.members.length === 1;
      if (!isOneReport && inspection.members.every(hasNoFiles)) markFailed();
    });
}
