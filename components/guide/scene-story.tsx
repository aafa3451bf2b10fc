'use client';

import { CircleCheck, CircleDashed, LoaderCircle } from 'lucide-react';
import { useLocale } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useMemberNames } from '@/components/ui/member-names';
import type { SceneRun } from '@/lib/api/guide';
import { sceneOf } from '@/lib/api/scenes';
import { fill, sceneTexts, type GuideTexts } from './texts';

type StepState = 'done' | 'next' | 'later';

const styles = {
  done: { icon: CircleCheck, color: 'text-good-text', text: '' },
  next: { icon: LoaderCircle, color: 'animate-spin text-accent-text', text: '' },
  later: { icon: CircleDashed, color: '', text: 'text-ink-3' },
} as const;

/** Lists the steps that the console has observed, and those that it is still waiting for. */
export function SceneStory({ run, texts }: { readonly run: SceneRun; readonly texts: GuideTexts }) {
  const { inText } = useMemberNames();
  const locale = useLocale();
  const words = sceneTexts(texts, run.scene).moments;
  return (
    <>
      <ol className="flex flex-col gap-2">
        {sceneOf(run.scene).moments.map((id, index) => {
          const moment = run.moments[index];
          if (moment !== undefined)
            return (
              <SceneStep key={id} state="done">
                {inText(fill(words[id]!.done, moment.facts, locale))}
              </SceneStep>
            );
          if (run.state !== 'running') return null;
          return (
            <SceneStep key={id} state={index === run.moments.length ? 'next' : 'later'}>
              {words[id]!.waits}
            </SceneStep>
          );
        })}
      </ol>
      {run.state === 'ended' && <p className="mt-2 text-ink-2">{texts.ended}</p>}
      {run.state === 'failed' && (
        <p className="mt-2 text-danger-text">
          {texts.failed}{' '}
          <span lang="en" className="text-xs text-ink-2">
            {run.fault}
          </span>
        </p>
      )}
    </>
  );
}

function SceneStep({ state, children }: { readonly state: StepState; readonly children: string }) {
  const { icon: Icon, color, text } = styles[state];
  return (
    <li className={cx('flex gap-2', text)}>
      <Icon aria-hidden size={16} className={cx('mt-0.5 shrink-0', color)} />
      <span>{children}</span>
    </li>
  );
}
