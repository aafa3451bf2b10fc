'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useIsStaying } from '@/components/ui/address';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { ErrorNote } from '@/components/ui/states';
import { isApiError } from '@/lib/api/errors';
import type { BundledFailure, BundledStatus } from '@/lib/api/start';
import { pagePaths } from '@/lib/queries/paths';
import { preloadCluster } from '@/lib/queries/settings';
import { useBundled, useBundledSwitch } from '@/lib/queries/start';
import { Addresses, OfferCard } from './offer-card';
import { StopBundled } from './stop-bundled';

/** Starts or stops the bundled servers. It is absent on a console that has none. */
export function BundledCard() {
  const bundled = useBundled().data?.bundled ?? null;
  const starting = useBundledSwitch('start');
  if (bundled === null) return null;
  const isRunning = bundled.state === 'running' || bundled.state === 'stopping';
  return isRunning && !starting.isPending ? (
    <RunningCard {...bundled} />
  ) : (
    <StoppedCard bundled={bundled} starting={starting} />
  );
}

function RunningCard({ kind, connect, cluster }: BundledStatus) {
  const t = useTranslations('connect.bundled');
  const actions = (
    <>
      <StopBundled kind={kind} />
      <Link href={pagePaths.overview(cluster)} className={buttonClass()}>
        {t('open')}
      </Link>
    </>
  );
  return (
    <OfferCard title={t('running', { kind })} detail={<Addresses connect={connect} />} actions={actions} />
  );
}

interface StoppedCardProps {
  readonly bundled: BundledStatus;
  readonly starting: ReturnType<typeof useBundledSwitch>;
}

function StoppedCard({ bundled, starting }: StoppedCardProps) {
  const { kind, state, mayMove, hasData, connect, cluster } = bundled;
  const t = useTranslations('connect.bundled');
  const router = useRouter();
  const client = useQueryClient();
  const isStaying = useIsStaying();
  const isStarting = starting.isPending || state === 'starting';
  const start = async (): Promise<void> => {
    // The promise also settles if the first cluster has replaced the frame, and with it this component.
    if ((await starting.mutateAsync().catch(() => null)) === null) return;
    const isVisible = await preloadCluster(client, cluster);
    if (isVisible && isStaying()) router.push(pagePaths.overview(cluster));
  };
  const where = () => <Addresses connect={connect} />;
  return (
    <OfferCard
      title={t(hasData ? 'isStopped' : 'title', { kind })}
      detail={hasData ? t('keptData') : mayMove ? t('onFreePorts') : t.rich('onPorts', { kind, where })}
      actions={
        <Button busy={isStarting} onClick={() => void start()}>
          {t(isStarting ? 'starting' : 'start')}
        </Button>
      }
    >
      {starting.error !== null && <StartFailure error={starting.error} />}
    </OfferCard>
  );
}

function StartFailure({ error }: { readonly error: Error }) {
  const t = useTranslations('connect.bundled.failures');
  const failure = isApiError(error, 'BUNDLED_NOT_STARTED') ? (error.details as BundledFailure) : null;
  if (failure === null || failure.reason === 'failed') return <ErrorNote error={error} />;
  return (
    <p role="alert" className="rounded-base bg-danger-soft px-3 py-2 wrap-anywhere text-danger-text">
      {failure.reason === 'portTaken'
        ? t('portTaken', { port: String(failure.port) })
        : t('folderInUse', { folder: failure.folder, pid: String(failure.pid) })}
    </p>
  );
}
