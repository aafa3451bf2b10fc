import path from 'node:path';
import { Command } from 'commander';
import { refuseDash } from '@/lib/command/file-names';
import { formatConnectionString, parseConnectionString, type Member } from '@/lib/base/connection-string';
import { kerberosEntry, kerberosSettingsOf, type KerberosSettings } from '@/lib/config/kerberos-schema';
import { checkKerberos, type CheckStep } from '@/lib/connect/kerberos-check/check';
import type { ConnectionTls } from '@/lib/client/tls';
import { readForeignFile } from '@/lib/store/files/text-file';
import { describeConfigIssue } from '@/lib/config/errors';
import { print } from '@/lib/command/output';
import { StartupError } from '../startup-error';
import { readConfig, withoutStack } from '../read-config';
import { command, type CliContext } from './accounts';

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly cluster?: string;
  readonly connect?: string;
  readonly keytab?: string;
  readonly principal?: string;
  readonly ticketCache?: string | true;
  readonly jaas?: string;
  readonly krb5Conf?: string;
  readonly service?: string;
}

export function kerberosCommand(context: CliContext): Command {
  const test = command('test', 'walks through a login step by step; exits with 0 if it works, else with 1')
    .option('--cluster <id>', 'a cluster of the configuration, with its kerberos settings')
    .option('--connect <members>', 'members to test instead of the configured ones, as host:port,host:port')
    .option('--keytab <file>', 'logs in with a keytab')
    .option('--ticket-cache [file]', 'logs in with the tickets of kinit')
    .option('--jaas <file>', 'logs in with the Client section of a JAAS file')
    .option('--principal <name>', 'the principal to log in as; by default the only one in the keytab')
    .option('--krb5-conf <file>', 'the file to use instead of /etc/krb5.conf')
    .option('--service <name>', 'the first part of the principals of members; by default zookeeper')
    .action((options: Options) => testKerberos(context, options));
  return new Command('kerberos').description('logins by Kerberos').addCommand(test);
}

interface Subject {
  readonly kerberos: KerberosSettings;
  readonly members: readonly Member[];
  readonly tls: ConnectionTls | null;
}

const titles: Readonly<Record<CheckStep['kind'], string>> = {
  settings: 'krb5.conf',
  key: 'Key',
  kdc: 'KDC and clock',
  names: 'Names',
  ticket: 'Ticket',
  login: 'Login',
};

function membersOf(connect: string): readonly Member[] {
  const connection = parseConnectionString(connect);
  if (typeof connection === 'string') throw new StartupError(`--connect ${connect}: ${connection}.`);
  return connection.members;
}

function subjectOfFlags(context: CliContext, options: Options): Subject {
  const { connect, keytab, ticketCache, jaas, principal, krb5Conf, service } = options;
  if (connect === undefined) throw new StartupError('Name the members: --connect zk1:2181, or --cluster ID.');
  const entry = kerberosEntry.safeParse({ keytab, ticketCache, jaas, principal, krb5Conf, service });
  if (!entry.success) throw new StartupError('Name one of --keytab, --ticket-cache and --jaas.');
  const files = {
    '--keytab': keytab,
    '--ticket-cache': ticketCache,
    '--jaas': jaas,
    '--krb5-conf': krb5Conf,
  };
  for (const [option, file] of Object.entries(files))
    refuseDash(option, String(file), 'a file that can be read again');
  const absolutePath = (name: string): string => path.resolve(context.workingDir, name);
  const paths = { absolutePath, readText: (name: string) => readForeignFile(absolutePath(name)) };
  const kerberos = kerberosSettingsOf(entry.data, paths);
  if (typeof kerberos === 'string') throw new StartupError(`Stopped at the key: ${kerberos}.`);
  return { kerberos, members: membersOf(connect), tls: null };
}

function subjectOfCluster(context: CliContext, options: Options, id: string): Subject {
  const { config, data, connect } = options;
  const { settings } = withoutStack(() =>
    readConfig(
      { config, data } as Parameters<typeof readConfig>[0],
      process.env,
      context.workingDir,
      context.defaultDataDir,
    ),
  );
  const disabled = settings.disabledClusters?.find((one) => one.cluster.id === id);
  if (disabled !== undefined) throw new StartupError(disabled.missing.map(describeConfigIssue).join('\n'));
  const cluster = settings.clusters.find((one) => one.id === id);
  if (cluster === undefined) throw new StartupError(`There is no cluster "${id}".`);
  const { kerberos, members, tls } = cluster;
  if (kerberos === null) throw new StartupError(`The cluster "${id}" has no kerberos settings.`);
  return {
    kerberos,
    members: connect === undefined ? members : membersOf(connect),
    tls: tls && { ...tls, key: tls.key?.reveal() ?? null },
  };
}

async function testKerberos(context: CliContext, options: Options): Promise<void> {
  const { cluster } = options;
  const { kerberos, members, tls } =
    cluster === undefined ? subjectOfFlags(context, options) : subjectOfCluster(context, options, cluster);
  print(`Login of ${kerberos.principal} at ${formatConnectionString({ members, chroot: '' })}`);
  let failed = 0;
  for await (const step of checkKerberos({ login: kerberos.login, naming: kerberos.naming, members, tls })) {
    const where = step.member === null ? '' : `${step.member}: `;
    print(`${step.isPassed ? 'ok    ' : 'FAILED'}  ${where}${titles[step.kind]}: ${step.text}`);
    if (!step.isPassed) failed += 1;
  }
  process.exitCode = failed === 0 ? 0 : 1;
}
