'use client';

import { useTranslations } from 'use-intl';
import { Badge, type Tone } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { VisibleText } from '@/components/ui/visible-text';
import type { AuditLineView } from '@/lib/api/audit';
import { pagePaths } from '@/lib/queries/paths';

const tones: Record<AuditLineView['result'], Tone> = {
  done: 'neutral',
  started: 'accent',
  refused: 'warn',
  failed: 'danger',
  unknown: 'warn',
};

export interface LineCellProps {
  readonly line: AuditLineView;
}

/** Returns a detail only if it has the expected type, because a later version may have written the entry. */
const textOf = (line: AuditLineView, name: string): string | null => {
  const value = line.details?.[name];
  return typeof value === 'string' && value !== '' ? value : null;
};
const numberOf = (line: AuditLineView, name: string): number | null => {
  const value = line.details?.[name];
  return typeof value === 'number' ? value : null;
};

export function WhoCell({ line, onWho }: LineCellProps & { readonly onWho: (who: string) => void }) {
  const t = useTranslations('audit');
  const { who, from } = line;
  const token = textOf(line, 'token');
  const name = who === 'console' ? t('console') : who?.replace(/^user:/, '');
  const filter = who ?? from;
  return (
    <span className="flex min-w-0 flex-col">
      {filter === null ? (
        <span>{name ?? t('unknownPerson')}</span>
      ) : (
        <button
          type="button"
          title={t('onlyThis', { what: filter })}
          onClick={() => onWho(filter)}
          className="link max-w-52 truncate text-left font-medium"
        >
          {name === undefined ? (
            <span className="font-normal text-ink-3">{t('unknownPerson')}</span>
          ) : (
            <VisibleText text={name} />
          )}
        </button>
      )}
      {from !== null && <span className="font-mono text-xs text-ink-3">{from}</span>}
      {token !== null && <span className="text-xs text-ink-3">{t('byToken', { token })}</span>}
    </span>
  );
}

export function WhereCell({ line }: LineCellProps) {
  const { cluster, path } = line;
  if (cluster === null) return null;
  return (
    <span className="flex min-w-0 flex-col">
      <span className="text-xs text-ink-3">{cluster}</span>
      {path !== null && (
        <Link href={pagePaths.tree(cluster, path)} className="link font-mono text-xs break-all">
          <VisibleText text={path} />
        </Link>
      )}
    </span>
  );
}

export function ResultCell({ line }: LineCellProps) {
  const t = useTranslations('audit.results');
  return <Badge tone={tones[line.result]}>{t(line.result)}</Badge>;
}

/** The reason for the action, and other details of the entry. */
export function DetailsCell({ line }: LineCellProps) {
  const t = useTranslations('audit');
  const [change, items, times] = ['change', 'items', 'times'].map((name) => numberOf(line, name));
  const facts = ['name', 'owner', 'file', 'command', 'request', 'way', 'why', 'message'];
  if (line.result !== 'refused') facts.push('code');
  const texts = facts.map((name) => textOf(line, name)).filter((text) => text !== null);
  const [requester, job] = [textOf(line, 'requester'), textOf(line, 'job')];
  if (requester !== null) texts.push(t('requestedBy', { name: requester }));
  return (
    <span className="flex flex-col gap-0.5">
      {line.reason !== null && <VisibleText text={line.reason} />}
      <span className="flex flex-wrap gap-x-2 text-xs text-ink-3">
        {typeof items === 'number' && <span>{t('items', { items })}</span>}
        {typeof times === 'number' && <span>{t('times', { times })}</span>}
        {texts.map((text, index) => (
          <span key={index} className="break-all">
            <VisibleText text={text} />
          </span>
        ))}
        {typeof change === 'number' && line.cluster !== null && (
          <Link href={pagePaths.change(line.cluster, change)} className="link">
            {t('history')}
          </Link>
        )}
        {job !== null && line.cluster !== null && (
          <Link href={pagePaths.jobs(line.cluster, job)} className="link">
            {t('plan')}
          </Link>
        )}
      </span>
    </span>
  );
}
