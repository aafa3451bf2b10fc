'use client';

import { useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { SaveDialog, WarningNote } from '@/components/editing/save-dialog';
import type { KeptDraft } from '@/components/editing/use-draft';
import { useMerge } from '@/components/editing/use-merge';
import { useSave, type SaveTarget } from '@/components/editing/use-save';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { AlertDialog } from '@/components/ui/dialog';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import type { ClusterView } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import type { Edit } from '@/lib/data/editing/edit';
import { aclMerger, type Acl } from '@/lib/data/editing/merge-acl';
import { useSetAcl } from '@/lib/queries/znodes';
import { aclCommands } from '@/lib/shell/changes';
import { AclChanges } from './acl-changes';
import { currentAcl, isComplete } from './acl-draft';
import { AclSummary } from './acl-summary';

export interface SaveAclDialogProps {
  readonly cluster: ClusterView;
  readonly kept: KeptDraft<Edit<Acl>>;
  readonly edit: Edit<Acl>;
  readonly target: SaveTarget;
  readonly onClose: () => void;
}

/** Shows the changes before saving, and asks for confirmation if the console would lock itself out. */
export function SaveAclDialog({ cluster, kept, edit, target, onClose }: SaveAclDialogProps) {
  const t = useTranslations('acl');
  const editing = useTranslations('editing.acl');
  const approval = useTranslations('node.approval.submit');
  const { path } = kept.key;
  const save = useSave(cluster, kept.key, target, onClose);
  const setAcl = useSetAcl(cluster.id);
  const current = useMemo(() => currentAcl(save.node), [save.node]);
  const merge = useMerge(aclMerger, edit, current);
  const { content, state } = merge.plan;
  const { czxid, version: aversion } = current ?? edit.base;
  const [sent, setSent] = useState<Acl>([]);
  const write = (acl: Acl, allowLockout = false): void => {
    const change = { path, acl: [...acl], aversion, czxid };
    setSent(acl);
    void save.send({
      change: { op: 'acl', ...change },
      allowLockout,
      direct: (reason) => setAcl.mutateAsync({ ...change, allowLockout, reason }),
      titleOf: () => t('save.saved'),
    });
  };
  if (isApiError(save.error, 'LOCKOUT')) {
    return (
      <AlertDialog
        open
        onOpenChange={onClose}
        title={t('lockout.title')}
        cluster={cluster}
        confirm={save.submission.mode === 'request' ? approval('request') : t('lockout.confirm')}
        danger
        busy={save.isBusy}
        onConfirm={() => write(sent, true)}
      >
        <ChangeTargetNote path={path} />
        <p className="mt-2">{t('lockout.body')}</p>
      </AlertDialog>
    );
  }
  return (
    <SaveDialog
      save={save}
      edit={edit}
      current={current}
      merge={merge}
      size="medium"
      texts={{
        title: t('save.title'),
        description: t('save.description', { version: String(aversion) }),
        deleted: editing('deleted'),
        confirm: t('save.confirm'),
      }}
      isBlocked={current === null || !isComplete(content)}
      warnings={state === 'ready' && !isComplete(content) && <WarningNote>{editing('invalid')}</WarningNote>}
      showChange={(before, after, whose) => (
        <div className="flex flex-col gap-3">
          <AclChanges before={before} after={after} />
          {whose === 'mine' && (
            <AclSummary entries={after} isDraft className="rounded-base bg-sunken px-3 py-2" />
          )}
        </div>
      )}
      commands={
        <EquivalentCommands cluster={cluster} commands={() => aclCommands(path, content, aversion)} />
      }
      onWrite={write}
      onContinue={() => {
        kept.keep({ base: { czxid, version: aversion, content: current!.content! }, draft: content });
        onClose();
      }}
    />
  );
}
