import { relatedOfCommands, relatedOfSettings, relatedWords } from './related';
import { onlyProperties, refusedHere, settingOf, settings, unusedHere, type SettingId } from './settings';
import type { CommandId, TermId, WordId } from './terms';
import type { TermTexts } from './text';

export interface Explanation {
  readonly id: TermId;
  readonly name: string;
  /** The name is a command or a setting, and is shown as code. */
  readonly isCode: boolean;
  readonly sentence: string;
  readonly more: readonly string[];
  readonly setting: SettingFacts | null;
  readonly related: readonly TermId[];
}

export interface SettingFacts {
  readonly defaultValue: string | null;
  /** It can be set only as a Java property, not in zoo.cfg. */
  readonly isProperty: boolean;
  /** How the bundled server treats the setting, or null if it supports it. */
  readonly bundled: 'unused' | 'refused' | null;
}

export interface TermGroup {
  readonly title: string;
  readonly terms: readonly Explanation[];
}

/** Returns all terms by subject: concepts first, then four-letter words and settings. */
export function allTerms(texts: TermTexts): readonly TermGroup[] {
  const { labels } = texts;
  const words = Object.entries(texts.words).map(([group, entries]) => ({
    title: labels.groups[group as keyof typeof texts.words],
    terms: Object.entries(entries).map(([id, [name, sentence, ...more]]): Explanation => ({
      id: id as WordId,
      name,
      isCode: false,
      sentence,
      more,
      setting: null,
      related: relatedWords[id as WordId],
    })),
  }));
  const commands = Object.entries(texts.commands).map(([word, [sentence, ...more]]): Explanation => ({
    id: `4lw.${word as CommandId}`,
    name: word,
    isCode: true,
    sentence,
    more,
    setting: null,
    related: relatedOfCommands[word as CommandId],
  }));
  const groups = Object.keys(settings) as (keyof typeof settings)[];
  return [
    ...words,
    { title: labels.groups.commands, terms: commands },
    ...groups.map((group) => ({
      title: labels.settingsOf.replace('{group}', texts.settings[group].title),
      terms: settingsOf(texts, group),
    })),
  ];
}

function settingsOf(texts: TermTexts, group: keyof typeof settings): readonly Explanation[] {
  const { about, entries } = texts.settings[group];
  const defaults: Readonly<Record<string, string | null>> = settings[group];
  return Object.entries<readonly [string, ...string[]]>(entries).map(([name, [sentence, ...more]]) => {
    const id = name as SettingId;
    return {
      id: `cfg.${id}` as const,
      name,
      isCode: true,
      sentence,
      more: [...more, ...about],
      setting: {
        defaultValue: defaults[name] ?? null,
        isProperty: onlyProperties.has(id),
        bundled: refusedHere.has(id) ? 'refused' : unusedHere.has(id) ? 'unused' : null,
      },
      related: relatedOfSettings[group],
    };
  });
}

/** Returns the matching terms as one group, name matches first. An empty search returns all groups. */
export function findTerms(groups: readonly TermGroup[], typed: string): readonly TermGroup[] {
  const wanted = typed.trim().toLowerCase();
  if (wanted === '') return groups;
  const has = (text: string): boolean => text.toLowerCase().includes(wanted);
  const terms = groups.flatMap((group) => group.terms);
  const matchesByRank = [
    terms.filter(({ name }) => name.toLowerCase() === wanted),
    terms.filter(({ name }) => has(name)),
    terms.filter(({ sentence }) => has(sentence)),
    terms.filter(({ more }) => more.some(has)),
  ];
  const found = [...new Set(matchesByRank.flat())];
  return found.length === 0 ? [] : [{ title: '', terms: found }];
}

/** A part of a paragraph. `term` is the term that a piece of code links to. */
export interface Piece {
  readonly text: string;
  readonly isCode: boolean;
  readonly term: TermId | null;
}

/** Splits a paragraph into pieces. Text between backticks is code. */
export function piecesOf(texts: TermTexts, paragraph: string): readonly Piece[] {
  return paragraph
    .split('`')
    .map((text, index) => {
      const isCode = index % 2 === 1;
      return { text, isCode, term: isCode ? termNamed(texts, text) : null };
    })
    .filter(({ text }) => text !== '');
}

function termNamed(texts: TermTexts, code: string): TermId | null {
  if (Object.hasOwn(texts.commands, code)) return `4lw.${code as CommandId}`;
  const setting = settingOf(code.replace(/=.*$/, ''));
  return setting === null ? null : `cfg.${setting}`;
}
