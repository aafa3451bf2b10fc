'use client';

import { Bell, BellOff } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Menu, MenuItem } from '@/components/ui/menu';
import { useToast } from '@/components/ui/toast';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem, Silence } from '@/lib/api/problems';
import { formatDuration } from '@/lib/base/format';
import { useSilence } from '@/lib/queries/overview';

const durationsMs = [1, 4, 24, 7 * 24].map((hours) => hours * 3_600_000);

const fromNow = (ms: number): number => Date.now() + ms;

export const covers = ({ kind, member }: Silence, problem: Problem): boolean =>
  kind === problem.kind && member === subjectOf(problem);

/** Returns a function that saves a silence, and reports it with an offer to undo. Its caller may be unmounted by then. */
function useSilenceChange(cluster: string) {
  const t = useTranslations('alerts.silences');
  const { mutateAsync } = useSilence(cluster);
  const toast = useToast();
  const report = (error: Error) => toast({ tone: 'danger', title: t('failed'), error });
  return (silence: Silence, before: number, title: string): void => {
    const undo = () => void mutateAsync({ ...silence, until: before }).catch(report);
    mutateAsync(silence).then(() => toast({ title, action: { label: t('undo'), onClick: undo } }), report);
  };
}

export function SilenceMenu({ cluster, problem }: { readonly cluster: string; readonly problem: Problem }) {
  const t = useTranslations('alerts.silences');
  const { locale } = useDisplay();
  const change = useSilenceChange(cluster);
  const silenceFor = (ms: number): void =>
    change(
      { kind: problem.kind, member: subjectOf(problem), until: fromNow(ms) },
      0,
      t('added', { duration: formatDuration(ms, locale) }),
    );
  return (
    <Menu align="end" trigger={<Button icon={BellOff}>{t('add')}</Button>}>
      {durationsMs.map((ms) => (
        <MenuItem key={ms} onSelect={() => silenceFor(ms)}>
          {t('addFor', { duration: formatDuration(ms, locale) })}
        </MenuItem>
      ))}
    </Menu>
  );
}

export function EndSilenceButton({
  cluster,
  silence,
}: {
  readonly cluster: string;
  readonly silence: Silence;
}) {
  const t = useTranslations('alerts.silences');
  const change = useSilenceChange(cluster);
  return (
    <Button icon={Bell} onClick={() => change({ ...silence, until: 0 }, silence.until, t('ended'))}>
      {t('end')}
    </Button>
  );
}
