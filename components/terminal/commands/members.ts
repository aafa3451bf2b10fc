import type { ConfigRole, ReconfigRequest, ReconfigResponse } from '@/lib/api/reconfig';
import { costOf, type FourLetterWord } from '@/lib/api/four-letter-words';
import { pagePaths } from '@/lib/queries/paths';
import { usageOf } from '@/lib/shell/grammar';
import { CommandError } from '@/lib/shell/words';
import { consent } from './consent';
import { TerminalRefusal, type TerminalContext, type CommandHandler } from './context';
import { printLong, printStat } from './output';
import { nodeAt, reads } from './reads';

const configPath = '/zookeeper/config';

function configText({ members, version }: Pick<ReconfigResponse, 'members' | 'version'>): string {
  const lines = members.map(
    ({ id, peers, role, client }) => `server.${id}=${peers}:${role}${client === null ? '' : `;${client}`}\n`,
  );
  return version === null ? '' : `${lines.join('')}version=${version}`;
}

function joiningOf(line: string): ReconfigRequest['joining'][number] {
  const [, id, peers, role = 'participant', client] =
    /^(?:server\.)?(\d+)=([^;]+?)(?::(participant|observer))?;(.+)$/.exec(line) ?? [];
  if (id === undefined)
    throw new CommandError(`${line} does not have the form serverId=host:port1:port2[:role];port3`);
  return { id, peers: peers!, role: role as ConfigRole, client: client! };
}

export const config: CommandHandler = async (context, args) => {
  const { cluster, send, print, watches, signal } = context;
  const { flags } = args;
  if (cluster.chroot === '' && !flags.has('c'))
    return reads.get(context, { ...args, operands: [configPath] });
  const current = await send('GET clusters/[cluster]/reconfig');
  const clients = current.members.flatMap(({ client }) => client ?? []).join(',');
  print({ text: [flags.has('c') ? `${current.version ?? ''} ${clients}` : configText(current)] });
  if (!flags.has('s') && !flags.has('w')) return;
  const { stat } = await nodeAt(context, configPath);
  if (flags.has('s')) printStat(context, stat);
  if (flags.has('w')) await watches.add(configPath, 'data', signal);
};

export const reconfig: CommandHandler = async (context, { values, flags }) => {
  const { cluster, send, print } = context;
  const href = pagePaths.members(cluster.id);
  if (values.has('file') || values.has('members')) throw new TerminalRefusal({ note: 'stepwise', href });
  const listed = (option: string): string[] => values.get(option)?.toLowerCase().split(',') ?? [];
  const joining = listed('add').map(joiningOf);
  const leaving = listed('remove');
  if (joining.length + leaving.length === 0) throw new CommandError(usageOf('reconfig'));
  const current = await send('GET clusters/[cluster]/reconfig');
  if (current.version === null) throw new TerminalRefusal({ note: 'standalone' });
  print({ text: [configText(current)] });
  print({ note: 'membersNow', href });
  const body = { joining, leaving, version: listed('v')[0] ?? current.version };
  const reason = await consent(context, true);
  const done = await send('POST clusters/[cluster]/reconfig', { body, reason, timeoutMs: 60_000 });
  print({ text: [`Committed new configuration:\n${configText(done)}`] });
  if (flags.has('s') && cluster.chroot === '') printStat(context, (await nodeAt(context, configPath)).stat);
};

export async function sendWord(
  context: TerminalContext,
  word: FourLetterWord,
  member: string,
): Promise<void> {
  const href = pagePaths.commands(context.cluster.id, { member, word });
  context.print({ text: [{ text: member, href }] });
  const reason = costOf(word) === 'mutating' ? await consent(context, true) : '';
  const { raw } = await context.send('POST clusters/[cluster]/commands', {
    body: { member, word },
    reason,
  });
  printLong(context, raw.trimEnd(), href);
}
