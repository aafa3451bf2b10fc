'use client';

import { FolderOpen } from 'lucide-react';
import { useRef, useState, type DragEvent, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Field, Input } from '@/components/ui/input';
import { useReadablePath } from '@/components/ui/readable-path';
import { Switch } from '@/components/ui/switch';
import type { Encoding } from '@/lib/base/encodings';
import { joinPath } from '@/lib/protocol/path';
import { droppedFiles, listedFiles, zipName, type FileSelection } from './chosen-files';
import { useChosenFiles, type FileToSend } from './use-chosen-files';

export interface FileChoiceProps {
  readonly to: string;
  readonly input: RefObject<HTMLInputElement | null>;
  /** The encoding of the names that a zip does not mark, or null until it is chosen. */
  readonly encoding: Encoding | null;
  /** Also called when a switch changes. The argument is null if nothing is selected. */
  readonly onChoose: (chosen: FileToSend | null) => void;
}

/** Makes the file input show files that were dropped or picked as a folder. */
function showInField(field: HTMLInputElement | null, files: FileList | null): void {
  if (field !== null) field.files = files;
}

/** Selects files or a folder, by picker or by drop, and previews the znodes that they become. */
export function FileChoice({ to, input, encoding, onChoose }: FileChoiceProps) {
  const t = useTranslations('transfer');
  const folder = useRef<HTMLInputElement>(null);
  const [isOver, setOver] = useState(false);
  const { chosen, keepTop, asItIs, failed, choose, treat } = useChosenFiles(onChoose);
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    setOver(false);
    showInField(input.current, event.dataTransfer.files);
    void choose(droppedFiles(event.dataTransfer));
  };
  const over = (event: DragEvent): void => {
    event.preventDefault();
    setOver(true);
  };
  return (
    <div
      onDragOver={over}
      onDragLeave={() => setOver(false)}
      onDrop={drop}
      className={cx(
        'flex flex-col gap-2 rounded-base',
        isOver && 'outline-2 outline-offset-4 outline-accent',
      )}
    >
      <div className="flex items-end gap-2 max-phone:flex-col max-phone:items-stretch">
        <Field label={t('file')} error={failed ? t('unreadable') : undefined} className="min-w-0 flex-1">
          <Input
            ref={input}
            type="file"
            multiple
            className="!h-8 !px-1 !py-0.75 file:mr-2 file:h-6 file:cursor-pointer file:rounded-base file:border file:border-line-strong file:bg-sunken file:px-2 file:text-sm file:font-medium file:text-ink"
            onChange={(event) => void choose(listedFiles(event.target.files))}
          />
        </Field>
        <Button icon={FolderOpen} className="mb-0.5" onClick={() => folder.current?.click()}>
          {t('folder')}
        </Button>
        <input
          ref={folder}
          type="file"
          {...{ webkitdirectory: '' }}
          hidden
          aria-label={t('folder')}
          onChange={(event) => {
            showInField(input.current, event.target.files);
            void choose(listedFiles(event.target.files));
          }}
        />
      </div>
      {chosen === null ? (
        <p className="text-xs text-ink-3">{t('drop')}</p>
      ) : (
        encoding !== null && <ZnodePreview {...{ to, chosen, keepTop, asItIs, encoding }} />
      )}
      {typeof chosen?.top === 'string' && encoding !== null && (
        <Switch checked={keepTop} onChange={(kept) => treat({ keepTop: kept })}>
          {t('keepTop', { folder: zipName(chosen.top, encoding) })}
        </Switch>
      )}
      {chosen?.names === null && (
        <Switch checked={asItIs} onChange={(stored) => treat({ asItIs: stored })}>
          {t('asItIs')}
        </Switch>
      )}
    </div>
  );
}

interface ZnodePreviewProps {
  readonly to: string;
  readonly chosen: FileSelection;
  readonly keepTop: boolean;
  readonly asItIs: boolean;
  readonly encoding: Encoding;
}

function ZnodePreview({ to, chosen, keepTop, asItIs, encoding }: ZnodePreviewProps) {
  const t = useTranslations('transfer');
  const readable = useReadablePath();
  const names = asItIs ? chosen.files.map(({ name }) => name) : chosen.names;
  if (names === null) return null;
  const files = names.filter((name) => !name.endsWith('/'));
  const [first = names[0] ?? ''] = files;
  const below = chosen.top === null || keepTop ? first : first.slice(chosen.top.length + 1);
  return (
    <p className="text-xs break-words text-ink-2">
      {t('becomes', {
        count: files.length,
        path: readable(joinPath(to, asItIs ? below : zipName(below, encoding))),
      })}
    </p>
  );
}
