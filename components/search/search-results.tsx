'use client';

import { Download } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { formatList } from '@/lib/base/format';
import { EmptyState } from '@/components/ui/states';
import { saveText } from '@/components/ui/save-text';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Bytes } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { SearchResult, SearchView } from '@/lib/api/searches';
import { csvLine, csvMark } from '@/lib/base/csv';
import { protectCell } from '@/lib/base/csv-texts';
import { pagePaths } from '@/lib/queries/paths';

export interface SearchResultsProps {
  readonly cluster: string;
  readonly view: SearchView;
  /** The text that was searched for. */
  readonly text: string;
  readonly matchCase: boolean;
}

export function SearchResults({ cluster, view, text, matchCase }: SearchResultsProps) {
  const t = useTranslations('search');
  const { locale } = useDisplay();
  const columns: Column<SearchResult>[] = [
    {
      key: 'path',
      head: t('path'),
      cell: ({ path }) => (
        <Link href={pagePaths.tree(cluster, path)} className="link font-mono text-xs break-all">
          <VisibleText text={path} />
        </Link>
      ),
      className: 'min-w-40',
    },
    {
      key: 'where',
      head: t('where'),
      cell: ({ places }) =>
        formatList(
          places.map((place) => t(`places.${place}`)),
          locale,
        ),
      className: 'whitespace-nowrap text-ink-2',
      phone: 'hidden',
    },
    {
      key: 'excerpt',
      head: t('excerpt'),
      cell: ({ excerpt }) =>
        excerpt && (
          <span className="font-mono text-xs text-ink-2 wrap-anywhere">
            <Excerpt excerpt={excerpt} text={text} matchCase={matchCase} />
          </span>
        ),
      className: 'min-w-40',
    },
    {
      key: 'bytes',
      head: t('bytes'),
      numeric: true,
      phone: 'aside',
      cell: ({ bytes }) => <Bytes value={bytes} />,
    },
    {
      key: 'modified',
      head: t('modified'),
      numeric: true,
      cell: ({ modifiedAt }) => (modifiedAt === 0 ? null : <Time at={modifiedAt} />),
    },
  ];
  if (view.results.length === 0) {
    if (view.state === 'running') return null;
    return <EmptyState title={t('nothing')}>{t('nothingNext')}</EmptyState>;
  }
  const hasExcerpts = view.results.some(({ excerpt }) => excerpt !== null);
  return (
    <Table
      label={t('results')}
      columns={columns.filter(({ key }) => key !== 'excerpt' || hasExcerpts)}
      rows={view.results}
      rowKey={({ path }) => path}
    />
  );
}

/** Highlights the first match. */
function Excerpt({
  excerpt,
  text,
  matchCase,
}: { readonly excerpt: string } & Pick<SearchResultsProps, 'text' | 'matchCase'>) {
  const at = excerpt.search(new RegExp(text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'), matchCase ? '' : 'i'));
  if (at < 0 || text === '') return excerpt;
  return (
    <>
      {excerpt.slice(0, at)}
      <mark className="bg-warn-soft font-semibold text-ink">{excerpt.slice(at, at + text.length)}</mark>
      {excerpt.slice(at + text.length)}
    </>
  );
}

export function CsvButton({ view }: { readonly view: SearchView }) {
  const t = useTranslations('search');
  return (
    <Button tone="quiet" icon={Download} className="ml-auto" onClick={() => save(view)}>
      {t('csv')}
    </Button>
  );
}

/** Saves the results as CSV. The file is built in the browser, which already has the data. */
function save(view: SearchView): void {
  const lines = view.results.map(({ path, places, excerpt, bytes }) =>
    csvLine([path, places.join(' '), protectCell(excerpt ?? ''), bytes]),
  );
  const head = csvLine(['path', 'where', 'excerpt', 'bytes']);
  saveText('zoodeck-search.csv', 'text/csv', csvMark + head + lines.join(''));
}
