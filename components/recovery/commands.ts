import type { RecoveryMember } from '@/lib/api/recovery';
import { shellWord } from '@/lib/base/shell-line';

/** The shell commands of docs/operate/recovery.md, with a cluster's values. None of them deletes anything. Pure. */

/** A value that the console does not know. The shell refuses the command until the variable is set. */
export type Variable = 'ZOO_CFG' | 'DATA' | 'LOGS' | 'ID' | 'IDS' | 'MEMBERS' | 'SOURCE' | 'AT' | 'ZIP';

export const placeholderOf = (name: Variable): string => `"\${${name}:?}"`;

export interface Command {
  /**
   * Where to run it: on a member's host, on the console's, on any with the files or the access that it needs, or on the
   * members' hosts in the order that `inspect` has printed.
   */
  readonly on: RecoveryMember | 'console' | 'any' | 'ordered';
  readonly text: string;
  readonly variables: readonly Variable[];
}

type Part = Pick<Command, 'text' | 'variables'>;

const value = (text: string | null, name: Variable): Part =>
  text === null ? { text: placeholderOf(name), variables: [name] } : { text: shellWord(text), variables: [] };

/** Quotes each text in the template, and inserts parts unchanged. */
function sh(literals: TemplateStringsArray, ...values: readonly (string | Part)[]): Part {
  const parts = values.map((one) =>
    typeof one === 'string' ? { text: shellWord(one), variables: [] } : one,
  );
  return {
    text: String.raw({ raw: literals }, ...parts.map(({ text }) => text)),
    variables: [...new Set(parts.flatMap(({ variables }) => variables))],
  };
}

const nothing = sh``;
const chain = (parts: readonly Part[]): Part => parts.reduce((all, part) => sh`${all} &&\n${part}`);

const idIn = ({ serverId }: RecoveryMember): string | null =>
  /^\d+$/.test(serverId ?? '') ? serverId : null;
const dataOf = (member: RecoveryMember): Part => value(member.dataDir, 'DATA');
const logsOf = (member: RecoveryMember): Part => value(member.dataLogDir, 'LOGS');
const hasOneFolder = ({ dataDir, dataLogDir }: RecoveryMember): boolean =>
  dataDir !== null && dataDir === dataLogDir;

const folderArguments = (member: RecoveryMember): Part =>
  hasOneFolder(member) ? dataOf(member) : sh`${dataOf(member)} --log-dir ${logsOf(member)}`;

const foldersOf = (member: RecoveryMember): Part[] =>
  hasOneFolder(member) ? [dataOf(member)] : [dataOf(member), logsOf(member)];

/** `version-2/.` copies the files even if that folder is a link. Both variables may name one folder. */
export function backupCommand(member: RecoveryMember): Command {
  const copies = foldersOf(member).map(
    (dir) =>
      sh`{ [ ! -d ${dir}/version-2 ] || [ -d ${dir}/$copy ] || cp -pR ${dir}/version-2/. ${dir}/$copy; }`,
  );
  return { on: member, ...chain([sh`copy=version-2.copy-$(date +%s)`, ...copies]) };
}

export const serverCommand = (action: 'start' | 'stop', on: Command['on']): Command => ({
  on,
  ...sh`zkServer.sh ${action} ${value(null, 'ZOO_CFG')}`,
});

export const inspectCommand = (member: RecoveryMember): Command => ({
  on: member,
  ...sh`zkData recover inspect ${folderArguments(member)}`,
});

/** One report per member, and the command that compares them. */
export function reportCommands(members: readonly RecoveryMember[]): Command[] {
  const reports = members.map((member) => ({
    on: member,
    ...sh`${inspectCommand(member)} --json > member-${value(idIn(member), 'ID')}.json`,
  }));
  return [...reports, { on: 'any', ...sh`zkData recover inspect member-*.json` }];
}

export interface BuildRequest {
  readonly members: readonly RecoveryMember[];
  /** A member, a folder on the console's host, or null for a file of the user's. */
  readonly source: RecoveryMember | string | null;
  readonly out: string;
  /** In epoch ms. Null if the user has yet to choose it, and undefined for the newest state. */
  readonly at?: number | null;
  readonly epoch: number | null;
}

const hostOfBuild = ({ source }: BuildRequest): Command['on'] =>
  source === null ? 'any' : typeof source === 'string' ? 'console' : source;

/** A dry run, and then the build. */
export function buildCommands(request: BuildRequest): Command[] {
  const { members, source, out, at, epoch } = request;
  const ids = members.map(idIn);
  const from =
    source === null || typeof source === 'string' ? value(source, 'SOURCE') : folderArguments(source);
  const time = typeof at === 'number' ? new Date(at).toISOString().replace('.000Z', 'Z') : null;
  const until = at === undefined ? nothing : sh` --at ${value(time, 'AT')}`;
  const above = epoch === null ? nothing : sh` --epoch ${String(epoch)}`;
  const list = value(ids.includes(null) ? null : ids.join(), 'IDS');
  const build = sh`zkData recover build ${from} --out ${out} --ids ${list}${until}${above}`;
  const on = hostOfBuild(request);
  return [
    { on, ...sh`${build} --dry-run` },
    { on, ...build },
  ];
}

/** `mkdir` refuses an existing folder, in which the files of two builds would mix. */
export const unpackCommand = (out: string): Command => ({
  on: 'any',
  ...sh`mkdir ${out} && unzip ${value(null, 'ZIP')} -d ${out}`,
});

/** scp passes remote paths through a shell in some versions only, so no quoting is right for all. */
export const isValidOut = (folder: string): boolean => /^(\/[\w.-]+)+$/.test(folder);

/** Copies each member's folder from the host of the build. `isLocal`: the members run on the console's host. */
export function copyCommands(request: BuildRequest, isLocal: boolean): Command[] {
  const { members, out } = request;
  const on = hostOfBuild(request);
  const isThere = (host: string) => isLocal || (typeof on !== 'string' && on.host === host);
  return members
    .filter(({ host }) => !isThere(host))
    .map((member) => {
      const { host } = member;
      const target = `${host.includes(':') ? `[${host}]` : host}:${out}/`;
      const id = value(idIn(member), 'ID');
      return { on, ...sh`ssh -- ${host} mkdir -p ${out} && scp -r -- ${out}/${id} ${target}` };
    });
}

const moveAside = (member: RecoveryMember): Part[] =>
  foldersOf(member).map(
    (dir) => sh`{ [ ! -d ${dir}/version-2 ] || mv ${dir}/version-2 ${dir}/version-2.$(date +%s); }`,
  );

export const setAsideCommand = (member: RecoveryMember): Command => ({
  on: member,
  ...chain([...moveAside(member), ...foldersOf(member).map((dir) => sh`mkdir -p ${dir}/version-2`)]),
});

/** On Debian, `myid` is a link to a file that only root can write. */
function ensureId(member: RecoveryMember): Part[] {
  const file = sh`${dataOf(member)}/myid`;
  const id = value(idIn(member), 'ID');
  return [
    sh`{ [ -e ${file} ] || echo ${id} > ${file}; }`,
    sh`{ [ "$(cat ${file})" -eq ${id} ] || ! echo "myid must contain" ${id} >&2; }`,
  ];
}

/** It moves nothing until the new folder is complete on the member's disk, because that would leave an empty member. */
export function installCommand(member: RecoveryMember, out: string, isStandalone: boolean): Command {
  const built = sh`${out}/${value(idIn(member), 'ID')}/version-2`;
  const data = dataOf(member);
  const parts = [
    sh`ls ${built}/snapshot.*`,
    sh`mkdir -p ${data}`,
    ...(isStandalone ? [] : ensureId(member)),
    sh`new=${data}/version-2.new-$(date +%s)`,
    sh`cp -R ${built}/. "$new"`,
    ...moveAside(member),
    sh`mv "$new" ${data}/version-2`,
    ...(hasOneFolder(member) ? [] : [sh`mkdir -p ${logsOf(member)}/version-2`]),
  ];
  return { on: member, ...chain(parts) };
}

export function verifyCommand(members: readonly RecoveryMember[]): Command {
  const addresses = members.map(({ address }) => address);
  const list = addresses.length === 0 || addresses.includes(null) ? null : addresses.join();
  return { on: 'any', ...sh`zkData recover verify ${value(list, 'MEMBERS')}` };
}

/** It fails if the `serving` members lack data that the stopped `member` has. */
export const compareCommand = (member: RecoveryMember, serving: readonly RecoveryMember[]): Command => ({
  on: member,
  ...sh`${verifyCommand(serving)} --against ${folderArguments(member)}`,
});
