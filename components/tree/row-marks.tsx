'use client';

import { EyeOff, Hash, Settings2, Zap } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { CertaintyMark } from '@/components/ui/certainty-note';
import { useDisplay } from '@/components/ui/display';
import { ProtectedMark, RowMark } from '@/components/ui/row-mark';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { isSystem } from '@/lib/protocol/path';
import type { RowStat } from '@/lib/queries/row-stats';

const longNameMin = 64;

/** The ten digits ZooKeeper appends to sequential names; null for other names. */
export function sequenceOf(name: string): string | null {
  return /(?:^|\D)(\d{10})$/.exec(name)?.[1] ?? null;
}

interface RowMarksProps {
  readonly path: string;
  readonly name: string;
  readonly row: RowStat | undefined;
  readonly isProtected: boolean;
  readonly hasLabel: boolean;
  readonly hasPlaceholder: boolean;
}

export function RowMarks({ path, name, row, isProtected, hasLabel, hasPlaceholder }: RowMarksProps) {
  const t = useTranslations('tree');
  const { locale } = useDisplay();
  const stat = row?.stat ?? null;
  const ephemeral = stat !== null && stat.ephemeralOwner !== '0x0';
  const sequence = sequenceOf(name);
  // Beside a label or a long name, such as a Dubbo provider's, the row omits the size and shortens the ephemeral mark.
  const isLong = hasLabel || name.length > longNameMin;
  return (
    <span className="ml-auto flex shrink-0 items-center gap-1.5 pl-2 text-xs text-ink-3">
      <CertaintyMark certainty={row?.certainty} />
      {isProtected && <ProtectedMark />}
      {row?.fault?.code === 'NO_AUTH' && (
        <RowMark icon={EyeOff} word={t('unreadable')} hint={t('unreadableHint')} className="text-warn-text" />
      )}
      {(isSystem(path) || row?.system === true) && (
        <RowMark icon={Settings2} word={t('system')} hint={t('systemHint')} />
      )}
      {ephemeral && (
        <RowMark
          icon={Zap}
          word={t('ephemeral')}
          hint={t('ephemeralHint', { owner: stat.ephemeralOwner })}
          className="text-accent-text"
          quiet={isLong}
        />
      )}
      {sequence !== null && (
        <RowMark icon={Hash} word={t('sequential')} hint={t('sequentialHint', { sequence })} quiet />
      )}
      {stat !== null && stat.dataLength > 0 && !isLong && !hasPlaceholder && (
        <span className="tnum hidden text-right whitespace-nowrap @[250px]:inline" title={t('bytes')}>
          {formatBytes(stat.dataLength, locale)}
        </span>
      )}
      {stat !== null && stat.numChildren > 0 && (
        <span
          className="tnum rounded-full bg-sunken px-1.5 text-ink-2 ring-1 ring-line ring-inset"
          title={t('children', { count: stat.numChildren })}
        >
          <span aria-hidden>{formatNumber(stat.numChildren, locale)}</span>
          <span className="sr-only">{t('children', { count: stat.numChildren })}</span>
        </span>
      )}
    </span>
  );
}
