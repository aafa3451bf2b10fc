'use client';

import type { ReactNode } from 'react';
import { cx } from '@/components/ui/cx';
import { piecesOf, type Explanation, type TermGroup } from '@/lib/i18n/terms/explain';
import type { TermId } from '@/lib/i18n/terms/terms';
import type { TermTexts } from '@/lib/i18n/terms/text';

export interface TermTextProps {
  readonly texts: TermTexts;
  readonly groups: readonly TermGroup[];
  readonly term: Explanation;
  readonly onOpen: (id: TermId) => void;
}

export function TermText({ texts, groups, term, onOpen }: TermTextProps) {
  const { labels } = texts;
  const terms = groups.flatMap((group) => group.terms);
  const related = term.related.filter((id) => id !== term.id);
  const render = (text: string): ReactNode => (
    <Text texts={texts} own={term.id} text={text} onOpen={onOpen} />
  );
  return (
    <div className="flex flex-col gap-2.5 text-sm">
      <p className="text-md">{render(term.sentence)}</p>
      {term.more.map((paragraph) => (
        <p
          key={paragraph}
          className={cx(paragraph.startsWith(labels.example) && 'rounded-base bg-sunken px-3 py-2')}
        >
          {render(paragraph)}
        </p>
      ))}
      {term.setting !== null && <SettingFacts texts={texts} term={term} render={render} />}
      {related.length > 0 && (
        <section className="mt-1 border-t border-line pt-2.5">
          <h3 className="text-xs text-ink-3">{labels.related}</h3>
          <ul className="mt-1 flex flex-wrap gap-x-4 gap-y-1">
            {related.map((id) => {
              const other = terms.find((one) => one.id === id);
              return (
                other !== undefined && (
                  <li key={id}>
                    <TermLink isCode={other.isCode} onClick={() => onOpen(id)}>
                      {other.name}
                    </TermLink>
                  </li>
                )
              );
            })}
          </ul>
        </section>
      )}
    </div>
  );
}

function SettingFacts(props: {
  readonly texts: TermTexts;
  readonly term: Explanation;
  readonly render: (text: string) => ReactNode;
}) {
  const { labels } = props.texts;
  const { setting, name } = props.term;
  if (setting === null) return null;
  const { defaultValue, isProperty, bundled } = setting;
  const facts = [
    ...(defaultValue === null ? [] : [[labels.defaultValue, `\`${defaultValue}\``] as const]),
    [labels.set, isProperty ? labels.asProperty.replace('{name}', name) : labels.inFile] as const,
    ...(bundled === null ? [] : [[labels.bundled, labels[bundled]] as const]),
  ];
  return (
    <dl className="grid grid-cols-[minmax(96px,auto)_minmax(0,1fr)] gap-x-4 gap-y-1 rounded-base border border-line px-3 py-2">
      {facts.map(([fact, value]) => (
        <div key={fact} className="contents">
          <dt className="text-ink-2">{fact}</dt>
          <dd>{props.render(value)}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Renders a paragraph. Names of other settings and commands become links. */
function Text(props: {
  readonly texts: TermTexts;
  readonly own: TermId;
  readonly text: string;
  readonly onOpen: (id: TermId) => void;
}) {
  return piecesOf(props.texts, props.text).map(({ text, isCode, term }, index) =>
    !isCode ? (
      text
    ) : term === null || term === props.own ? (
      <code key={index} className="font-mono text-xs wrap-anywhere">
        {text}
      </code>
    ) : (
      <TermLink key={index} isCode onClick={() => props.onOpen(term)}>
        {text}
      </TermLink>
    ),
  );
}

function TermLink(props: {
  readonly isCode: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}) {
  return (
    <button
      type="button"
      onClick={props.onClick}
      className={cx('link inline text-left wrap-anywhere', props.isCode && 'font-mono text-xs')}
    >
      {props.children}
    </button>
  );
}
