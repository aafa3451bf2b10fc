'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import { Switch } from '@/components/ui/switch';
import type { JobRequest } from '@/lib/api/jobs';
import { pathError } from '@/lib/protocol/path';
import { useUpload } from '@/lib/queries/uploads';
import { FileChoice } from './file-choice';
import { PathFields, type RestorePaths } from './path-fields';
import { subtreeInBackup } from './restore-paths';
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
  const jobs = useTranslations('jobs');
  const common = useTranslations('common');
  const [to, setTo] = useState(path);
  const [typedFrom, setTypedFrom] = useState<string | null>(null);
  const [options, setOptions] = useState({ keepTop: false, asItIs: false });
  const [overwrite, setOverwrite] = useState(true);
  const [prune, setPrune] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const { uploading, start, take } = useUpload(cluster);
  const sent = uploading?.view ?? null;
  const root = options.asItIs ? null : (sent?.root ?? null);
  const from = typedFrom ?? root ?? '/';
  const subtree = root === null ? '/' : subtreeInBackup(root, from);
  const invalid = subtree === null || pathError(to) !== null;
  const setPaths = (paths: RestorePaths): void => {
    if (root !== null) setTypedFrom(paths.from);
    setTo(paths.to);
  };
  const send = async (file: File | null): Promise<void> => {
    setTypedFrom(null);
    const origin = (await start(file))?.root ?? null;
    // If the dialog was opened at the root, a backup defaults to its original path.
    if (origin !== null && path === '/') setTo((prev) => (prev === '/' ? origin : prev));
  };
  const choose = (choice: FileToSend | null): void => {
    setOptions({ keepTop: choice?.keepTop ?? false, asItIs: choice?.asItIs ?? false });
    if (choice === null || choice.file !== uploading?.file) void send(choice?.file ?? null);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (uploading === null || sent === null || invalid) return;
    take();
    const { name } = uploading.file;
    // A backup that returns to its own place is a restore, which keeps its ACLs.
    const inheritAcl = !(sent.cluster === cluster && root !== null && from === to);
    onPlan({
      kind: 'import',
      path: to,
      subtree,
      upload: sent.id,
      name,
      overwrite,
      prune,
      inheritAcl,
      ...options,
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
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="import-tree" tone="primary" disabled={sent === null || invalid}>
            {jobs('review')}
          </Button>
        </>
      }
    >
      <form id="import-tree" onSubmit={submit} className="flex flex-col gap-4">
        <div className="flex flex-col gap-2">
          <FileChoice to={to} input={input} onChoose={choose} />
          {uploading !== null && uploading.error === null && <UploadProgress uploading={uploading} />}
          {uploading !== null && uploading.error !== null && (
            <ErrorNote error={uploading.error} onRetry={() => void send(uploading.file)} />
          )}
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
