import fs from 'node:fs';
import type { Command } from 'commander';
import { memberName, parseConnectionString, type Member } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { planStart } from '@/lib/data/recovery/election';
import { StorageError } from '@/server/storage/errors';
import { clientTls } from '../cli/client-tls';
import { withClientOptions, type AuthParser, type CommandShell } from '../data/backup-commands';
import {
  openClusterClient,
  type ClusterClientHandle,
  type ClusterClientOptions,
} from '../data/cluster-client';
import { counted, Progress } from '../data/progress';
import { reportsOn } from './inspect';
import { hasFault, hasNoFiles, labelOf, type MemberReport } from './inspect-report';
import { printable } from './printable';
import { inclusionOf, type Inclusion } from './verify-against';
import {
  compareDigests,
  countProblems,
  namesOf,
  roleProblems,
  statusOf,
  type DigestCheck,
  type Keys,
  type MemberStatus,
} from './verify-members';
import { compareMembers, OutOfSyncError, type TreeComparison, type TreeReader } from './verify-trees';

/** `zkData recover verify`: whether running members form one ensemble, and serve the same data. It changes no znode. */

interface VerifyOptions extends Omit<ClusterClientOptions, 'server'> {
  /** Stopped members' folders, or reports on them, whose data the serving members must have. */
  readonly against?: readonly string[];
  readonly logDir?: readonly string[];
}

interface FolderCheck extends Inclusion {
  readonly folder: string;
}

interface Verification extends Omit<TreeComparison, 'userZnodes' | 'pzxidOnly'> {
  /** Every member serves, and nothing that could be read differs. */
  readonly same: boolean;
  readonly members: readonly MemberStatus[];
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
  readonly digest: DigestCheck | null;
  readonly against: readonly FolderCheck[];
}

/** Long enough for an election. */
const silenceMsMax = 20_000;
const unreadShownMax = 10;
/** A znode in a `multiRead` costs a member far less than a request of its own. */
const multiReadGain = 4;

const notCompared: TreeComparison = {
  compared: 0,
  userZnodes: 0,
  differences: [],
  isCutShort: true,
  pzxidOnly: 0,
  unreadCount: 0,
  unread: [],
};

class MemberError extends Error {}

function readerOf({ name, pace, run }: ClusterClientHandle): TreeReader {
  const request = async <Result>(work: (client: ZooKeeperClient) => Promise<Result>): Promise<Result> => {
    try {
      return await run((client) =>
        work(client).catch((error: unknown) => {
          // Another attempt would be refused too.
          throw isConnectionFault(error, 'authFailed')
            ? new StorageError(`${name} refused the credentials.`)
            : error;
        }),
      );
    } catch (error) {
      if (error instanceof StorageError) throw error;
      throw new MemberError(`${name} could not be read: ${(error as Error).message}.`, { cause: error });
    }
  };
  return {
    name,
    sync: () => request(async (client) => (await client.sync('/')).zxid),
    readSmallValues: (paths) =>
      request(async (client) => {
        await pace.wait(client.hasMultiRead ? paths.length / multiReadGain : paths.length);
        return client.hasMultiRead
          ? client.multiGetData(paths)
          : (await client.readEach('getData', paths)).results;
      }),
    async read(op, paths) {
      await pace.wait(paths.length);
      return request(async (client) => (await client.readEach(op, paths)).results);
    },
  };
}

async function compareTrees(
  members: readonly Member[],
  stopped: readonly MemberReport[],
  options: VerifyOptions,
): Promise<[TreeComparison, FolderCheck[]]> {
  const handles: ClusterClientHandle[] = [];
  using closing = new DisposableStack();
  const progress = new Progress();
  const open = (member: Member): TreeReader => {
    handles.push(
      closing.use(openClusterClient({ ...options, server: memberName(member), silenceMsMax }, false)),
    );
    return readerOf(handles.at(-1)!);
  };
  try {
    const readers = members.map(open);
    await Promise.all(readers.map((reader) => reader.sync()));
    await Promise.all(handles.map((handle) => handle.tryMultiRead()));
    // A new session is a transaction. So two ensembles that were built from one source no longer have the same zxid.
    await open(members[0]!).sync();
    const against: FolderCheck[] = [];
    for (const one of stopped)
      against.push({ folder: labelOf(one), ...(await inclusionOf(one, readers[0]!)) });
    const onProgress = (count: number): void => progress.show(`Compared ${counted(count, 'znode')}`);
    return [await compareMembers(readers, onProgress), against];
  } finally {
    progress.clear();
  }
}

function inclusionProblem({ folder, verdict, reasons, mayBeUnacknowledged }: FolderCheck): string[] {
  if (verdict === 'included') return [];
  const finding =
    verdict === 'missing'
      ? `The serving members lack data of ${folder}`
      : `It is not known whether the serving members have the data of ${folder}`;
  const doubt = mayBeUnacknowledged
    ? ' If it was the leader when it lost its quorum, its last writes may never have been acknowledged.'
    : '';
  return [
    `${finding}: ${reasons.join('; ')}.${doubt} Keep that folder, and do not start a member with it yet. Inspect all members together with zkData recover inspect. They may keep running.`,
  ];
}

/** This command sees no disk, so any member that does not serve may have writes that the others lack. */
function startWarning(members: readonly MemberStatus[]): string[] {
  const voters = members.map(
    (status) => ({ status, state: status.serves ? 'serving' : 'stopped', data: null }) as const,
  );
  const { unseen, order } = planStart(voters);
  if (unseen.length === 0) return [];
  const step =
    order.kind === 'join'
      ? 'run this command on the serving members with --against FOLDER'
      : 'inspect them together with zkData recover inspect';
  return [
    `Before you start ${namesOf(unseen.map(({ status }) => status))}, copy the data folders, and ${step}.`,
  ];
}

/** A wrong path must not pass for a member that has nothing to lose. */
async function stoppedMembers({ against = [], logDir = [] }: VerifyOptions): Promise<MemberReport[]> {
  if (against.length === 0 && logDir.length > 0) throw new StorageError('--log-dir needs --against.');
  const absent = [...against, ...logDir].find((one) => one !== '-' && !fs.existsSync(one));
  if (absent !== undefined) throw new StorageError(`${absent} does not exist.`);
  const members = await reportsOn(against, { logDir });
  const unread = members.find(({ isUnread }) => isUnread);
  if (unread !== undefined) throw new StorageError(unread.faults.join(' '));
  return members;
}

/** Only a myid shows that an empty folder is that of a member, which then has nothing to lose. */
function wrongFolderProblem(member: MemberReport): string[] {
  if (!hasNoFiles(member) || member.myid !== null) return [];
  return [
    `${labelOf(member)} has no data and no myid. Check the path. If the member has lost its volume, it has nothing to compare: leave out --against.`,
  ];
}

function folderWarnings(member: MemberReport): string[] {
  if (hasFault(member, 'noData')) return [`${labelOf(member)} has no data to compare.`];
  if (BigInt(member.seenZxid) > BigInt(member.lastZxid) || member.isPartial)
    return [`${labelOf(member)} is damaged, and was compared only as far as it can be read. Keep its copy.`];
  return member.logs === 0 && !member.mayHaveLogDir
    ? [
        `No transaction logs were found for ${labelOf(member)}. If it has a dataLogDir, pass it with --log-dir.`,
      ]
    : [];
}

function warningsFor(members: readonly MemberStatus[], trees: TreeComparison): string[] {
  const { userZnodes, isCutShort, pzxidOnly, unreadCount, unread } = trees;
  const warnings: string[] = [];
  if (userZnodes === 0 && unreadCount === 0 && !isCutShort)
    warnings.push(
      'The tree is empty. If it should have data, empty members may have elected a leader: do not start the member that still has the data.',
    );
  if (members.every(({ mode }) => mode === 'follower' || mode === 'observer'))
    warnings.push('The leader is not among these members, so it was not compared.');
  if (unreadCount > 0) {
    const paths = unread.slice(0, unreadShownMax).join(', ') + (unreadCount > unreadShownMax ? ', …' : '');
    warnings.push(
      `The values and descendants of ${counted(unreadCount, 'znode')} could not be read, and were not compared: ${paths}. Pass credentials with --auth.`,
    );
  }
  if (pzxidOnly > 0)
    warnings.push(`Only the pzxid differs in ${counted(pzxidOnly, 'znode')}. The data is the same.`);
  return warnings;
}

function keysOf({ clientConfiguration }: VerifyOptions): Keys {
  const tls = clientTls(clientConfiguration ?? null, process.env);
  return tls && { ...(tls.cert !== null && { cert: tls.cert }), ...(tls.key !== null && { key: tls.key }) };
}

function membersIn(given: string): readonly Member[] {
  const connection = parseConnectionString(given);
  if (typeof connection === 'string') throw new StorageError(`${withoutPassword(given)}: ${connection}.`);
  if (connection.chroot === '') return connection.members;
  throw new StorageError(`Whole trees are compared. Leave the chroot ${connection.chroot} out.`);
}

export async function verifyMembers(given: string, options: VerifyOptions): Promise<Verification> {
  const all = membersIn(given);
  const keys = keysOf(options);
  const stopped = await stoppedMembers(options);
  const members = await Promise.all(all.map((member) => statusOf(member, keys)));
  const serving = all.filter((_, at) => members[at]!.serves);
  const split = roleProblems(members.filter(({ serves }) => serves));
  const problems = members.flatMap(({ member, reason }) =>
    reason ? `${member} does not serve: ${reason}.` : [],
  );
  problems.push(...split);
  let trees = notCompared;
  let against: FolderCheck[] = [];
  try {
    if (serving.length > 0 && split.length === 0)
      [trees, against] = await compareTrees(serving, stopped, options);
  } catch (error) {
    if (!(error instanceof MemberError || error instanceof OutOfSyncError)) throw error;
    problems.push(error.message);
  }
  problems.push(...against.flatMap(inclusionProblem));
  problems.push(...stopped.flatMap(wrongFolderProblem));
  const hasHidden = trees.unreadCount > 0 && serving.length > 1;
  const digest = hasHidden ? await compareDigests(serving, keys) : null;
  if (digest?.isSame === false) problems.push(`The digests of the whole trees differ at ${digest.zxid}.`);
  if (hasHidden) problems.push(...(await countProblems(serving, keys)));
  const { compared, differences, isCutShort, unreadCount, unread } = trees;
  const same = problems.length + differences.length === 0;
  const warnings = [
    ...warningsFor(members, trees),
    ...stopped.flatMap(folderWarnings),
    ...(against.length === 0 ? startWarning(members) : []),
  ];
  return {
    same,
    members,
    compared,
    differences,
    isCutShort,
    unreadCount,
    unread,
    digest,
    against,
    problems,
    warnings,
  };
}

function verdictOf({ same, members, differences, isCutShort, unreadCount }: Verification): string {
  if (differences.length > 0)
    return `The members differ in ${isCutShort ? 'at least ' : ''}${counted(differences.length, 'znode')}.`;
  if (!same) return 'Verification failed.';
  if (members.length === 1) return 'The member serves. Name all members to compare their data.';
  const scope = unreadCount > 0 ? ', as far as it could be read' : '';
  return `All ${members.length} members serve the same data${scope}.`;
}

function verificationLines(result: Verification): string[] {
  const { members, differences, problems, warnings, digest, against } = result;
  return [
    ...members.map(({ member, serves, mode, zxid, znodes }) =>
      znodes === null
        ? `${member}: ${serves ? 'srvr is not allowed' : 'not serving'}`
        : `${member}: ${mode}, zxid ${zxid}, ${counted(znodes, 'znode')}`,
    ),
    ...differences.flatMap(({ path, aspect, values }) => [
      `${path} differs (${aspect}):`,
      ...Object.entries(values).map(([member, value]) => `  ${member}: ${value}`),
    ]),
    ...problems.map((problem) => `Problem: ${problem}`),
    ...warnings.map((warning) => `Warning: ${warning}`),
    ...(digest?.isSame === true ? [`The digests of the whole trees are the same at ${digest.zxid}.`] : []),
    ...against
      .filter(({ verdict }) => verdict === 'included')
      .map(({ folder }) => `No write that can be read in ${folder} was found missing.`),
    verdictOf(result),
  ].map(printable);
}

export function addVerify(recover: Command, authOf: AuthParser, { out, markFailed }: CommandShell): void {
  const command = recover
    .command('verify')
    .description('check that running members form one ensemble, and serve the same data')
    .argument('<members...>', 'host:port,host:port');
  const add = (text: string, before: readonly string[] = []): string[] => [...before, text];
  withClientOptions(command, authOf)
    .option(
      '--against <folder>',
      "also check that they have a stopped member's data: a dataDir, zoo.cfg or report",
      add,
    )
    .option('--log-dir <dir>', 'the dataLogDir, if it is a separate folder; once for each --against', add)
    .option('--json', 'one JSON object')
    .action(async (given: string[], options: VerifyOptions & { readonly json?: boolean }) => {
      const result = await verifyMembers(given.join(','), options);
      for (const line of options.json ? [JSON.stringify(result)] : verificationLines(result)) out.line(line);
      if (!result.same) markFailed();
    });
}
