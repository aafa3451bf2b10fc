'use client';

import { EditorState, type Extension } from '@codemirror/state';
import { useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { useSyntaxMessage } from '@/components/review/use-syntax-error';
import { syntaxMessage } from './editor-syntax';

/** CodeMirror's phrases with their keys in the catalogues. */
const phraseKeys = {
  Find: 'find',
  Replace: 'replaceWith',
  next: 'next',
  previous: 'previous',
  all: 'all',
  'match case': 'matchCase',
  regexp: 'regexp',
  'by word': 'wholeWord',
  replace: 'replace',
  'replace all': 'replaceAll',
  close: 'close',
  'current match': 'currentMatch',
  'on line': 'onLine',
  'replaced $ matches': 'replacedAll',
  'replaced match on line $': 'replacedOne',
  'Go to line': 'goToLine',
  go: 'go',
  'Go to error': 'goToError',
  'Fold line': 'fold',
  'Unfold line': 'unfoldLine',
  unfold: 'unfold',
  'folded code': 'foldedText',
  'Folded lines': 'folded',
  'Unfolded lines': 'unfolded',
  to: 'to',
  '$ unchanged lines': 'unchangedLines',
  '$ unchanged characters': 'unchangedCharacters',
  'Control character': 'controlCharacter',
  'Selection deleted': 'selectionDeleted',
} as const;

/** Translates an editor. The result changes only with the language, even if a refresh replaces the catalogue. */
export function useEditorTexts(): Extension {
  const locale = useLocale();
  const t = useTranslations('editor.phrases');
  const messageOf = useSyntaxMessage();
  const translate = () => {
    const phrases = Object.fromEntries(Object.entries(phraseKeys).map(([phrase, key]) => [phrase, t(key)]));
    return { locale, extension: [EditorState.phrases.of(phrases), syntaxMessage.of(messageOf)] };
  };
  const [texts, setTexts] = useState(translate);
  if (texts.locale !== locale) setTexts(translate());
  return texts.extension;
}
