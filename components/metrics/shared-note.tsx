'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import type { MetricsResponse } from '@/lib/api/metrics';

/** Says why an address that leads to several members has hardly any charts. */
export function SharedNote({ sharedAddresses = [] }: Pick<MetricsResponse, 'sharedAddresses'>) {
  const t = useTranslations('metrics');
  return sharedAddresses.map((address) => (
    <p
      key={address}
      role="status"
      className="flex items-start gap-2 rounded-base bg-warn-soft px-3 py-2 text-sm"
    >
      <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-warn-text" />
      <span className="min-w-0 wrap-anywhere">{t('sharedAddress', { address })}</span>
    </p>
  ));
}
