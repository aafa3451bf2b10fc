'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { CopyButton } from '@/components/ui/values';
import { commentOf, curlOf, typeOf, typescriptOf, type Call, type ExampleTarget } from './code';

export interface RouteDetailsProps {
  readonly call: Call;
  readonly place: ExampleTarget;
}

/** One route: a single line that expands to show examples. */
export function RouteDetails({ call, place }: RouteDetailsProps) {
  const [isOpen, setOpen] = useState(false);
  const { method, path, operation } = call;

  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className="flex min-h-8 cursor-pointer flex-wrap items-center gap-x-2 px-3 py-1 hover:bg-hover">
        <span
          className={cx(
            'w-14 font-mono text-xs font-semibold',
            method === 'GET' ? 'text-ink-3' : 'text-accent-text',
          )}
        >
          {method}
        </span>
        <span className="font-mono text-xs break-all">{path}</span>
        <span className="text-xs text-ink-2">{operation.summary}</span>
      </summary>
      {isOpen && <Examples call={call} place={place} />}
    </details>
  );
}

function Examples({ call, place }: RouteDetailsProps) {
  const t = useTranslations('apiDocs');
  const { operation } = call;
  const right = operation['x-right'];
  const query = operation.parameters.filter((parameter) => parameter.in === 'query');
  const body = operation.requestBody?.content['application/json']?.schema;
  const response = operation.responses[200].content['application/json']?.schema;
  return (
    <div className="flex flex-col gap-3 px-3 pt-1 pb-3">
      {right !== undefined && (
        <p className="text-xs text-ink-2">
          {t.rich('right', { right, code: (name) => <code>{name}</code> })}
        </p>
      )}
      <Code title={t('curl')} text={curlOf(call, place)} />
      <Code title={t('typescript')} text={typescriptOf(call, place)} />
      {query.length > 0 && (
        <Code
          title={t('parameters')}
          text={query
            .map(
              ({ name, required, schema }) =>
                `${name}${required ? '' : '?'}: ${typeOf(schema)}${commentOf(schema)}`,
            )
            .join('\n')}
        />
      )}
      {body !== undefined && <Code title={t('body')} text={typeOf(body)} />}
      {response !== undefined && <Code title={t('answer')} text={typeOf(response)} />}
    </div>
  );
}

function Code({ title, text }: { readonly title: string; readonly text: string }) {
  return (
    <section>
      <h3 className="flex items-center gap-1 text-xs font-medium text-ink-2">
        {title}
        <CopyButton text={text} what={title} />
      </h3>
      <pre
        tabIndex={0}
        aria-label={title}
        className="max-h-80 overflow-auto rounded-base bg-sunken px-2 py-1.5 font-mono text-xs ring-1 ring-line ring-inset"
      >
        {text}
      </pre>
    </section>
  );
}
