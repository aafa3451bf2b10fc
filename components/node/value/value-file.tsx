'use client';

import { Download } from 'lucide-react';
import type { Ref } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { MenuItem } from '@/components/ui/menu';
import { useToast } from '@/components/ui/toast';
import { valueBytesMax } from '@/lib/api/limits';
import { formatBytes } from '@/lib/base/format';
import { noBytes } from '@/lib/data/values/bytes';
import { nodeName } from '@/lib/protocol/path';
import type { Draft } from './draft';

export function DownloadItems({ draft }: { readonly draft: Draft }) {
  const t = useTranslations('node.value.file');
  const name = nodeName(draft.path);
  const { layers, inner } = draft.open;
  return (
    <>
      <MenuItem icon={Download} onSelect={() => download(draft.stored ?? noBytes, name)}>
        {t('download')}
      </MenuItem>
      {layers.length > 0 && (
        <MenuItem icon={Download} onSelect={() => download(inner, name)}>
          {t('unpacked')}
        </MenuItem>
      )}
    </>
  );
}

interface FileInputProps {
  /** The input is hidden, so its owner clicks it. */
  readonly ref: Ref<HTMLInputElement>;
  readonly onFile: (bytes: Uint8Array) => Promise<void>;
}

/** Replaces the draft's value with a file. It does not save. */
export function FileInput({ ref, onFile }: FileInputProps) {
  const t = useTranslations('node.value.file');
  const { locale } = useDisplay();
  const toast = useToast();
  const load = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    if (file.size <= valueBytesMax) return onFile(new Uint8Array(await file.arrayBuffer()));
    toast({ tone: 'danger', title: t('tooLarge', { max: formatBytes(valueBytesMax, locale) }) });
  };
  return (
    <input
      ref={ref}
      type="file"
      aria-label={t('field')}
      className="hidden"
      onChange={(event) => {
        void load(event.target.files?.[0]);
        event.target.value = '';
      }}
    />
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
