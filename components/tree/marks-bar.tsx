'use client';

import { Ellipsis, X } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { useZnodeCommands } from '@/components/ui/znode-commands';
import { noMarks } from './marks';

/** Shows the number of selected znodes. It covers the tree's status line, so that no row moves. */
export function MarksBar() {
  const t = useTranslations('tree.marks');
  const { marks, setMarks, menu, setMenu } = useZnodeCommands();
  const summary = t('count', { count: marks.size });
  return (
    <div
      role="toolbar"
      aria-label={summary}
      className="absolute inset-x-0 bottom-0 flex h-8 items-center gap-0.5 border-t border-line bg-accent-soft pr-1 pl-3"
    >
      <span role="status" className="tnum mr-auto text-xs font-medium text-accent-text">
        {summary}
      </span>
      <IconButton
        icon={Ellipsis}
        label={t('actions')}
        aria-haspopup="menu"
        onClick={({ currentTarget }) =>
          setMenu(menu?.anchor === currentTarget ? null : { paths: [...marks], anchor: currentTarget })
        }
      />
      <IconButton icon={X} label={t('clear')} onClick={() => setMarks(noMarks)} />
    </div>
  );
}
