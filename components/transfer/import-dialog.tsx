'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { FileEncoding, useReadingLanguage } from '@/components/ui/file-encoding';
import { ErrorNote } from '@/components/ui/states';
import { Switch } from '@/components/ui/switch';
import { defaultTarget } from '@/lib/api/import-target';
import type { JobRequest } from '@/lib/api/jobs';
import type { Encoding } from '@/lib/base/encodings';
import { pathError } from '@/lib/protocol/path';
import { useUpload, useUploadText } from '@/lib/queries/uploads';
import { FileChoice } from './file-choice';
import { PathFields, type RestorePaths } from './path-fields';
import { requestPaths, subtreeInBackup } from './restore-paths';
import { UploadProgress } from './upload-progress';
import type { FileToSend } from './use-chosen-files';

export interface ImportDialogProps {
  readonly cluster: string;
  readonly path: string;
  readonly onClose: () => void;
  readonly onPlan: (request: JobRequest) => void;
}

/** Asks for a file, its target and how to handle existing znodes. Nothing changes before the user has seen the plan. */
export function ImportDialog({ cluster, path, onClose, onPlan }: ImportDialogProps) {
  const t = useTranslations('transfer');
  const all = useTranslations();
  const [typedTo, setTypedTo] = useState<string | null>(null);
  const [typedFrom, setTypedFrom] = useState<string | null>(null);
  const [options, setOptions] = useState({ keepTop: false, asItIs: false });
  const [overwrite, setOverwrite] = useState(true);
  const [prune, setPrune] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const { uploading, start, take } = useUpload(cluster);
  const sent = uploading?.view ?? null;
  const [encoding, setEncoding] = useState<Encoding>();
  const read = useUploadText(cluster, options.asItIs ? undefined : sent?.id, useReadingLanguage(), encoding);
  const needsEncoding = read.text?.isUtf8 === false && encoding === undefined;
  const root = options.asItIs ? null : (read.root ?? sent?.root ?? null);
  const to = typedTo ?? defaultTarget(path, root);
  const from = typedFrom ?? root ?? '/';
  const subtree = root === null ? '/' : subtreeInBackup(root, from);
  const invalid = subtree === null || pathError(to) !== null || read.isLoading || needsEncoding;
  const setPaths = (paths: RestorePaths): void => {
    if (root !== null) setTypedFrom(paths.from);
    setTypedTo(paths.to);
  };
  const send = async (file: File | null): Promise<void> => {
    setTypedFrom(null);
    setEncoding(undefined);
    await start(file);
  };
  const choose = (choice: FileToSend | null): void => {
    setOptions({ keepTop: choice?.keepTop ?? false, asItIs: choice?.asItIs ?? false });
    if (choice === null || choice.file !== uploading?.file) void send(choice?.file ?? null);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (uploading === null || sent === null || invalid) return;
    take();
    onPlan({
      kind: 'import',
      ...requestPaths(root, subtree, to),
      upload: sent.id,
      name: uploading.file.name,
      overwrite,
      ...(prune && { prune }),
      ...(options.keepTop && { keepTop: true }),
      ...(options.asItIs ? { asItIs: true } : encoding && { encoding }),
    });
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t('import')}
      description={t('importHelp')}
      initialFocus={input}
      footer={
        <>
          <Button onClick={onClose}>{all('common.cancel')}</Button>
          <Button type="submit" form="import-tree" tone="primary" disabled={sent === null || invalid}>
            {all('jobs.review')}
          </Button>
        </>
      }
    >
      <form id="import-tree" onSubmit={submit} className="flex flex-col gap-4">
        <div className="flex flex-col gap-2">
          <FileChoice
            to={to}
            input={input}
            encoding={needsEncoding ? null : (encoding ?? 'utf-8')}
            onChoose={choose}
          />
          {uploading !== null && uploading.error === null && <UploadProgress uploading={uploading} />}
          {uploading !== null && uploading.error !== null && (
            <ErrorNote error={uploading.error} onRetry={() => void send(uploading.file)} />
          )}
          {read.text && <FileEncoding text={read.text} chosen={encoding} onChoose={setEncoding} />}
        </div>
        <PathFields root={root} paths={{ from, to }} toHelp={t('toHelp')} onChange={setPaths} />
        <div className="flex flex-col">
          <Switch checked={overwrite} onChange={setOverwrite}>
            {t('overwrite')}
          </Switch>
          <Switch checked={prune} onChange={setPrune}>
            {t('prune')}
          </Switch>
        </div>
      </form>
    </Dialog>
  );
}
