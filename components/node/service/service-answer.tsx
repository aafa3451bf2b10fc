'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { ErrorNote } from '@/components/ui/states';
import { VisibleText } from '@/components/ui/visible-text';
import type { DubboService } from '@/lib/api/dubbo-service';
import type { Override } from '@/lib/api/instances';
import { isProvidersOfClass, shortKeyOf } from '@/lib/api/applications/dubbo-keys';
import { CauseText, Chips, useNames } from './cause-text';
import { headlineOf, type Headline } from './headline';
import { LastDeparture } from './last-departure';
import { OtherRegistries, RuleLinks, Unseen } from './service-notes';
import type { ServiceState } from './use-service';
import { useServiceRequest } from './use-service-request';

interface ServiceAnswerProps {
  readonly cluster: string;
  /** The path of the interface's `providers` znode. */
  readonly path: string;
  readonly state: ServiceState;
  /** The Dubbo override rules that the table already links to. */
  readonly overrides: readonly Override[];
}

/** Says above a Dubbo interface's providers whether its consumers have one, and why not. */
export function ServiceAnswer({
  cluster,
  path,
  state: { service: read, error, retry },
  overrides,
}: ServiceAnswerProps) {
  const t = useTranslations('node.service');
  // Other programs also have a folder `providers`, which must not get a placeholder or an error.
  const isLikely = isProvidersOfClass(path);
  if (read === null || (read === undefined && !isLikely)) return null;
  if (read === undefined)
    return error === null ? (
      <div aria-hidden className="h-8.25 shrink-0 border-b border-line" />
    ) : (
      <ErrorNote error={error} subject={path} onRetry={retry} className="m-2" />
    );
  const headline = headlineOf(read);
  const service = headline.isForKey ? read : { ...read, asked: null };
  return (
    <section
      aria-label={t('label')}
      // It scrolls on a small screen.
      tabIndex={headline.title === null ? undefined : 0}
      className={cx(
        'flex max-h-3/5 shrink-0 flex-col gap-1 overflow-y-auto border-b border-line px-3 text-sm wrap-anywhere focus-visible:-outline-offset-2',
        headline.title === null ? 'py-1.5' : 'py-2.5',
        headline.isTrouble && 'bg-danger-soft',
      )}
    >
      <div role="status">
        <Title service={service} headline={headline} />
      </div>
      {headline.causes.map((cause, index) => (
        <CauseText key={index} cluster={cluster} cause={cause} />
      ))}
      {headline.hasMoreCauses && <p>{t('moreCauses')}</p>}
      {overrides.some(({ settings }) => settings.includes('disabled=true')) && (
        <p className="font-medium text-warn-text">{t('mayBeDisabled')}</p>
      )}
      {headline.isForKey && service.published.length > 0 && (
        <p className="font-medium">
          {t.rich('published', { values: () => <Chips values={service.published} tone="offered" /> })}
        </p>
      )}
      <Absence cluster={cluster} path={path} service={service} />
      <OtherRegistries cluster={cluster} service={service} />
      <Unseen service={service} />
      <RuleLinks cluster={cluster} service={service} linked={overrides.map((one) => one.path)} />
      <AllConsumers service={service} />
      {error !== null && <p className="text-ink-2">{t('outdated')}</p>}
    </section>
  );
}

function Title({ service, headline }: { readonly service: DubboService; readonly headline: Headline }) {
  const t = useTranslations('node.service');
  const namesOf = useNames();
  const { title, isTrouble } = headline;
  const { name, asked, consumers, totals, instances } = service;
  if (title === null) return <ConsumerCount service={service} counted="served" />;
  const applications = [
    ...new Set(instances.flatMap(({ instance }) => instance.fields['application'] ?? [])),
  ];
  const counts = {
    unserved: totals.unserved,
    matches: asked?.verdict.providers,
    provided: applications.length,
  };
  const key = asked && shortKeyOf({ ...asked.reference, name });
  return (
    <p className={cx('text-md font-semibold', isTrouble && 'text-danger-text')}>
      {t.rich(`titles.${title}`, {
        count: counts[title as keyof typeof counts] ?? 0,
        total: consumers,
        names: namesOf(applications),
        key: () => <VisibleText text={key ?? ''} />,
      })}
    </p>
  );
}

interface ConsumerCountProps {
  readonly service: DubboService;
  readonly counted: 'served' | 'consumers';
}

/** An unread list of consumers is not an empty one. */
function ConsumerCount({ service: { consumers, unread }, counted }: ConsumerCountProps) {
  const t = useTranslations('node.service');
  if (consumers === 0 && unread.length > 0) return null;
  return (
    <p className="text-ink-2">{consumers === 0 ? t('noConsumers') : t(counted, { count: consumers })}</p>
  );
}

/** Explains missing providers: when the last one left, or that the interface is unknown. */
function Absence({
  cluster,
  path,
  service,
}: Pick<ServiceAnswerProps, 'cluster' | 'path'> & { readonly service: DubboService }) {
  const t = useTranslations('node.service');
  const namesOf = useNames();
  const { overall, asked, demands, mapped, isKnown, applicationPaths, elsewhere } = service;
  if (overall.reason !== 'none') {
    const unmatched = (asked === null ? demands : [asked]).filter(
      ({ verdict }) => verdict.reason === 'mismatch',
    );
    const wanted = unmatched.map(({ reference }) => reference);
    return wanted.length > 0 && <LastDeparture cluster={cluster} folders={[path]} wanted={wanted} />;
  }
  if (!isKnown) return elsewhere.length === 0 && <p>{t('unknownName')}</p>;
  return (
    <>
      {asked !== null && <p>{t('noneAtAll')}</p>}
      <LastDeparture cluster={cluster} folders={[path, ...applicationPaths]} wanted={null} />
      {mapped !== null && mapped.length > 0 && <p>{t('noInstance', { names: namesOf(mapped) })}</p>}
      {asked === null && <ConsumerCount service={service} counted="consumers" />}
    </>
  );
}

/** While the diagnosis is about one service key, offers to switch to the registered consumers that have no provider. */
function AllConsumers({ service: { asked, totals } }: { readonly service: DubboService }) {
  const t = useTranslations('node.service');
  const [, setRequest] = useServiceRequest();
  if (asked === null || totals.unserved === 0) return null;
  return (
    <p>
      <button type="button" className="link" onClick={() => void setRequest(null)}>
        {t('showUnserved', { count: totals.unserved })}
      </button>
    </p>
  );
}
