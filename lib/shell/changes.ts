import type { ChangeResponse } from '@/lib/api/changes';
import type { AclEntry } from '@/lib/api/common';
import type { CommandList } from '@/lib/api/commands';
import type { QuotaLimits } from '@/lib/api/quotas';
import type { ReconfigRequest } from '@/lib/api/reconfig';
import type { CreateNodeRequest } from '@/lib/api/znodes';
import { parseLimits } from '@/lib/protocol/quota';
import { decodeText, fromBase64 } from '@/lib/data/values/bytes';
import { wordsOf, type CommandWords } from './lines';

/** Converts a change to zkCli commands, or reports why no command would do exactly the same. */

/** Linux limits each argument to 128 KiB. */
export const commandValueBytesMax = 65_536;

export const commandListOf = (...commands: CommandWords[]): CommandList => ({
  commands: commands.map((words) => [...words]),
  why: null,
});
export const noCommandsBecause = (why: NonNullable<CommandList['why']>): CommandList => ({
  commands: [],
  why,
});

export const joinCommandLists = (lists: readonly CommandList[]): CommandList =>
  lists.find(({ why }) => why !== null) ?? commandListOf(...lists.flatMap(({ commands }) => commands));

export const bytesOf = (base64: string | null): Uint8Array | null =>
  base64 === null ? null : fromBase64(base64);

/** Rejects control characters, because they do not survive a clipboard and a terminal. */
function withText(data: Uint8Array | null, make: (text: string) => CommandList): CommandList {
  if (data !== null && data.length > commandValueBytesMax) return noCommandsBecause('tooLarge');
  const text = data && decodeText(data);
  return text === null || /(?![\n\t])\p{Cc}/u.test(text) ? noCommandsBecause('noText') : make(text);
}

const letters = { CREATE: 'c', DELETE: 'd', READ: 'r', WRITE: 'w', ADMIN: 'a' } as const;
const open = 'world:anyone:cdrwa';

function entryText({ scheme, id, permissions }: AclEntry): string {
  const given = Object.entries(letters).filter(([name]) => permissions.some((one) => one === name));
  return `${scheme}:${id}:${given.map(([, letter]) => letter).join('')}`;
}

/** zkCli splits an ACL at every comma, even inside a certificate's name. */
function withAcl(acl: readonly AclEntry[] | null, make: (text: string) => CommandList): CommandList {
  const entries = acl?.map(entryText) ?? [open];
  return entries.some((entry) => /[,\p{Cc}]/u.test(entry))
    ? noCommandsBecause('acl')
    : make(entries.join(','));
}

type Version = number | null | undefined;
const versionArgs = (version: Version): CommandWords =>
  typeof version === 'number' ? ['-v', String(version)] : [];

export const setCommands = (path: string, data: Uint8Array | null, version: Version): CommandList =>
  withText(data, (text) => commandListOf(wordsOf('set', versionArgs(version), [path, text])));

export const aclCommands = (path: string, acl: readonly AclEntry[], version: Version): CommandList =>
  withAcl(acl, (text) => commandListOf(wordsOf('setAcl', versionArgs(version), [path, text])));

export const aclTreeCommands = (path: string, acl: readonly AclEntry[]): CommandList =>
  withAcl(acl, (text) => commandListOf(wordsOf('setAcl', ['-R'], [path, text])));

export const deleteCommands = (path: string, version?: Version): CommandList =>
  commandListOf(wordsOf('delete', versionArgs(version), [path]));

/** `parents` are created first, without data and with the same ACL. */
export function createCommands(
  { path, data, acl, mode, ttlMs }: CreateNodeRequest,
  parents: readonly string[] = [],
): CommandList {
  const isSequential = mode.includes('Sequential');
  const options = [
    ...(isSequential ? ['-s'] : []),
    ...(mode.startsWith('ephemeral') ? ['-e'] : []),
    ...(mode === 'container' ? ['-c'] : []),
    ...(mode.endsWith('Ttl') ? ['-t', String(ttlMs)] : []),
  ];
  const create = (...rest: string[]): CommandWords => wordsOf('create', options, [path, ...rest]);
  const own = withAcl(acl, (entries) => {
    if (data !== null)
      return withText(fromBase64(data), (text) =>
        commandListOf(entries === open ? create(text) : create(text, entries)),
      );
    if (entries === open) return commandListOf(create());
    // `create` only accepts an ACL after a value.
    return isSequential
      ? noCommandsBecause('noText')
      : commandListOf(create(), wordsOf('setAcl', [], [path, entries]));
  });
  const ancestors = parents.map((parent) =>
    createCommands({ path: parent, data: null, acl, mode: 'persistent' }),
  );
  return joinCommandLists([...ancestors, own]);
}

const quotaOptions = [
  ['-n', 'count'],
  ['-b', 'bytes'],
  ['-N', 'countHard'],
  ['-B', 'bytesHard'],
] as const;

export function quotaCommands(
  path: string,
  before: QuotaLimits | null,
  after: QuotaLimits | null,
): CommandList {
  if (after === null) return commandListOf(['delquota', path]);
  const changed = quotaOptions.filter(([, name]) => after[name] !== (before?.[name] ?? null));
  return commandListOf(
    ...changed.flatMap(([option, name]) =>
      after[name] === null ? [] : [['setquota', option, String(after[name]), path]],
    ),
    ...changed.flatMap(([option, name]) => (after[name] === null ? [['delquota', option, path]] : [])),
  );
}

export function reconfigCommands({ joining, leaving, version }: ReconfigRequest): CommandList {
  const lines = joining.map(({ id, peers, role, client }) => `server.${id}=${peers}:${role};${client}`);
  const option = (name: string, values: CommandWords): CommandWords =>
    values.length === 0 ? [] : [name, values.join(',')];
  return commandListOf(['reconfig', '-v', version, ...option('-add', lines), ...option('-remove', leaving)]);
}

function limitsIn(base64: string | null = null): QuotaLimits | null {
  if (base64 === null) return null;
  const limits = Object.entries(parseLimits(atob(base64)));
  return Object.fromEntries(limits.map(([name, limit]) => [name, limit < 0 ? null : limit])) as QuotaLimits;
}

export function undoCommands({
  change: { path },
  before,
  after,
  undo: { does },
}: ChangeResponse): CommandList {
  if (does === 'delete') return deleteCommands(path, after?.version);
  if (does === 'quota') return quotaCommands(path, limitsIn(after?.data), limitsIn(before?.data));
  if (before === null || (does !== 'acl' && before.dataOmitted !== null)) return noCommandsBecause('hidden');
  const { data, acl } = before;
  if (does === 'set') return setCommands(path, bytesOf(data), after?.version);
  if (acl === null) return noCommandsBecause('hidden');
  return does === 'acl'
    ? aclCommands(path, acl, after?.aversion)
    : createCommands({ path, data, acl, mode: 'persistent' });
}
