'use client';

import { Check, CircleDashed, EyeOff, OctagonAlert } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { CopyButton } from '@/components/ui/values';
import { placeholderOf, type Command } from './commands';
import { RecoveryMemberState } from './member-state';
import type { RecoveryStep } from './steps';

const styles = {
  done: { tone: 'good', icon: Check, mark: 'bg-good-soft text-good-text' },
  waiting: { tone: 'neutral', icon: CircleDashed, mark: 'bg-sunken text-ink-2' },
  unseen: { tone: 'neutral', icon: EyeOff, mark: 'bg-sunken text-ink-2' },
  failed: { tone: 'danger', icon: OctagonAlert, mark: 'bg-danger-soft text-danger-text' },
  blocked: { tone: 'danger', icon: OctagonAlert, mark: 'bg-danger-soft text-danger-text' },
} as const;

/** The steps whose commands change the state of their member. */
const showsState: readonly RecoveryStep['id'][] = ['restart', 'stopAll', 'startAll', 'stop', 'start'];

export interface StepListProps {
  readonly label: string;
  readonly steps: readonly RecoveryStep[];
  /** Controls to show above the commands of a step. */
  readonly fields?: Partial<Record<RecoveryStep['id'], ReactNode>>;
}

export function StepList({ label, steps, fields }: StepListProps) {
  const t = useTranslations('recovery');
  return (
    <ol aria-label={label} className="divide-y divide-line">
      {steps.map(({ id, state, commands }, index) => {
        const { tone, icon, mark } = styles[state];
        const variables = [...new Set(commands.flatMap((command) => command.variables))];
        return (
          <li key={id} data-step={id} data-state={state} className="flex gap-3 p-3">
            <span
              aria-hidden
              className={cx(
                'tnum flex size-6 shrink-0 items-center justify-center rounded-full text-xs font-semibold',
                mark,
              )}
            >
              {state === 'done' ? <Check size={14} /> : index + 1}
            </span>
            <div className="flex min-w-0 grow flex-col gap-2">
              <div className="flex min-h-6 flex-wrap items-center justify-between gap-x-3 gap-y-1">
                <h3 className="text-sm font-semibold">{t(`steps.${id}.title`)}</h3>
                <span role="status" className="flex">
                  <Badge tone={tone} icon={icon}>
                    {t(`stepStates.${state}`)}
                  </Badge>
                </span>
              </div>
              <p className="max-w-[100ch] text-ink-2">
                {state === 'blocked' ? t('blocked') : t(`steps.${id}.text`)}
              </p>
              {fields?.[id]}
              {commands.map((command, at) => (
                <CommandBlock key={at} command={command} hasState={showsState.includes(id)} />
              ))}
              {variables.map((name) => (
                <p key={name} className="text-xs text-ink-2">
                  {t.rich('setVariable', {
                    name: () => <Mark>{name}</Mark>,
                    meaning: t(`variables.${name}`),
                  })}
                </p>
              ))}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

function Mark({ children }: { readonly children: ReactNode }) {
  return <mark className="rounded-[4px] bg-warn-soft px-0.5 font-mono text-warn-text">{children}</mark>;
}

function CommandBlock({ command, hasState }: { readonly command: Command; readonly hasState: boolean }) {
  const t = useTranslations('recovery');
  const { on, text, variables } = command;
  const placeholders = variables.map(placeholderOf);
  const where =
    typeof on === 'string'
      ? t(`hosts.${on}`)
      : t('hosts.member', {
          host: on.host,
          member: on.serverId === null ? on.name : `server.${on.serverId}`,
        });
  return (
    <div data-command className="flex gap-x-3 gap-y-1 max-lg:flex-col lg:items-start">
      <p className="flex shrink-0 flex-wrap content-start items-center gap-x-2 text-xs text-ink-2 wrap-anywhere lg:w-76 lg:pt-1">
        {where} {hasState && typeof on !== 'string' && <RecoveryMemberState state={on.state} />}
      </p>
      <div className="flex min-w-0 grow items-start gap-1 rounded-base bg-sunken py-1 pr-1 pl-2 ring-1 ring-line ring-inset">
        <code className="min-w-0 grow font-mono text-xs leading-5 whitespace-pre-wrap wrap-anywhere">
          {text.split(/("\$\{\w+:\?\}")/).map((part, index) => (
            <Fragment key={index}>{placeholders.includes(part) ? <Mark>{part}</Mark> : part}</Fragment>
          ))}
        </code>
        <CopyButton text={text} what={t('command')} />
      </div>
    </div>
  );
}
