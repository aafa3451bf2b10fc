import { type Command, InvalidArgumentError } from 'commander';
import { BackupError } from '@/lib/data/backup/error';
import { isKeeperError } from '@/lib/protocol/errors';
import { StorageError } from '@/server/storage/errors';
import { failureText } from '@/lib/shell/text';
import { runBackup, runCheckBackup, type BackupOptions, type CheckOptions } from './backup-cluster';
import type { LineOutput } from './output';
import { runApply, type ApplyOptions } from './plan-commands';
import { counted } from './progress';
import { runRestore, type RestoreOptions } from './restore-cluster';

/** The commands of zkData that speak to a running cluster: backup, restore, check-backup. */

export interface CommandShell {
  readonly out: LineOutput;
  readonly complain: (sentence: string) => void;
  /** Called where something is not as it should be. */
  readonly wrong: () => void;
}

/** As the console's: a small part of what a member serves. */
const paceDefault = 8_000;

function wholeNumber(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('It must be a whole number, 1 or more.');
  return Number(text);
}

/** Failures of disks and members as sentences. */
async function told(work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (error instanceof BackupError)
      throw new StorageError(`${error.message[0]!.toUpperCase()}${error.message.slice(1)}.`);
    throw isKeeperError(error) ? new StorageError(failureText(error)) : error;
  }
}

function reaching(
  command: Command,
  authOf: (text: string, before: BackupOptions['auth']) => BackupOptions['auth'],
) {
  return command
    .option('-s, --server <connect>', 'host:port,host:port/chroot', 'localhost:2181')
    .option('--auth <scheme:auth>', 'credentials, such as digest:user:password; may be repeated', authOf, [])
    .option('--auth-file <file>', 'a file with credentials, one a line; ps does not show them')
    .option('--client-configuration <file>', "TLS and SASL, in the properties of Apache's client")
    .option('--pace <count>', 'requests a second at most', wholeNumber, paceDefault);
}

export function addBackupCommands(
  zkData: Command,
  authOf: Parameters<typeof reaching>[1],
  { out, complain, wrong }: CommandShell,
): void {
  reaching(
    zkData
      .command('backup')
      .description('write subtrees of a running cluster to a file, and check it')
      .argument('[path...]', 'the subtrees; the whole tree without any'),
    authOf,
  )
    .option('--folder <dir>', 'where the backup gets a name of its own')
    .option('--file <file>', 'its whole name instead; - is standard output')
    .option('--keep <count>', 'remove older backups of the same kind from the folder', wholeNumber)
    .option('--name <word>', 'what the cluster is called in the backup and its name', 'zookeeper')
    .action((paths: string[], options: BackupOptions) =>
      told(async () => {
        const { unread, masked } = await runBackup(paths, options, out);
        if (unread > 0)
          complain(
            `Not readable with these credentials: ${counted(unread, 'znode')}, and what is below (--auth).`,
          );
        if (masked > 0)
          complain(
            `Digests that only ADMIN may read: in the ACL of ${counted(masked, 'znode')} (--auth). A restore leaves these out.`,
          );
        if (unread + masked > 0) wrong();
      }),
    );
  reaching(
    zkData
      .command('restore')
      .description('bring a backup back into a running cluster; says first what it will do')
      .argument('<file>', 'a backup by this command or the console'),
    authOf,
  )
    .option('--to <path>', 'the znode that it becomes, in place of the one that was backed up')
    .option(
      '--overwrite',
      'replace values and ACLs that differ; without it nothing is changed where one does',
    )
    .option('--dry-run', 'only say what would be done')
    .action((file: string, options: RestoreOptions) =>
      told(async () => {
        if ((await runRestore(file, options, out)) > 0) wrong();
      }),
    );
  reaching(
    zkData
      .command('apply')
      .description(
        'make the changes of a plan that compare or the console wrote, over the versions that it names',
      )
      .argument('<file>', 'the plan'),
    authOf,
  )
    .option('--to <path>', 'the znode that its paths are below, in place of the one that was compared')
    .option('--dry-run', 'only say what would be done')
    .action((file: string, options: ApplyOptions) =>
      told(async () => {
        if ((await runApply(file, options, out)) > 0) wrong();
      }),
    );
  zkData
    .command('check-backup')
    .description('read backups to their ends: checksums, counts, age')
    .argument('<place...>', 'backups, or folders of them')
    .option('--max-age-hours <count>', 'the newest good one must not be older', wholeNumber)
    .action((places: string[], options: CheckOptions) =>
      told(async () => {
        if ((await runCheckBackup(places, options, out)) > 0) wrong();
      }),
    );
}
