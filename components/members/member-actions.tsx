'use client';

import { ChartLine, Ellipsis, Server, SquareTerminal } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { useMemberNames } from '@/components/ui/member-names';
import { Menu, MenuItem } from '@/components/ui/menu';
import { pagePaths } from '@/lib/queries/paths';

export function MemberActions({ cluster, member }: { readonly cluster: string; readonly member: string }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview.members');
  const router = useRouter();
  return (
    <Menu
      align="end"
      trigger={
        <IconButton icon={Ellipsis} label={t('actions', { member: nameOf(member) })} className="!h-6" />
      }
    >
      <MenuItem icon={Server} onSelect={() => router.push(pagePaths.member(cluster, member))}>
        {t('toPage')}
      </MenuItem>
      <MenuItem icon={ChartLine} onSelect={() => router.push(pagePaths.metrics(cluster, { member }))}>
        {t('toMetrics')}
      </MenuItem>
      <MenuItem icon={SquareTerminal} onSelect={() => router.push(pagePaths.commands(cluster, { member }))}>
        {t('toCommands')}
      </MenuItem>
    </Menu>
  );
}
