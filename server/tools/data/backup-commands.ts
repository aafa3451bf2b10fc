import { type Command, InvalidArgumentError } from 'commander';
import { BackupError } from '@/lib/data/backup/error';
import { isKeeperError } from '@/lib/protocol/errors';
import { StorageError } from '@/server/storage/errors';
import { failureText } from '@/lib/shell/text';
import { runCheckBackup, type CheckOptions } from './backup-check';
import { runBackup, type BackupOptions } from './backup-cluster';
import { paceDefault } from './cluster-client';
import { newAclOption } from './live-new-acls';
import type { LineOutput } from '@/lib/command/output';
import { runApply, type ApplyOptions } from './plan-commands';
import { counted } from './progress';
import { runRestore, type RestoreOptions } from './restore-cluster';

export interface CommandShell {
  readonly out: LineOutput;
  readonly printError: (sentence: string) => void;
  /** Sets the exit code for a failed check or an incomplete result. */
  readonly markFailed: () => void;
}

const counterLimitHelp = 'how many numbers a sequence counter may advance';

function wholeNumber(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('It must be a whole number, 1 or more.');
  return Number(text);
}

async function withReadableErrors(work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (error instanceof BackupError)
      throw new StorageError(`${error.message[0]!.toUpperCase()}${error.message.slice(1)}.`);
    throw isKeeperError(error) ? new StorageError(failureText(error)) : error;
  }
}

export type AuthParser = (text: string, before: BackupOptions['auth']) => BackupOptions['auth'];

function withClusterOptions(command: Command, authOf: AuthParser): Command {
  command.option('-s, --server <connect>', 'host:port,host:port/chroot', 'localhost:2181');
  return withClientOptions(command, authOf);
}

export function withClientOptions(command: Command, authOf: AuthParser): Command {
  return command
    .option('--auth <scheme:auth>', 'credentials, such as digest:user:password; may be repeated', authOf, [])
    .option('--auth-file <file>', 'a file with credentials, one per line, so that ps does not show them')
    .option('--client-configuration <file>', "TLS and SASL, in the properties of Apache's client")
    .option('--pace <count>', 'the maximum number of requests per second', wholeNumber, paceDefault);
}

export function addBackupCommands(
  zkData: Command,
  authOf: AuthParser,
  { out, printError, markFailed }: CommandShell,
): void {
  withClusterOptions(
    zkData
      .command('backup')
      .description('write subtrees of a running cluster to a file, and check it')
      .argument('[path...]', 'the subtrees (default: the whole tree)'),
    authOf,
  )
    .option('--folder <dir>', 'write into this folder, with a generated file name')
    .option('--file <file>', 'write to this file instead; - is standard output')
    .option(
      '--keep <count>',
      'keep this many backups of the same kind, and the last one before a data loss',
      wholeNumber,
    )
    .option(
      '--exclude <pattern>',
      'leave out these subtrees on purpose, such as /app/secrets or /apps/*/locks; may be repeated',
      (pattern: string, before: readonly string[] = []) => [...before, pattern],
    )
    .option('--name <word>', 'the cluster name in the backup and its file name', 'zookeeper')
    .action((paths: string[], options: BackupOptions) =>
      withReadableErrors(async () => {
        const { unread, masked } = await runBackup(paths, options, out);
        if (unread > 0)
          printError(
            `Not readable with these credentials: ${counted(unread, 'znode')}, including descendants (--auth, or --exclude).`,
          );
        if (masked > 0)
          printError(
            `Digests that only ADMIN may read: in the ACL of ${counted(masked, 'znode')} (--auth). A restore leaves these out.`,
          );
        if (unread + masked > 0) markFailed();
      }),
    );
  withClusterOptions(
    zkData
      .command('restore')
      .description('restore a backup into a running cluster; prints its plan first')
      .argument('<file>', 'a backup from zkData or the console; - is standard input'),
    authOf,
  )
    .option('--to <path>', 'restore to this znode instead of the original path')
    .option(
      '--overwrite',
      'replace values and restored ACLs that differ; without it, nothing is changed if any differ',
    )
    .option(
      '--acls',
      'write the saved ACLs (default: only if the backup returns to the tree that it came from)',
    )
    .option('--no-acls', 'keep the ACLs of existing znodes, and give new ones those of their relatives')
    .addOption(newAclOption())
    .option('--counter-limit <count>', counterLimitHelp, wholeNumber)
    .option('--dry-run', 'only print what would be done')
    .action((file: string, options: RestoreOptions) =>
      withReadableErrors(async () => {
        if ((await runRestore(file, options, out)) > 0) markFailed();
      }),
    );
  addApplyCommand(zkData, authOf, { out, markFailed });
  zkData
    .command('check-backup')
    .description('verify backups: checksums, counts, unread znodes, age, lost data')
    .argument('<place...>', 'backups, or folders of them; - is standard input')
    .option('--max-age-hours <count>', 'the maximum age of the newest good backup', wholeNumber)
    .option('--fail-on-deletions', 'also exit with 1 if clients have deleted most znodes')
    .action((locations: string[], options: CheckOptions) =>
      withReadableErrors(async () => {
        if ((await runCheckBackup(locations, options, out)) > 0) markFailed();
      }),
    );
}

function addApplyCommand(
  zkData: Command,
  authOf: AuthParser,
  { out, markFailed }: Pick<CommandShell, 'out' | 'markFailed'>,
): void {
  withClientOptions(
    zkData
      .command('apply')
      .description('apply a plan from compare or the console, checking the versions that it names')
      .argument('<file>', 'the plan; - is standard input')
      .option(
        '-s, --server <connect>',
        'host:port,host:port/chroot (default: the cluster that was compared)',
      ),
    authOf,
  )
    .option(
      '--to <path>',
      'apply under this znode instead of the one that was compared, also in another ensemble',
    )
    .option('--counter-limit <count>', counterLimitHelp, wholeNumber)
    .option('--dry-run', 'only print what would be done')
    .action((file: string, options: ApplyOptions) =>
      withReadableErrors(async () => {
        if ((await runApply(file, options, out)) > 0) markFailed();
      }),
    );
}
