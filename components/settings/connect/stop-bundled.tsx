'use client';

import { CircleStop } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { BundledStatus } from '@/lib/api/start';
import { useBundledSwitch } from '@/lib/queries/start';

interface StopBundledProps {
  readonly kind: BundledStatus['kind'];
  /** The label names the servers, where nothing beside the button does. */
  readonly isNamed?: boolean;
  readonly onStopped?: () => void;
}

export function StopBundled({ kind, isNamed = false, onStopped }: StopBundledProps) {
  const t = useTranslations('connect.bundled');
  const toast = useToast();
  const [isAsking, setAsking] = useState(false);
  const stopping = useBundledSwitch('stop');
  const stop = async (): Promise<void> => {
    // The promise also settles if the cluster's end has removed this component.
    if ((await stopping.mutateAsync().catch(() => null)) === null) return;
    toast({ tone: 'good', title: t('stopped', { kind }) });
    setAsking(false);
    onStopped?.();
  };
  const ask = (): void => {
    stopping.reset();
    setAsking(true);
  };
  return (
    <>
      <Button icon={CircleStop} onClick={ask}>
        {isNamed ? t('stopNamed', { kind }) : t('stop')}
      </Button>
      <AlertDialog
        open={isAsking}
        onOpenChange={setAsking}
        title={t('stopTitle', { kind })}
        confirm={t('stop')}
        busy={stopping.isPending}
        onConfirm={() => void stop()}
      >
        <p>{t('stopText')}</p>
        {stopping.error !== null && <ErrorNote error={stopping.error} className="mt-2" />}
      </AlertDialog>
    </>
  );
}
