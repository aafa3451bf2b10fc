'use client';

import { useTranslations } from 'use-intl';
import { Boxes, ScanSearch } from 'lucide-react';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { LensView } from '@/lib/api/lenses';
import { formatAbsolute, formatList } from '@/lib/base/format';
import { registryFilterMax } from '@/lib/api/applications/registry-filter';
import { useLenses, useLensScan } from '@/lib/queries/lenses';
import { usePermissions } from '@/lib/queries/permissions';
import { FindingList } from './finding-list';
import { PartialNote } from './partial-note';
import { RegistryPanel } from './registry-panel';
import { SystemList } from './system-list';
import { SystemReport } from './system-report';
import {
  isRegistry,
  listedSystems,
  mainRegistry,
  partsOf,
  summaryOf,
  systemKeyOf,
  systemLabelOf,
  systemNames,
} from './system-names';
import { UnsearchedNote } from './unsearched-note';
import { useSystemsUrlState, type SystemsUrlState } from './use-systems-url-state';

export function SystemsPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('lenses');
  const url = useSystemsUrlState();
  const { data, error, refetch } = useLenses(cluster);
  const all = data?.lenses ?? [];
  const sorted = listedSystems(all);
  const { state, counts } = summaryOf(sorted);
  const scan = useLensScan(cluster);
  const readsAll = usePermissions(cluster).hasAll('read');
  const { locale, zone } = useDisplay();
  const scannedAt = data?.scannedAt ?? null;
  const named = [...sorted, ...all].find(({ system, root }) => system === url.system && root === url.root);
  // A registry's instances keep their own address, but not their own row.
  const rowOf = (lens: LensView): LensView =>
    sorted.find((one) => isRegistry(one) && one.root === lens.partOf) ?? lens;
  const registry = named !== undefined && isRegistry(rowOf(named)) ? rowOf(named) : mainRegistry(sorted);
  const selected = (url.filter === '' ? named : registry) ?? named ?? sorted[0];
  return (
    <Page>
      <PageHeader
        title={t('title')}
        note={sorted.length > 0 && t(`summary.${state}`, counts)}
        hint={[
          scannedAt !== null && t('scanned', { time: formatAbsolute(scannedAt, locale, zone) }),
          t('method'),
        ]
          .filter(Boolean)
          .join('\n')}
      >
        {registry !== undefined && (
          <SearchInput
            label={t('registry.find')}
            value={url.q}
            maxLength={registryFilterMax}
            onChange={(event) => url.find(registry, event.target.value)}
            className="w-80 max-w-full"
          />
        )}
        <Button
          icon={ScanSearch}
          busy={scan.isPending || data?.isScanning === true}
          onClick={() => scan.mutate()}
        >
          {t('scan')}
        </Button>
      </PageHeader>
      {scan.error !== null && <ErrorNote error={scan.error} className="mb-3" />}
      {data === undefined && error !== null && <ErrorState error={error} onRetry={() => void refetch()} />}
      {data === undefined && error === null && (
        <div role="status">
          <p className="mb-3 text-sm text-ink-2">{t('reading')}</p>
          <Skeleton className="h-40" />
        </div>
      )}
      {data !== undefined && selected === undefined && (
        <Panel>
          <EmptyState icon={Boxes} title={t(readsAll ? 'none' : 'noneVisible')}>
            {t('known', { names: formatList(systemNames, locale) })}
          </EmptyState>
        </Panel>
      )}
      {selected !== undefined && (
        <div className="flex flex-col gap-3 lg:flex-row lg:items-start">
          {(sorted.length > 1 || rowOf(selected) !== selected) && (
            <SystemList lenses={sorted} selected={rowOf(selected)} onSelect={url.select} />
          )}
          <SelectedSystem
            key={systemKeyOf(selected)}
            cluster={cluster}
            lens={selected}
            parts={partsOf(selected, all)}
            url={url}
          />
        </div>
      )}
      {data !== undefined && (
        <div className="mt-3 flex flex-col gap-1 empty:hidden">
          <UnsearchedNote unsearched={data.unsearched} />
          <PartialNote cluster={cluster} subject="applications" />
        </div>
      )}
    </Page>
  );
}

interface SelectedSystemProps {
  readonly cluster: string;
  readonly lens: LensView;
  readonly parts: readonly LensView[];
  readonly url: SystemsUrlState;
}

function SelectedSystem({ cluster, lens, parts, url }: SelectedSystemProps) {
  const { system, root, findings } = lens;
  const report =
    lens.facts.length === 0 ? (
      <Panel title={systemLabelOf(lens)}>
        <FindingList cluster={cluster} findings={findings} target={url.target} />
      </Panel>
    ) : (
      <SystemReport
        cluster={cluster}
        system={system}
        root={root}
        parts={parts}
        target={url.target}
        isRegistry={isRegistry(lens)}
      />
    );
  // The answer to a search comes first, however many findings there are.
  const isSearched = isRegistry(lens) && url.filter !== '';
  return (
    <div className="flex min-w-0 flex-1 flex-col gap-3">
      {!isSearched && report}
      {isRegistry(lens) && <RegistryPanel cluster={cluster} root={root} url={url} />}
      {isSearched && report}
    </div>
  );
}
