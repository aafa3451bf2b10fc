'use client';

import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { CommandList } from '@/lib/api/commands';
import { planCommandsMax } from '@/lib/api/limits';
import { terminalLines, zkCliLines, type Connection } from '@/lib/shell/lines';
import { CopyButton } from './values';

/** Renders its content only while open, because a value can be large. */
export function CommandDetails({ children }: { readonly children: () => ReactNode }) {
  const t = useTranslations('terminal.same');
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="text-xs text-ink-2" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className="w-fit cursor-pointer py-1">{t('title')}</summary>
      {isOpen && <div className="mt-1 flex flex-col gap-1.5">{children()}</div>}
    </details>
  );
}

function Lines({ text, what }: { readonly text: string; readonly what: string }) {
  return (
    <div className="flex items-start gap-1 rounded-base bg-sunken p-1 pl-2 ring-1 ring-line ring-inset">
      <pre
        tabIndex={0}
        className="max-h-28 min-w-0 grow overflow-auto py-0.5 font-mono whitespace-pre-wrap text-ink wrap-anywhere"
      >
        {text}
      </pre>
      <CopyButton text={text} what={what} />
    </div>
  );
}

export function CommandLines({
  cluster,
  list,
}: {
  readonly cluster: Connection;
  readonly list: CommandList | null;
}) {
  const t = useTranslations('terminal');
  if (list === null || list.commands.length === 0)
    return (
      <p className="text-xs text-ink-2">{t(`same.${list?.why ?? 'nothing'}`, { limit: planCommandsMax })}</p>
    );
  const typed = terminalLines(list.commands);
  return (
    <div className="flex flex-col gap-1.5 text-xs text-ink-2">
      {typed !== null && <Lines text={typed} what={t('forTerminal')} />}
      <Lines text={zkCliLines(cluster, list.commands)} what={t('forZkCli')} />
      {list.omittedSteps?.map((step) => (
        <p key={step}>{t(`same.omitted.${step}`)}</p>
      ))}
      <p>{t('same.direct')}</p>
    </div>
  );
}

export interface EquivalentCommandsProps {
  readonly cluster: Connection | undefined;
  /** Returns null while the form is incomplete. */
  readonly commands: () => CommandList | null;
}

/** Shows a dialog's action as commands for the terminal and for zkCli.sh. */
export function EquivalentCommands({ cluster, commands }: EquivalentCommandsProps) {
  return (
    cluster && <CommandDetails>{() => <CommandLines cluster={cluster} list={commands()} />}</CommandDetails>
  );
}
