'use client';

import { useTranslations } from 'use-intl';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { Time } from '@/components/ui/time';
import type { NodeResponse } from '@/lib/api/znodes';

/** Explains why a past state may be inexact. A user who looks for the last good value must not copy a later one. */
export function PastNote({ node }: { readonly node: NodeResponse }) {
  const t = useTranslations('recorder.certainty');
  const { certainty, stat, provenance } = node;
  const isLater = certainty?.reasons.includes('thinned') === true && stat.mtime > provenance.at;
  return (
    <CertaintyNote certainty={certainty} className="border-b border-line">
      {isLater && (
        <p className="font-medium text-ink">{t.rich('later', { time: () => <Time at={stat.mtime} /> })}</p>
      )}
    </CertaintyNote>
  );
}
