'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { hexText, noBytes, parseHex } from '@/lib/data/values/bytes';
import HexEditor, { type HexEditorProps } from './hex-editor';
import { hexBytesMax } from './hex-model';

export interface HexValueProps extends Omit<HexEditorProps, 'bytes' | 'onChange'> {
  /** Hex digits, as the draft holds them. */
  readonly text: string;
  readonly onText: (text: string) => void;
}

/** The hex editor for a draft. A value above `hexBytesMax` is truncated and read-only. */
export default function HexValue({ text, onText, ...props }: HexValueProps) {
  const t = useTranslations('node.value.hex');
  const { locale } = useDisplay();
  const bytes = useMemo(() => {
    const parsed = parseHex(text);
    return 'bytes' in parsed ? parsed.bytes : noBytes;
  }, [text]);
  const shown = useMemo(() => bytes.slice(0, hexBytesMax), [bytes]);
  const tooLarge = bytes.length > hexBytesMax;
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1">
        <p className="min-w-40 grow text-xs text-ink-2">
          {tooLarge ? t('tooLarge', { max: formatBytes(hexBytesMax, locale) }) : t('help')}
        </p>
      </div>
      <div className="min-h-0 grow">
        <HexEditor
          {...props}
          bytes={shown}
          readOnly={props.readOnly || tooLarge}
          onChange={(next) => onText(hexText(next))}
        />
      </div>
    </div>
  );
}
