'use client';

import { CircleStop, Radio, X } from 'lucide-react';
import { useState, useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { Field, Input } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import type { RecorderView } from '@/lib/api/recorder';
import { formatBytes, formatList, formatNumber } from '@/lib/base/format';
import { pathError } from '@/lib/protocol/path';
import { browserStore } from '@/lib/queries/browser-store';
import { useSetRecorder } from '@/lib/queries/recorder';
import { usePermissions } from '@/lib/queries/permissions';
import { TechnicalReason } from './technical-reason';

const store = browserStore('recorderOffer', (text) => text === 'closed');

export interface RecorderOfferProps {
  readonly cluster: string;
  readonly view: RecorderView;
}

/** Offers to start the recorder and explains its cost. The user can dismiss the offer. */
export function RecorderOffer({ cluster, view }: RecorderOfferProps) {
  const t = useTranslations('recorder');
  const isClosed = useSyncExternalStore(
    store.subscribe,
    () => store.read(cluster),
    () => true,
  );
  const set = useSetRecorder(cluster);
  const permissions = usePermissions(cluster);
  const mayStart = permissions.hasAll('members');
  // Only a leader reports authors. Without its address, it is not known that the ensemble has one.
  const mayShowAuthors = view.source === 'leader' && view.addresses.length > 0 && permissions.has('clients');
  const { state, fault, reason, isConfigured } = view;
  // The recorder was started but is not recording. This warning cannot be dismissed.
  const isFailing = state !== 'off';
  if (isClosed && !isFailing)
    return (
      <p className="flex flex-wrap items-center gap-x-2 border-b border-line px-3 py-1 text-xs text-ink-2">
        {t('offer.closed')}
        <Button tone="quiet" icon={Radio} onClick={() => store.write(cluster, 'open')}>
          {t('offer.reopen')}
        </Button>
      </p>
    );
  return (
    <section
      aria-label={t('offer.title')}
      className={cx(
        'flex flex-wrap items-start gap-x-6 gap-y-2 border-b border-line px-3 py-2.5 text-sm',
        isFailing ? 'bg-warn-soft' : 'bg-accent-soft',
      )}
    >
      <div className="min-w-0 grow basis-96">
        <h2 className="text-sm font-medium">{t('offer.title')}</h2>
        {fault !== null && fault !== 'standalone' && <p>{t(`faults.${fault}`)}</p>}
        <TechnicalReason reason={reason} />
        {!isFailing && (
          <>
            <p className="text-ink-2">{t(mayShowAuthors ? 'offer.what' : 'offer.whatByWatch')}</p>
            <Costs view={view} />
          </>
        )}
        {set.error !== null && <ErrorNote error={set.error} className="mt-2" />}
      </div>
      {isConfigured ? (
        <p className="text-ink-2">{t(isFailing ? 'configured' : 'configuredOff')}</p>
      ) : fault === 'tooLarge' || fault === 'denied' ? (
        <Subtrees
          view={view}
          disabled={!mayStart}
          onStart={(subtrees) => set.mutate({ on: true, subtrees })}
        />
      ) : (
        <div className="flex items-center gap-1">
          <Button
            tone={isFailing ? 'default' : 'primary'}
            icon={isFailing ? CircleStop : Radio}
            busy={set.isPending}
            disabled={!mayStart}
            title={mayStart ? undefined : t('offer.noPermission')}
            onClick={() => set.mutate({ on: !isFailing })}
          >
            {isFailing ? t('stop') : t('offer.start')}
          </Button>
          {!isFailing && (
            <IconButton icon={X} label={t('offer.close')} onClick={() => store.write(cluster, 'closed')} />
          )}
        </div>
      )}
    </section>
  );
}

interface SubtreesProps {
  readonly view: RecorderView;
  readonly disabled: boolean;
  readonly onStart: (subtrees: string[]) => void;
}

/** Selects the subtrees to record if the tree cannot be watched as a whole. */
function Subtrees({ view, disabled, onStart }: SubtreesProps) {
  const t = useTranslations('recorder');
  const [typed, setTyped] = useState(view.subtrees.join(' '));
  const paths = typed.split(/\s+/).filter((path) => path !== '');
  const isReady = paths.length > 0 && paths.every((path) => pathError(path) === null);
  return (
    <form
      className="flex flex-wrap items-end gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady) onStart(paths);
      }}
    >
      <Field label={t('subtrees')} help={t('subtreesHelp')}>
        <Input mono value={typed} onChange={({ target }) => setTyped(target.value)} placeholder="/" />
      </Field>
      <Button type="submit" tone="primary" icon={Radio} disabled={disabled || !isReady}>
        {t('offer.start')}
      </Button>
    </form>
  );
}

function Costs({ view }: Pick<RecorderOfferProps, 'view'>) {
  const t = useTranslations('recorder.costs');
  const { locale } = useDisplay();
  const { cost, addresses, source } = view;
  const load =
    source === 'watch'
      ? t('watch')
      : cost.znodes === null || cost.bytes === null
        ? t('tree')
        : t('treeOf', { znodes: formatNumber(cost.znodes, locale), bytes: formatBytes(cost.bytes, locale) });
  const reach =
    addresses.length === 0 ? t('address') : t('addresses', { addresses: formatList(addresses, locale) });
  return (
    <p className="mt-0.5 text-xs text-ink-2">
      {load} {t('sees')}
      {source !== 'watch' && <Hint about={t('network')} text={reach} />}
    </p>
  );
}
