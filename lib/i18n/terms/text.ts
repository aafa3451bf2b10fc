import type { Translation } from '../shape';
import type { commands } from './en/commands';
import type { labels } from './en/labels';
import type { words } from './en/words';
import type { settings } from './settings';
import type { Entry } from './word';

type Settings = typeof settings;

/** For each subject: the paragraphs that apply to all its settings, and an entry for each setting. */
export type SettingTexts = {
  readonly [Group in keyof Settings]: {
    readonly title: string;
    readonly about: readonly [string, ...string[]];
    readonly entries: { readonly [Key in keyof Settings[Group]]: Entry };
  };
};

export interface TermTexts {
  readonly labels: Translation<typeof labels>;
  readonly words: Translation<typeof words>;
  readonly commands: Translation<typeof commands>;
  readonly settings: SettingTexts;
}
