'use client';

import { Check, Copy } from 'lucide-react';
import { Fragment, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from './cx';
import { useDisplay } from './display';
import {
  formatAbsolute,
  formatBytes,
  formatDuration,
  formatMeasure,
  formatNumber,
  formatRelative,
  isAhead,
} from '../../lib/base/format';
import { useNow } from './now';
import { Tooltip } from './tooltip';

/** Shows the time elapsed since `at`, and keeps updating. */
export function Since({
  at,
  units,
  className,
}: {
  readonly at: number;
  readonly units?: 1 | 2;
  readonly className?: string;
}) {
  const { locale, zone } = useDisplay();
  const now = useNow();
  return (
    <span className={cx('tnum whitespace-nowrap', className)} title={formatAbsolute(at, locale, zone)}>
      {isAhead(at, now) ? formatRelative(at, now, locale) : formatDuration(now - at, locale, units)}
    </span>
  );
}

export function Duration({ ms, className }: { readonly ms: number; readonly className?: string }) {
  const { locale } = useDisplay();
  return <span className={cx('tnum whitespace-nowrap', className)}>{formatDuration(ms, locale)}</span>;
}

/** A size, with the exact number of bytes on hover. */
export function Bytes({ value, className }: { readonly value: number; readonly className?: string }) {
  const { locale } = useDisplay();
  const t = useTranslations('common');
  return (
    <span
      className={cx('tnum whitespace-nowrap', className)}
      title={t('exactBytes', { count: formatNumber(value, locale) })}
    >
      {formatBytes(value, locale)}
    </span>
  );
}

/** A number formatted for the locale, or a dash if it is unknown. */
export function Num({
  value,
  measure = false,
}: {
  readonly value: number | null;
  readonly measure?: boolean;
}) {
  const { locale } = useDisplay();
  if (value === null) return <Unknown />;
  return <span className="tnum">{measure ? formatMeasure(value, locale) : formatNumber(value, locale)}</span>;
}

/** A value that the console could not read: a dash on screen, and a word or the reason for screen readers. */
export function Unknown({ reason }: { readonly reason?: string }) {
  const t = useTranslations('common');
  return (
    <span className="text-ink-3" title={reason ?? t('unknown')}>
      <span aria-hidden>–</span>
      <span className="sr-only">{reason ?? t('unknown')}</span>
    </span>
  );
}

const copiedMs = 1_500;

export interface CopyProps {
  readonly text: string;
  /** Names the text in the button's accessible name, such as `zxid` or `session id`. */
  readonly what: string;
  readonly className?: string;
}

/** Returns whether a text has just been copied, and a function that copies one. */
export function useCopy(): readonly [copied: boolean, copy: (text: string) => void] {
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    if (!copied) return;
    const timer = setTimeout(() => setCopied(false), copiedMs);
    return () => clearTimeout(timer);
  }, [copied]);
  return [copied, (text) => void copyText(text).then(setCopied)];
}

export function CopyButton({ text, what, className }: CopyProps) {
  const t = useTranslations('common');
  const [copied, copy] = useCopy();
  return (
    <Tooltip content={copied ? t('copied') : t('copyWhat', { what })}>
      <button
        type="button"
        aria-label={t('copyWhat', { what })}
        onClick={() => copy(text)}
        className={cx(
          'inline-flex size-5 shrink-0 items-center justify-center rounded-base text-ink-3 hover:bg-hover hover:text-ink',
          className,
        )}
      >
        {copied ? <Check aria-hidden size={13} className="text-good-text" /> : <Copy aria-hidden size={12} />}
        <span role="status" className="sr-only">
          {copied ? t('copied') : ''}
        </span>
      </button>
    </Tooltip>
  );
}

/** Copies a text. Falls back if the clipboard API is unavailable (no permission, plain HTTP). False on failure. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const focused = document.activeElement;
    const area = document.createElement('textarea');
    area.value = text;
    area.className = 'sr-only';
    document.body.append(area);
    area.select();
    const done = document.execCommand('copy');
    area.remove();
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    return done;
  }
}

/** An ID in the format of ZooKeeper's logs (`0x…`), with a copy button. */
export function CopyId({
  id,
  what,
  className,
}: {
  readonly id: string;
  readonly what: string;
  readonly className?: string;
}) {
  return (
    <span className={cx('inline-flex items-center gap-0.5 whitespace-nowrap', className)}>
      <span className="tnum font-mono text-xs">{id}</span>
      <CopyButton text={id} what={what} />
    </span>
  );
}

/** A command or a line of configuration. It wraps between words, so that no option is split. */
export function CopyLine({ line, what }: { readonly line: string; readonly what: string }) {
  return (
    <span className="inline-flex max-w-full items-center gap-1 rounded-base bg-sunken py-0.5 pr-0.5 pl-2 ring-1 ring-line ring-inset">
      <code className="min-w-0 font-mono text-xs text-ink">
        {line.split(' ').map((word, index) => (
          <Fragment key={index}>
            {index > 0 && ' '}
            <span className="inline-block max-w-full wrap-anywhere whitespace-pre-line">{word}</span>
          </Fragment>
        ))}
      </code>
      <CopyButton text={line} what={what} />
    </span>
  );
}

/** Shows keyboard keys. `mod` is ⌘ on a Mac and Ctrl elsewhere. */
export function KeyHint({ keys }: { readonly keys: readonly string[] }) {
  return (
    <span className="inline-flex items-center gap-0.5">
      {keys.map((key) => (
        <kbd
          key={key}
          suppressHydrationWarning
          className="inline-flex h-[18px] min-w-[18px] items-center justify-center rounded-[4px] border border-line-strong bg-sunken px-1 font-sans text-[11px] text-ink-2"
        >
          {key === 'mod' ? modKey() : key}
        </kbd>
      ))}
    </span>
  );
}

function modKey(): string {
  // Node has a navigator too, which describes the console's machine.
  return typeof window !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.platform) ? '⌘' : 'Ctrl';
}
