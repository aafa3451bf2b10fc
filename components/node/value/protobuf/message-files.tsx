'use client';

import { FilePlus2, Trash2 } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { ErrorNote } from '@/components/ui/states';
import { isApiError } from '@/lib/api/errors';
import { protoFileBytesMax } from '@/lib/api/limits';
import type { ProtobufFile } from '@/lib/api/protobuf';
import { formatBytes } from '@/lib/base/format';
import type { useChangeProtobuf } from '@/lib/queries/protobuf';
import { toBase64 } from '@/lib/data/values/bytes';

export interface MessageFilesProps {
  readonly files: readonly ProtobufFile[];
  readonly change: ReturnType<typeof useChangeProtobuf>;
}

export function MessageFiles({ files, change }: MessageFilesProps) {
  const t = useTranslations('protobuf');
  const { locale } = useDisplay();
  const input = useRef<HTMLInputElement>(null);
  const [tooLarge, setTooLarge] = useState<string | null>(null);
  const add = async (chosen: readonly File[]): Promise<void> => {
    const large = chosen.find(({ size }) => size > protoFileBytesMax);
    setTooLarge(large?.name ?? null);
    if (large !== undefined || chosen.length === 0) return;
    const read = chosen.map(async (file) => ({
      name: file.name,
      data: toBase64(new Uint8Array(await file.arrayBuffer())),
    }));
    change.mutate({ add: { files: await Promise.all(read) } });
  };
  return (
    <section aria-label={t('files')}>
      <div className="mb-1 flex items-end justify-between gap-2">
        <h3 className="text-xs font-medium text-ink-2">{t('files')}</h3>
        <Button icon={FilePlus2} busy={change.isPending} onClick={() => input.current?.click()}>
          {t('add')}
        </Button>
        <input
          ref={input}
          type="file"
          multiple
          aria-label={t('add')}
          className="hidden"
          onChange={(event) => {
            void add([...(event.target.files ?? [])]);
            event.target.value = '';
          }}
        />
      </div>
      {files.length === 0 ? (
        <p className="text-sm text-ink-2">{t('noFiles')}</p>
      ) : (
        <ul className="divide-y divide-line rounded-base border border-line">
          {files.map((file) => (
            <FileRow key={file.name} file={file} change={change} />
          ))}
        </ul>
      )}
      {tooLarge !== null && (
        <p role="alert" className="mt-2 text-sm text-danger-text">
          {t('tooLarge', { name: tooLarge, max: formatBytes(protoFileBytesMax, locale) })}
        </p>
      )}
      {change.error !== null && <ChangeFailure error={change.error} />}
    </section>
  );
}

function FileRow({
  file,
  change,
}: {
  readonly file: ProtobufFile;
  readonly change: MessageFilesProps['change'];
}) {
  const t = useTranslations('protobuf');
  const { name, messages, faults, added } = file;
  return (
    <li className="flex items-start gap-2 px-2 py-1">
      <div className="min-w-0 grow py-1">
        <p className="flex flex-wrap items-baseline gap-x-2">
          <span className="font-mono text-xs break-all">{name}</span>
          <span className="text-xs text-ink-3">
            {t('defines', { count: messages.length })}
            {added === null && ` · ${t('configured')}`}
            {added !== null && added.by !== null && ` · ${t('addedBy', { who: added.by })}`}
          </span>
        </p>
        {faults.map((fault) => (
          <p key={fault} className="font-mono text-xs break-words text-danger-text">
            {fault}
          </p>
        ))}
      </div>
      {added !== null && (
        <IconButton
          icon={Trash2}
          label={t('remove', { name })}
          disabled={change.isPending}
          onClick={() => change.mutate({ remove: name })}
        />
      )}
    </li>
  );
}

/** Shows the parse errors of an invalid file. Other errors are shown as usual. */
function ChangeFailure({ error }: { readonly error: Error }) {
  const t = useTranslations('protobuf');
  const faults = isApiError(error, 'BAD_REQUEST') ? error.details.faults : undefined;
  if (!Array.isArray(faults)) return <ErrorNote error={error} className="mt-2" />;
  return (
    <div role="alert" className="mt-2 rounded-base bg-danger-soft px-3 py-2 text-sm">
      <p className="font-medium text-danger-text">{t('notAdded')}</p>
      {(faults as string[]).map((fault) => (
        <p key={fault} className="font-mono text-xs break-words text-ink-2">
          {fault}
        </p>
      ))}
    </div>
  );
}
