import type { commands } from './en/commands';
import type { words } from './en/words';
import { settingOf, type SettingId } from './settings';

/** A term is a concept, a four-letter word or a setting. */
type Concepts = typeof words;
export type WordId = { [Group in keyof Concepts]: keyof Concepts[Group] }[keyof Concepts];
export type CommandId = keyof typeof commands;
export type TermId = WordId | `4lw.${CommandId}` | `cfg.${SettingId}`;

/** Names in the reply to `conf` that are missing or different in zoo.cfg. */
const confOnlyNames: ReadonlyMap<string, TermId> = new Map([
  ['dataDirSize', 'cfg.dataDir'],
  ['dataLogSize', 'cfg.dataLogDir'],
  ['serverId', 'serverId'],
  ['electionPort', 'cfg.server.N'],
  ['quorumPort', 'cfg.server.N'],
]);

/** Returns the term that explains a setting which a member reports, or null. */
export function termOfSetting(name: string): TermId | null {
  const setting = settingOf(name);
  return setting === null ? (confOnlyNames.get(name) ?? null) : `cfg.${setting}`;
}
