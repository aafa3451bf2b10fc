import type { commands } from './en/commands';
import type { words } from './en/words';
import { settingOf, type SettingId } from './settings';

/** What can be explained: a word, a four-letter word or a setting. */
type Words = typeof words;
export type WordId = { [Group in keyof Words]: keyof Words[Group] }[keyof Words];
export type CommandId = keyof typeof commands;
export type TermId = WordId | `4lw.${CommandId}` | `cfg.${SettingId}`;

/** Names in the answer of `conf` that zoo.cfg does not have, or has otherwise. */
const answered: ReadonlyMap<string, TermId> = new Map([
  ['dataDirSize', 'cfg.dataDir'],
  ['dataLogSize', 'cfg.dataLogDir'],
  ['serverId', 'serverId'],
  ['electionPort', 'cfg.server.N'],
  ['quorumPort', 'cfg.server.N'],
]);

/** What explains a setting as members name it; null where nothing does. */
export function termOfSetting(name: string): TermId | null {
  const setting = settingOf(name);
  return setting === null ? (answered.get(name) ?? null) : `cfg.${setting}`;
}
