'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { UncheckedNote } from '@/components/ui/unchecked-note';
import type { LensView } from '@/lib/api/lenses';
import { formatLabelled } from '@/lib/base/punctuation';
import { useLenses } from '@/lib/queries/lenses';
import { pagePaths } from '@/lib/queries/paths';
import { ToneIcon } from './finding-list';
import { PartlyRead } from './partly-read';
import {
  firstSentence,
  listedSystems,
  summaryOf,
  systemKeyOf,
  systemStateOf,
  systemName,
} from './system-names';

const shownMax = 8;

/** The overview card that lists the systems on the cluster with their health. Hidden if none was detected. */
export function SystemsCard({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('lenses');
  const { data } = useLenses(cluster);
  if (data === undefined || data.lenses.length === 0) return null;
  const sorted = listedSystems(data.lenses);
  const { state, counts } = summaryOf(sorted);
  return (
    <Panel
      title={t('title')}
      note={t(`summary.${state}`, counts)}
      actions={
        <Link href={pagePaths.systems(cluster)} className="link py-1 text-xs">
          {t('open')}
        </Link>
      }
      flush
    >
      <ul className="divide-y divide-line">
        {sorted.slice(0, shownMax).map((lens) => (
          <SystemRow key={systemKeyOf(lens)} cluster={cluster} lens={lens} />
        ))}
      </ul>
      {sorted.length > shownMax && (
        <p className="border-t border-line px-3 py-2 text-xs text-ink-2">
          {t('others', { count: sorted.length - shownMax })}
        </p>
      )}
    </Panel>
  );
}

function SystemRow({ cluster, lens }: { readonly cluster: string; readonly lens: LensView }) {
  const { system, root, facts, findings } = lens;
  const { locale } = useDisplay();
  const state = systemStateOf(lens);
  // The mark says enough about a part that was not read.
  const [worst] = state === 'partial' ? [] : findings;
  return (
    <li data-system={system} className="flex items-start gap-2 px-3 py-2">
      <ToneIcon tone={state === 'good' ? (worst?.tone ?? state) : state} />
      <div className="min-w-0">
        <Link href={pagePaths.systems(cluster, { system, root })} className="link font-medium wrap-anywhere">
          {systemName(system)} <ReadablePath path={root} />
        </Link>
        <PartlyRead lens={lens} />
        <p className="text-sm wrap-anywhere text-ink-2">
          {(worst && firstSentence(worst.text)) ??
            facts
              .slice(0, 4)
              .map(({ label, value }) => formatLabelled(label, value, locale))
              .join(' · ')}
        </p>
        {worst?.unchecked !== undefined && <UncheckedNote unchecked={worst.unchecked} />}
      </div>
    </li>
  );
}
