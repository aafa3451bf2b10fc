import type { ZooKeeperClient } from '@/lib/client/client';
import type { Stat } from '@/lib/protocol/data';
import { propertyPairs } from '@/lib/base/properties';
import { isStandardInput } from '@/lib/command/file-names';
import { readInputText } from '@/lib/command/input-file';
import { zooCfgText } from '@/lib/store/files/text-file';
import { systemReason } from '@/lib/command/sentence';
import { parseQuorumConfig, parseQuorumText } from '@/server/quorum/quorum-config';
import { statText } from '@/lib/shell/text';
import { CommandError, type Arguments } from '@/lib/shell/words';
import { usageOf } from '@/lib/shell/grammar';
import { dataValue, statValue, type CliResult } from './answer';

/** `config` shows the ensemble's members, and `reconfig` changes them. Versions are hexadecimal, as in Apache. */

interface Config {
  readonly data: Buffer | null;
  readonly stat: Stat;
}

function answer({ data, stat }: Config, given: Arguments, heading = ''): CliResult {
  const text = `${heading}${data === null ? 'null' : data.toString('utf8')}`;
  if (!given.flags.has('s')) return { text, value: dataValue(data) };
  return { text: `${text}\n${statText(stat)}`, value: { ...dataValue(data), ...statValue(stat) } };
}

export async function config(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const { value } = await client.getConfig(given.flags.has('w'));
  if (!given.flags.has('c')) return answer(value, given);
  return answer({ ...value, data: Buffer.from(clientAddresses(value.data?.toString('utf8') ?? '')) }, given);
}

/** Returns the version and the comma-separated client addresses. */
function clientAddresses(text: string): string {
  const { servers } = parseQuorumText(text);
  const version = /^version=(.*)$/m.exec(text)?.[1] ?? '';
  const addresses = [...servers.values()].flatMap(({ clientAddress }) =>
    clientAddress === null ? [] : [`${clientAddress.host}:${clientAddress.port}`],
  );
  return `${version} ${addresses.join(',')}`;
}

export async function reconfig(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const { values } = given;
  const joining = values.get('add')?.toLowerCase();
  const leaving = values.get('remove')?.toLowerCase();
  const file = values.get('file');
  const members = values.get('members')?.toLowerCase();
  const isWhole = file !== undefined || members !== undefined;
  if (!isWhole && joining === undefined && leaving === undefined) throw new CommandError(usageOf('reconfig'));
  if (isWhole && (joining !== undefined || leaving !== undefined))
    throw new CommandError(
      "Can't use -file or -members together with -add or -remove (mixing incremental and non-incremental modes is not allowed)",
    );
  if (file !== undefined && members !== undefined)
    throw new CommandError("Can't use -file and -members together (conflicting non-incremental modes)");
  const change = isWhole
    ? { members: file === undefined ? members! : membersOf(file) }
    : { ...(joining === undefined ? {} : { joining }), ...(leaving === undefined ? {} : { leaving }) };
  const { value } = await client.reconfig({ ...change, version: versionOf(values.get('v')) });
  return answer(value, given, 'Committed new configuration:\n');
}

function versionOf(text: string | undefined): bigint {
  if (text === undefined) return -1n;
  if (!/^[0-9a-f]{1,16}$/i.test(text))
    throw new CommandError('-v must be followed by the version of a configuration, in hexadecimal');
  return BigInt.asIntN(64, BigInt(`0x${text}`));
}

/** The server lines of a dynamic configuration file. */
function membersOf(file: string): string {
  if (isStandardInput(file) && process.stdin.readableFlowing !== null)
    throw new CommandError(
      `-file ${file} works only in a single command, because the shell reads standard input.`,
    );
  try {
    return parseQuorumConfig(propertyPairs(readInputText(file, zooCfgText))).toText();
  } catch (error) {
    throw new CommandError(`Error processing ${file}: ${systemReason(error)}`, { cause: error });
  }
}
