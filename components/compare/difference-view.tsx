'use client';

import { useMemo, useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { AclChange } from '@/components/ui/acl-change';
import { Button } from '@/components/ui/button';
import { OldNew } from '@/components/ui/change-row';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { VisibleText } from '@/components/ui/visible-text';
import type { NodeImage } from '@/lib/api/changes';
import type { ComparisonView, FieldDifferenceRow } from '@/lib/api/comparisons';
import { subtreeSelector } from '@/lib/api/sync-paths';
import { formatBytes } from '@/lib/base/format';
import { absolutePath } from '@/lib/protocol/path';
import { useDifference } from '@/lib/queries/comparisons';
import { pagePaths } from '@/lib/queries/paths';
import { fromBase64 } from '@/lib/data/values/bytes';
import { directionOf, sidesOf, type Direction } from './direction';
import { useSideLabels } from './use-side-labels';

export interface NewRule {
  readonly ignore?: string;
  readonly substitute?: string;
}

export interface DifferenceViewProps {
  readonly cluster: string;
  readonly view: ComparisonView;
  readonly path: string;
  /** The row is a whole subtree that only one side has. */
  readonly isSubtree: boolean;
  /** False while it is not known whether the znode still differs. */
  readonly isListed: boolean;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly onRule: (rule: NewRule) => void;
}

/** Shows one difference, and offers rules that would ignore it. */
export function DifferenceView({
  cluster,
  view,
  path,
  isSubtree,
  isListed,
  valueChange: Value,
  onRule,
}: DifferenceViewProps) {
  const t = useTranslations('compare.detail');
  const { data, error, refetch } = useDifference(cluster, view, path, isListed);
  const [showsValues, setShowsValues] = useState(false);
  const labels = useSideLabels(view);
  const direction = directionOf(sidesOf(view));
  const images = { left: data?.synced ?? data?.left ?? null, right: data?.right ?? null };
  const before = images[direction.before];
  const after = images[direction.after];
  // Keeps the identity of the byte arrays stable, so that the diff is not recomputed on every render.
  const bytes = useMemo(() => ({ before: bytesOf(before), after: bytesOf(after) }), [before, after]);
  if (error !== null) return <ErrorNote error={error} onRetry={() => void refetch()} />;
  if (data === undefined) return <Skeleton className="h-16" />;
  const { left, right, places, difference } = data;
  const encodings = { ...data.encodings, ...(data.synced && { left: data.encodings.right }) };
  const omitted = [before, after].find((image) => image !== null && image.dataOmitted !== null);
  const isNullAndEmpty =
    !omitted && difference.in.includes('value') && left?.dataLength === 0 && right?.dataLength === 0;
  // A text diff also marks formatting and ignored fields, so the list of fields comes first.
  const fields = places ?? [];
  const isValueShown =
    fields.length > 0
      ? showsValues
      : difference.is === 'different'
        ? difference.in.includes('value')
        : !isSubtree || (left ?? right)?.dataLength !== 0;
  return (
    <div className="flex flex-col gap-3">
      {difference.why && <p className="text-ink-2">{t(`unread.${difference.why}`)}</p>}
      {difference.isBelowIgnored && <p className="text-ink-2">{t('belowIgnored', { name: labels.right })}</p>}
      {fields.length > 0 && <FieldDifferences places={fields} direction={direction} onRule={onRule} />}
      {omitted && difference.why === undefined && <Omitted image={omitted} />}
      {!omitted && fields.length > 0 && showsValues && <p className="text-xs text-ink-2">{t('rawNote')}</p>}
      {!omitted && isValueShown && (
        <Value
          {...bytes}
          beforeEncoding={encodings[direction.before]}
          encoding={encodings[direction.after]}
          beforeLabel={before === null ? t('noZnode') : labels.before}
          afterLabel={after === null ? t('noZnode') : labels.after}
        />
      )}
      {isNullAndEmpty && (
        <p className="text-ink-2">{t('nullData', { name: labels[left.data === null ? 'left' : 'right'] })}</p>
      )}
      {(difference.in.includes('acl') || left === null || right === null) && (
        <AclChange before={before} after={after} />
      )}
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        {fields.length > 0 && !omitted && (
          <Button aria-expanded={showsValues} onClick={() => setShowsValues(!showsValues)}>
            {t(showsValues ? 'hideValues' : 'showValues')}
          </Button>
        )}
        {/* In a rule, `#` begins a field and `*` matches any name, so no rule can name such a path. */}
        {!/[#*]/.test(path) && (
          <Button onClick={() => onRule({ ignore: isSubtree ? subtreeSelector(path) : path })}>
            {t(isSubtree ? 'ignoreSubtree' : 'ignorePath')}
          </Button>
        )}
        {[direction.before, direction.after].map((which) => {
          const { side } = view[which];
          return side.kind !== 'tree' || data[which] === null ? null : (
            <Link
              key={which}
              href={pagePaths.tree(side.cluster, absolutePath(side.path, path), side.at)}
              className="link wrap-anywhere"
            >
              {t('open', { name: labels[which] })}
            </Link>
          );
        })}
      </div>
    </div>
  );
}

const bytesOf = (image: NodeImage | null): Uint8Array | null =>
  image === null ? null : image.data === null ? new Uint8Array() : fromBase64(image.data);

function Omitted({ image }: { readonly image: NodeImage }) {
  const t = useTranslations('compare.detail.omitted');
  const { locale } = useDisplay();
  const { dataOmitted, dataLength } = image;
  if (dataOmitted === null) return null;
  return <p className="text-ink-2">{t(dataOmitted, { size: formatBytes(dataLength, locale) })}</p>;
}

interface FieldDifferencesProps {
  readonly places: readonly FieldDifferenceRow[];
  readonly direction: Direction;
  readonly onRule: (rule: NewRule) => void;
}

function FieldDifferences({ places, direction: { before, after }, onRule }: FieldDifferencesProps) {
  const t = useTranslations('compare.detail');
  return (
    <section aria-label={t('places')}>
      <ul className="flex flex-col divide-y divide-line rounded-base border border-line bg-surface">
        {places.map(({ place, ignore, substitute, substituteAll, words, ...values }, index) => (
          <li key={index} className="flex flex-wrap items-center gap-x-3 gap-y-1 px-2 py-1.5 text-xs">
            <span className="font-mono wrap-anywhere">
              <VisibleText text={place} />
            </span>
            <span className="max-w-full [&_:is(del,ins)]:whitespace-pre-wrap [&_:is(del,ins)]:wrap-anywhere max-sm:*:flex-wrap">
              <OldNew before={values[before] ?? t('missing')} after={values[after] ?? t('missing')} />
            </span>
            <span className="md:ml-auto flex min-w-0 flex-wrap gap-1.5">
              {ignore !== null && <Button onClick={() => onRule({ ignore })}>{t('ignorePlace')}</Button>}
              {words !== null && substitute !== null && (
                <RuleButton label={t('treat', shortened(words))} onClick={() => onRule({ substitute })} />
              )}
              {words !== null && substituteAll !== null && (
                <RuleButton
                  label={t('treatAll', shortened(words))}
                  onClick={() => onRule({ substitute: substituteAll })}
                />
              )}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

const wordChars = 16;

/** Truncates long words, so that the end of the label still shows where the rule applies. */
function shortened({
  from,
  to,
}: NonNullable<FieldDifferenceRow['words']>): NonNullable<FieldDifferenceRow['words']> {
  const cut = (word: string): string => (word.length > wordChars ? `${word.slice(0, wordChars - 1)}…` : word);
  return { from: cut(from), to: cut(to) };
}

function RuleButton({ label, onClick }: { readonly label: string; readonly onClick: () => void }) {
  return (
    <Button className="h-auto! min-h-7 max-w-full" onClick={onClick}>
      <span className="whitespace-normal">{label}</span>
    </Button>
  );
}
