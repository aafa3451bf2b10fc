'use client';

import { useEffect, useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { MissingParts } from '@/components/ui/missing-parts';
import { ErrorNote } from '@/components/ui/states';
import { Switch } from '@/components/ui/switch';
import { Time } from '@/components/ui/time';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import type { JobRequest } from '@/lib/api/jobs';
import { pathError } from '@/lib/protocol/path';
import { useBackupUpload, type RestoredFile } from '@/lib/queries/backups';
import { PathFields, type RestorePaths } from './path-fields';
import { requestPaths, subtreeInBackup } from './restore-paths';

export interface RestoreDialogProps {
  readonly cluster: string;
  readonly file: RestoredFile;
  readonly onClose: () => void;
  readonly onPlan: (request: JobRequest) => void;
}

/** Asks for a backup's target and how to handle existing znodes. Nothing changes before the user has seen the plan. */
export function RestoreDialog({ cluster, file, onClose, onPlan }: RestoreDialogProps) {
  const t = useTranslations('backups.restore');
  const transfer = useTranslations('transfer');
  const jobs = useTranslations('jobs');
  const common = useTranslations('common');
  const { mutate, data, error, take } = useBackupUpload(cluster);
  const { schedule, name } = file;
  const started = useRef(false);
  const read = () => mutate({ id: schedule, file: name });
  useEffect(() => {
    if (started.current) return;
    started.current = true;
    mutate({ id: schedule, file: name });
  }, [mutate, schedule, name]);
  const [typed, setTyped] = useState<RestorePaths | null>(null);
  const [overwrite, setOverwrite] = useState(true);
  const [prune, setPrune] = useState(false);
  const root = data?.root ?? '/';
  const paths = typed ?? { from: root, to: root };
  const subtree = subtreeInBackup(root, paths.from);
  const invalid = subtree === null || pathError(paths.to) !== null;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (data === undefined || invalid) return;
    take();
    onPlan({
      kind: 'import',
      ...requestPaths(root, subtree, paths.to),
      upload: data.id,
      name,
      overwrite,
      ...(prune && { prune }),
    });
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t('title')}
      description={<Time at={file.at} hasAge />}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button
            type="submit"
            form="restore-backup"
            tone="primary"
            busy={data === undefined && error === null}
            disabled={data === undefined || invalid}
          >
            {jobs('review')}
          </Button>
        </>
      }
    >
      <form id="restore-backup" onSubmit={submit} className="flex flex-col gap-4">
        {error !== null && <ErrorNote error={error} onRetry={read} />}
        {file.zxid !== null && <TreeOriginNote origin={{ source: 'recorder', zxid: file.zxid }} />}
        {!file.complete && <Note text={t('incomplete')} />}
        <MissingParts missing={file.missing ?? []} />
        <PathFields
          root={root}
          paths={paths}
          toHelp={t('toHelp')}
          disabled={data === undefined}
          onChange={setTyped}
        />
        <div className="flex flex-col">
          <Switch checked={overwrite} onChange={setOverwrite}>
            {transfer('overwrite')}
          </Switch>
          <Switch checked={prune} onChange={setPrune}>
            {t('prune')}
          </Switch>
        </div>
      </form>
    </Dialog>
  );
}
