'use client';

import { ChevronsUpDown, Lock } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, type ButtonProps } from '@/components/ui/button';
import { ColorBar } from '@/components/ui/cluster-state';
import { cx } from '@/components/ui/cx';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { Tooltip } from '@/components/ui/tooltip';
import type { ClusterView } from '@/lib/api/clusters';

const popups = onDemand(() => import('./switcher-popup'));

export interface ClusterSwitcherProps {
  readonly id: string;
  /** Undefined if there is no such cluster. */
  readonly cluster: ClusterView | undefined;
}

/** Shows the current cluster's colour and name, with prominent badges for production and read-only. */
export function ClusterSwitcher({ id, cluster }: ClusterSwitcherProps) {
  const t = useTranslations('frame.cluster');
  return (
    <div className="flex min-w-0 items-center gap-2">
      <Switcher id={id} cluster={cluster} />
      {cluster?.production && (
        <span className="hidden h-5 items-center rounded-base bg-danger px-2 text-xs font-bold tracking-wide text-accent-ink uppercase md:inline-flex">
          {t('production')}
        </span>
      )}
      {cluster?.refusesChanges && (
        <Tooltip content={t(`${cluster.refusesChanges}Hint`)} side="bottom">
          <span tabIndex={0} className="hidden rounded-base md:inline">
            <Badge icon={Lock} tone="warn">
              {t(cluster.snapshot?.mode === 'readOnly' ? 'snapshot' : cluster.refusesChanges)}
            </Badge>
          </span>
        </Tooltip>
      )}
    </div>
  );
}

/** Shows the same badges on phones, as a strip above the bar, because there is no room next to the name. */
export function BadgeStrip({ cluster }: { readonly cluster: ClusterView }) {
  const t = useTranslations('frame.cluster');
  if (!cluster.production && cluster.refusesChanges === null) return null;
  const badges = [
    cluster.production && t('production'),
    cluster.refusesChanges && t(cluster.snapshot?.mode === 'readOnly' ? 'snapshot' : cluster.refusesChanges),
  ].filter(Boolean);
  return (
    <p
      className={cx(
        'flex h-5 items-center justify-center text-xs font-bold tracking-wide uppercase md:hidden',
        cluster.production ? 'bg-danger text-accent-ink' : 'bg-warn-soft text-warn-text',
      )}
    >
      {badges.join(' · ')}
    </p>
  );
}

function Switcher({ id, cluster }: ClusterSwitcherProps) {
  const t = useTranslations('frame.cluster');
  const [wanted, setWanted] = useState(false);
  const popup = useOnDemand(popups, wanted);
  const label = cluster?.label ?? id;
  const trigger = (props?: ButtonProps) => (
    <Button
      tone="quiet"
      aria-label={t('switch', { label })}
      className="min-w-0 !shrink !px-1 font-semibold !text-ink"
      {...props}
    >
      <ColorBar color={cluster?.color ?? 'grey'} />
      <span className="truncate">{label}</span>
      <ChevronsUpDown aria-hidden size={13} className="shrink-0 text-ink-3" />
    </Button>
  );
  if (wanted && popup !== null) return <popup.SwitcherPopup cluster={id} trigger={trigger()} />;
  return trigger({
    onClick: () => {
      popups.request();
      setWanted(true);
    },
    onPointerEnter: popups.preload,
    'aria-haspopup': 'dialog',
    'aria-expanded': false,
  });
}
