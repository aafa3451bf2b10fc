'use client';

import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslations } from 'use-intl';
import type { FileReadings } from '@/lib/api/transfer';
import { encodingName, type Encoding } from '@/lib/base/encodings';
import { Button } from './button';
import { useDisplay } from './display';
import { ReadingList } from './reading-list';

/** The pages are in two languages, so a Japanese user's language is only known from the browser. */
export function useReadingLanguage(): string {
  const { locale } = useDisplay();
  return locale === 'zh-CN' ? locale : navigator.language;
}

/** A long key would push the characters that differ out of a narrow list. */
const shortened = (start: string): string => start.replace(/^…?[ -~]{2,}(?=[ -~]{8}[^ -~…])/, '…');

export interface FileEncodingProps {
  readonly text: FileReadings;
  readonly chosen: Encoding | undefined;
  readonly onChoose: (encoding: Encoding) => void;
}

/** Shows a line of an uploaded file as it is read. The other encodings are one click away, or open if it is not UTF-8. */
export function FileEncoding({ text, chosen, onChoose }: FileEncodingProps) {
  const t = useTranslations('transfer.encoding');
  const { of, isUtf8 } = text;
  const readings = text.readings.map((one) => ({ ...one, start: shortened(one.start) }));
  const [isOpen, setOpen] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const encoding = chosen ?? (isUtf8 ? 'utf-8' : null);
  const choose = (next: Encoding): void => {
    // The list disappears with the focused button.
    flushSync(() => {
      setOpen(false);
      onChoose(next);
    });
    toggle.current?.focus();
  };
  return (
    <div role="group" aria-label={t('label')} className="flex min-w-0 flex-col gap-1">
      {encoding === null ? (
        <p role="status" className="text-sm text-ink">
          {t(`choose.${of}`)}
        </p>
      ) : (
        <div className="flex flex-wrap items-center gap-x-2 gap-y-1">
          <span className="text-sm text-ink-2">
            {t(`readAs.${of}`, { encoding: encodingName(encoding) })}
          </span>
          <span translate="no" className="min-w-24 flex-1 truncate font-mono text-sm text-ink">
            {readings.find((one) => one.encoding === encoding)?.start}
          </span>
          <Button ref={toggle} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {t('change')}
          </Button>
        </div>
      )}
      {(isOpen || encoding === null) && <ReadingList readings={readings} onChoose={choose} />}
    </div>
  );
}
