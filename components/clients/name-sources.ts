import { Boxes, Gauge, Globe, Tag, Tags, UserRound, type LucideIcon } from 'lucide-react';
import { useCallback } from 'react';
import { useTranslations } from 'use-intl';
import type { KnownName } from '@/lib/api/clients';

export const sourceIcons: Readonly<Record<KnownName['source'], LucideIcon>> = {
  console: Gauge,
  application: Boxes,
  label: Tag,
  user: UserRound,
  range: Tags,
  dns: Globe,
};

export function useNameText(): (name: KnownName) => string {
  const t = useTranslations('clients');
  return useCallback(({ source, name }) => (source === 'console' ? t('console') : name), [t]);
}
