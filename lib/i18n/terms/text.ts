import type { commands } from './en/commands';
import type { labels } from './en/labels';
import type { words } from './en/words';
import type { settings } from './settings';
import type { Word, Entry } from './word';

/** The same keys in another language. */
export type Translated<Source> = {
  readonly [Key in keyof Source]: Source[Key] extends string
    ? string
    : Source[Key] extends Word
      ? Word
      : Source[Key] extends Entry
        ? Entry
        : Translated<Source[Key]>;
};

type Settings = typeof settings;

/** For each subject: the paragraphs that apply to all its settings, and an entry for each setting. */
export type SettingTexts = {
  readonly [Group in keyof Settings]: {
    readonly title: string;
    readonly about: readonly [string, ...string[]];
    readonly entries: { readonly [Key in keyof Settings[Group]]: Entry };
  };
};

/** All explanations in one language. */
export interface Texts {
  readonly labels: Translated<typeof labels>;
  readonly words: Translated<typeof words>;
  readonly commands: { readonly [Key in keyof typeof commands]: Entry };
  readonly settings: SettingTexts;
}
