'use client';

import { useRef, useState, type KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';
import type { ClusterInfo } from '@/lib/api/clusters';
import { complete } from './commands/complete';
import type { Terminal, TerminalState } from './commands/terminal';

type Key = KeyboardEvent<HTMLTextAreaElement>;

export interface InputLine {
  readonly text: string;
  readonly choices: readonly string[];
  readonly change: (text: string) => void;
  readonly cancel: () => void;
  readonly onKeyDown: (event: Key) => void;
}

/** Manages the input line and its keys. Text that was typed ahead never becomes the answer to a prompt. */
export function useLine(
  cluster: ClusterInfo,
  terminal: Terminal,
  { history, isBusy, question }: TerminalState,
): InputLine {
  const [command, setCommand] = useState('');
  const [answer, setAnswer] = useState('');
  const [choices, setChoices] = useState<readonly string[]>([]);
  const recalled = useRef({ back: 0, draft: '' });
  const text = question === null ? command : answer;
  const change = (next: string): void => {
    (question === null ? setCommand : setAnswer)(next);
    setChoices([]);
    recalled.current = { back: 0, draft: '' };
  };
  const enter = (): void => {
    if (question !== null) terminal.answer(text);
    else if (isBusy) return;
    else void terminal.run(cluster, text);
    change('');
  };
  const cancel = (): void => {
    terminal.stop();
    change('');
  };
  const recall = (step: number): void => {
    const draft = recalled.current.back === 0 ? text : recalled.current.draft;
    const back = Math.max(0, Math.min(history.length, recalled.current.back + step));
    change(back === 0 ? draft : history.at(-back)!);
    recalled.current = { back, draft };
  };
  const completeAt = async (field: HTMLTextAreaElement): Promise<void> => {
    const at = field.selectionStart;
    const found = await complete(terminal.options.send, cluster.members, text.slice(0, at));
    if (field.value !== text) return;
    flushSync(() => change(found.text + text.slice(at)));
    field.setSelectionRange(found.text.length, found.text.length);
    setChoices(found.choices);
  };
  const actionOf = ({
    key,
    ctrlKey,
    shiftKey,
    altKey,
    metaKey,
    currentTarget: field,
  }: Key): (() => unknown) | null => {
    const { selectionStart: from, selectionEnd: to } = field;
    if (shiftKey || altKey || metaKey) return null;
    if (key === 'Enter') return enter;
    if (key === 'Escape' || (ctrlKey && key === 'c' && from === to)) return cancel;
    if (ctrlKey || question !== null) return null;
    // On an empty line, Tab moves the focus as usual.
    if (key === 'Tab' && text !== '') return () => completeAt(field);
    if (key === 'ArrowUp' && !text.slice(0, from).includes('\n')) return () => recall(1);
    if (key === 'ArrowDown' && !text.slice(to).includes('\n')) return () => recall(-1);
    return null;
  };
  const onKeyDown = (event: Key): void => {
    // During IME composition, keys belong to the input method. Safari signals this only by key code 229.
    const action = event.nativeEvent.isComposing || event.keyCode === 229 ? null : actionOf(event);
    if (action === null) return;
    event.preventDefault();
    action();
  };
  return { text, choices, change, cancel, onKeyDown };
}
