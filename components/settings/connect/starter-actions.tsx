'use client';

import { Plus } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { useBundled } from '@/lib/queries/start';
import { StopBundled } from './stop-bundled';

/** The next steps on the first page of a console that was started without a configuration file. */
export function StarterActions({ cluster, isCalm }: { readonly cluster: string; readonly isCalm: boolean }) {
  const t = useTranslations('settings.clusters');
  const { mayChangeSettings } = useVisitor();
  const source = useCluster(cluster)?.source;
  if (!mayChangeSettings || (source !== 'bundled' && source !== 'option')) return null;
  return (
    <>
      {source === 'bundled' && <StopAndLeave />}
      {isCalm && (
        <Link href={pagePaths.addCluster()} className={buttonClass()}>
          <Plus aria-hidden size={14} />
          {t('add')}
        </Link>
      )}
    </>
  );
}

function StopAndLeave() {
  const router = useRouter();
  const bundled = useBundled().data?.bundled;
  return (
    bundled && <StopBundled isNamed kind={bundled.kind} onStopped={() => router.push(pagePaths.home())} />
  );
}
