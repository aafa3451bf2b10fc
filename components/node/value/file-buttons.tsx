'use client';

import { Download, Upload } from 'lucide-react';
import { useRef } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { Menu, MenuItem } from '@/components/ui/menu';
import { useToast } from '@/components/ui/toast';
import { valueBytesMax } from '@/lib/api/limits';
import { nodeName } from '@/lib/protocol/path';
import { noBytes } from '@/lib/data/values/bytes';
import type { Draft } from './draft';

export interface FileButtonsProps {
  readonly draft: Draft;
  /** Null if the value cannot be replaced. */
  readonly onFile: ((bytes: Uint8Array) => Promise<void>) | null;
}

export function FileButtons({ draft, onFile }: FileButtonsProps) {
  const t = useTranslations('node.value.file');
  const name = nodeName(draft.path);
  const stored = draft.stored ?? noBytes;
  const { layers, inner } = draft.open;
  const button = <IconButton icon={Download} label={t('download')} />;
  return (
    <>
      {layers.length === 0 ? (
        <IconButton icon={Download} label={t('download')} onClick={() => download(stored, name)} />
      ) : (
        <Menu align="end" trigger={button}>
          <MenuItem onSelect={() => download(stored, name)}>{t('stored')}</MenuItem>
          <MenuItem onSelect={() => download(inner, name)}>{t('unpacked')}</MenuItem>
        </Menu>
      )}
      {onFile !== null && <FileInput onFile={onFile} />}
    </>
  );
}

/** Replaces the draft's value with a file. It does not save. */
export function FileInput({ onFile }: { readonly onFile: (bytes: Uint8Array) => Promise<void> }) {
  const t = useTranslations('node.value.file');
  const { locale } = useDisplay();
  const toast = useToast();
  const input = useRef<HTMLInputElement>(null);
  const load = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    if (file.size <= valueBytesMax) return onFile(new Uint8Array(await file.arrayBuffer()));
    toast({ tone: 'danger', title: t('tooLarge', { max: formatBytes(valueBytesMax, locale) }) });
  };
  return (
    <>
      <IconButton icon={Upload} label={t('upload')} onClick={() => input.current?.click()} />
      <input
        ref={input}
        type="file"
        aria-label={t('field')}
        className="hidden"
        onChange={(event) => {
          void load(event.target.files?.[0]);
          event.target.value = '';
        }}
      />
    </>
  );
}

function download(bytes: Uint8Array, name: string): void {
  const url = URL.createObjectURL(new Blob([bytes as Uint8Array<ArrayBuffer>]));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}
