'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Time } from '@/components/ui/time';
import { CopyButton } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import { byImportance, percentDecoded, type UrlName } from '@/lib/base/url-names';

/** The parts of a name that is a URL. Masks hide only values, so everyone who sees the name sees all of them. */
export function UrlTable({ url }: { readonly url: UrlName }) {
  const t = useTranslations('node.url');
  // Dubbo usually repeats the path as the parameter `interface`.
  const isRepeated = url.parameters.some(([name, value]) => name === 'interface' && value === url.resource);
  const parts = (['address', 'user', 'resource'] as const).filter(
    (part) => url[part] !== '' && !(part === 'resource' && isRepeated),
  );
  return (
    <div role="region" aria-label={t('label')} tabIndex={0} className="overflow-auto border-b border-line">
      <table className="w-full table-fixed font-mono text-xs">
        <tbody>
          {parts.map((part) => (
            <Row key={part} name={t(part)} value={url[part]} isParameter={false}>
              <span className={part === 'address' ? 'font-semibold' : undefined}>
                <VisibleText text={url[part]} />
              </span>
            </Row>
          ))}
          {byImportance(url.parameters).map(([name, value], index) => (
            <Row key={index} name={name} value={value} isParameter>
              <ParameterValue name={name} value={value} />
            </Row>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface RowProps {
  readonly name: string;
  /** The text to copy. */
  readonly value: string;
  readonly isParameter: boolean;
  readonly children: ReactNode;
}

function Row({ name, value, isParameter, children }: RowProps) {
  return (
    <tr className="h-6 hover:bg-hover">
      <th scope="row" className="w-1/3 px-3 text-left font-normal text-ink-2 wrap-anywhere">
        {isParameter ? <VisibleText text={name} /> : <span className="font-sans">{name}</span>}
      </th>
      <td className="wrap-anywhere">{children}</td>
      <td className="w-9">
        {value !== '' && <CopyButton text={value} what={name} className="align-middle" />}
      </td>
    </tr>
  );
}

function ParameterValue({ name, value }: Pick<RowProps, 'name' | 'value'>) {
  if (/timestamp$/i.test(name) && /^\d{13}$/.test(value))
    return <Time at={Number(value)} precise className="font-sans" />;
  // Dubbo encodes a router's rule a second time.
  const decoded = value.includes('%') ? percentDecoded(value.replaceAll('+', ' ')) : null;
  if (decoded === null) return <VisibleText text={value} />;
  return (
    <span className="explained" title={value}>
      <VisibleText text={decoded} />
    </span>
  );
}
