'use client';

import { useTranslations } from 'use-intl';
import { permissionLetters } from '@/lib/api/acl-rules';
import type { NodeImage } from '@/lib/api/changes';
import { cx } from './cx';

const linesOf = (image: NodeImage | null): string[] =>
  (image?.acl ?? []).map(
    ({ scheme, id, permissions }) => `${permissionLetters(permissions)} ${scheme}:${id}`,
  );

export interface AclChangeProps {
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
}

/** Shows an ACL diff: removed, unchanged, then added entries. */
export function AclChange({ before, after }: AclChangeProps) {
  const t = useTranslations('jobs.items');
  const [old, now] = [linesOf(before), linesOf(after)];
  const rows = [
    ...old.filter((line) => !now.includes(line)).map((line) => ['gone', line] as const),
    ...now.filter((line) => old.includes(line)).map((line) => ['stays', line] as const),
    ...now.filter((line) => !old.includes(line)).map((line) => ['new', line] as const),
  ];
  if (rows.length === 0) return null;
  const marks = { gone: '−', stays: ' ', new: '+' } as const;
  return (
    <div>
      <h4 className="text-xs font-medium text-ink-2">{t('acl')}</h4>
      <ul aria-label={t('acl')} className="font-mono text-xs">
        {rows.map(([what, line]) => (
          <li
            key={`${what} ${line}`}
            className={cx(
              'flex gap-2 break-all',
              what === 'gone' && 'text-danger-text',
              what === 'new' && 'text-good-text',
            )}
          >
            <span aria-label={t(`aclMarks.${what}`)} className="w-2 shrink-0">
              {marks[what]}
            </span>
            <span className="min-w-0">{line}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
