'use client';

import { ChevronRight } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ChangePath } from '@/components/ui/change-path';
import { MarkedWords } from '@/components/ui/marked-words';
import { ReadablePath } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { ApplicationDifference } from '@/lib/api/watch-differences';
import type { RowProps } from './difference-rows';

interface ApplicationRowProps extends Pick<RowProps, 'onView'> {
  readonly row: ApplicationDifference;
  readonly watch: string;
}

/** The number of items shown for each kind of detail while the row is collapsed. */
const shownMax = 3;
const mono = 'font-mono text-xs';

/** Shows how the instances of one application changed. It expands to all details, and to the folders that it registers in. */
export function ApplicationRow({ row, watch, onView }: ApplicationRowProps) {
  const t = useTranslations('watches.applications');
  const [isOpen, setOpen] = useState(false);
  const { unit, folders, folderCount } = row;
  const hasInterfaces = unit === 'providers' || unit === 'consumers';
  return (
    <div data-change className="text-sm">
      <div className="relative flex min-h-13 items-center gap-3 px-3 py-1.5 hover:bg-hover">
        <span className="w-min min-w-12 shrink-0 text-xs text-ink-2 @min-[520px]:min-w-18">
          <Time at={row.at} className="*:first:whitespace-normal" />
        </span>
        <div className="flex min-w-0 grow flex-col gap-0.5 wrap-anywhere">
          <Headline row={row} />
          <Details row={row} limit={isOpen ? Infinity : shownMax} />
        </div>
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
          className="flex shrink-0 items-center gap-0.5 text-xs text-ink-2 before:absolute before:inset-0 focus-visible:outline-none focus-visible:before:outline-2 focus-visible:before:-outline-offset-2 focus-visible:before:outline-accent-text"
        >
          <span className="sr-only">{row.name} </span>
          <span className="@max-[520px]:sr-only">
            {hasInterfaces ? t('interfaces', { count: folderCount }) : t('details')}
          </span>
          <ChevronRight aria-hidden size={14} className={isOpen ? 'rotate-90' : undefined} />
        </button>
      </div>
      {isOpen && (
        <ul aria-label={t('folders')} className="bg-sunken *:border-t *:border-line">
          {folders.map((folder) => (
            <li key={folder}>
              <button
                type="button"
                title={t('showChanges')}
                onClick={() => onView({ selected: watch, view: 'every', znode: folder })}
                className="block min-h-7 w-full px-3 text-left hover:bg-hover focus-visible:-outline-offset-2"
              >
                <ChangePath path={folder} />
              </button>
            </li>
          ))}
          {folderCount > folders.length && (
            <li className="px-3 py-1 text-xs text-ink-2">
              {t('more', { count: folderCount - folders.length })}
            </li>
          )}
        </ul>
      )}
    </div>
  );
}

function Headline({ row }: Pick<ApplicationRowProps, 'row'>) {
  const t = useTranslations('watches.applications');
  const { name, unit, outcome, before, after } = row;
  const subject = () => (
    <b translate="no" className="font-semibold">
      {name.startsWith('/') ? <ReadablePath path={name} /> : <VisibleText text={name} />}
    </b>
  );
  const hasCounts = before !== null && after !== null && before !== after;
  const counts = () => <MarkedWords change={{ before: String(before), after: String(after) }} />;
  const values = { name: subject, counts, unit, counted: hasCounts ? 'yes' : 'no' };
  return (
    <p>{unit === 'consumers' || outcome === 'back' ? subject() : t.rich(`outcomes.${outcome}`, values)}</p>
  );
}

function Details({ row, limit }: Pick<ApplicationRowProps, 'row'> & { readonly limit: number }) {
  const t = useTranslations('watches.applications');
  const { outcome, unit, left, joined, stayed, lostServices, parameters } = row;
  const isOfInstances =
    ['fewer', 'lostBrokers', 'more', 'back'].includes(outcome) || unit === 'consumers' || limit === Infinity;
  const more = (count: number): ReactNode =>
    count > limit && <span className="text-ink-2">{t('more', { count: count - limit })}</span>;
  const addresses = (part: 'left' | 'joined' | 'departed' | 'stayed', all: readonly string[]): ReactNode =>
    all.length > 0 && (
      <span className="flex flex-wrap items-center gap-x-1 gap-y-0.5">
        {all.slice(0, limit).map((address) => (
          <span key={address} translate="no" className={mono}>
            {part === 'stayed' ? (
              <VisibleText text={address} />
            ) : (
              <MarkedWords change={part === 'joined' ? { after: address } : { before: address }} />
            )}
          </span>
        ))}
        {more(all.length)} {t(part)}
      </span>
    );
  // If no provider is left, it is obvious that all services are lost, so the collapsed row does not list them.
  const services = row.after === 0 && limit < Infinity ? [] : lostServices;
  const unlisted = row.addresses - left.length - joined.length - stayed.length;
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-0.5 text-xs empty:hidden">
      {isOfInstances && addresses('left', left)}
      {isOfInstances && addresses('joined', joined)}
      {addresses('departed', row.departed)}
      {(limit === Infinity || outcome === 'back' || unit === 'consumers') && addresses('stayed', stayed)}
      {limit === Infinity && unlisted > 0 && (
        <span className="text-ink-2">{t('more', { count: unlisted })}</span>
      )}
      {services.slice(0, limit).map(({ name, before, after, isLast }) => (
        <span key={name}>
          <span translate="no" className={mono}>
            <VisibleText text={name} />
          </span>{' '}
          {isLast ? t('lostLast') : <MarkedWords change={{ before: String(before), after: String(after) }} />}
        </span>
      ))}
      {more(services.length)}
      {parameters.slice(0, limit).map(({ field, instances, of, ...change }) => (
        <span key={JSON.stringify([field, change])} translate="no" className={mono}>
          <VisibleText text={field} />: <MarkedWords change={change} />
          {(change.before === undefined || change.after === undefined) && (
            <span className="font-sans"> {t(change.after === undefined ? 'removed' : 'added')}</span>
          )}{' '}
          <span className="font-sans text-ink-2">
            {unit === 'brokers'
              ? of
              : t('where', { instances, service: of ?? '', isOfOne: of === undefined ? 'no' : 'yes' })}
          </span>
        </span>
      ))}
      {more(parameters.length)}
    </div>
  );
}
