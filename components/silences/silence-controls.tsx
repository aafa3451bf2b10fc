'use client';

import { Bell, BellOff } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Menu, MenuItem } from '@/components/ui/menu';
import { useToast } from '@/components/ui/toast';
import type { Problem, Silence } from '@/lib/api/problems';
import { silenceCovers, silenceOf } from '@/lib/api/silences';
import { formatDuration } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';
import { useSilence } from '@/lib/queries/overview';

const durationsMs = [1, 4, 24, 7 * 24].map((hours) => hours * 3_600_000);

const fromNow = (ms: number): number => Date.now() + ms;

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

function SilenceMenu({ cluster, problem }: { readonly cluster: string; readonly problem: Problem }) {
  const t = useTranslations('alerts.silences');
  const { locale } = useDisplay();
  const change = useSilenceChange(cluster);
  const silenceFor = (ms: number): void =>
    change(
      { ...silenceOf(problem), until: fromNow(ms) },
      0,
      t('added', { duration: formatDuration(ms, locale) }),
    );
  return (
    <Menu
      align="end"
      trigger={
        <Button icon={BellOff}>
          <span className="max-sm:sr-only">{t('add')}</span>
        </Button>
      }
    >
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
      <span className="max-sm:sr-only">{t('end')}</span>
    </Button>
  );
}

interface SilenceControlProps {
  readonly cluster: string;
  readonly problem: Problem;
  readonly silences: readonly Silence[];
  /** False if there is no alert target. */
  readonly mayAdd?: boolean;
}

/** Silences one problem, or ends that. A silence that covers other problems too is ended on the Silences tab. */
export function SilenceControl({ cluster, problem, silences, mayAdd = true }: SilenceControlProps) {
  const t = useTranslations('alerts.current');
  const isReadOnly = useCluster(cluster)?.standby !== undefined;
  const covering = silences.filter((one) => silenceCovers(one, problem));
  if (covering.length === 0)
    return mayAdd && !isReadOnly && <SilenceMenu cluster={cluster} problem={problem} />;
  const { member, target } = silenceOf(problem);
  const own = covering.find((one) => one.member === member && one.target === target);
  return (
    <>
      <Badge className="self-center">{t('silenced')}</Badge>
      {own !== undefined && !isReadOnly && <EndSilenceButton cluster={cluster} silence={own} />}
    </>
  );
}
