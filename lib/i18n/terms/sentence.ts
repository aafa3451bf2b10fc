import type { SettingId } from './settings';
import type { CommandId, TermId } from './terms';
import type { TermTexts } from './text';
import type { Entry, Word } from './word';

/** Returns the one-sentence summary of a term, without backticks. */
export function termSummaryOf(texts: TermTexts, id: TermId): string {
  return markedSentence(texts, id).replaceAll('`', '');
}

function markedSentence(texts: TermTexts, id: TermId): string {
  if (id.startsWith('4lw.')) return texts.commands[id.slice(4) as CommandId][0];
  const inGroup = (group: object): boolean => Object.hasOwn(group, id.replace(/^cfg\./, ''));
  if (id.startsWith('cfg.')) {
    const group = Object.values(texts.settings).find(({ entries }) => inGroup(entries));
    return (group!.entries as Readonly<Record<SettingId, Entry>>)[id.slice(4) as SettingId][0];
  }
  const words = Object.values(texts.words).find(inGroup);
  return (words as unknown as Readonly<Record<string, Word>>)[id]![1];
}
