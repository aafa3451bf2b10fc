'use client';

import { useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { DraftReview } from '@/components/editing/draft-review';
import type { KeptDraft } from '@/components/editing/use-draft';
import { useMerge } from '@/components/editing/use-merge';
import { useSave, type Save, type SaveTarget } from '@/components/editing/use-save';
import { Note } from '@/components/review/note';
import { useAdvice } from '@/components/review/use-advice';
import { AclChanges, usePermissionList } from '@/components/ui/acl-change';
import { CommandLines } from '@/components/ui/equivalent-commands';
import { useReadablePath } from '@/components/ui/readable-path';
import { openedPermissions } from '@/lib/api/access-rules';
import { sameAcl } from '@/lib/api/acl-rules';
import type { ClusterInfo } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import type { Edit } from '@/lib/data/editing/edit';
import { aclMerger, type Acl } from '@/lib/data/editing/merge-acl';
import { nodeName } from '@/lib/protocol/path';
import { useSetAcl } from '@/lib/queries/znodes';
import { aclCommands } from '@/lib/shell/changes';

import { currentAcl, isComplete } from './acl-draft';
import { AclSummary } from './acl-summary';
import { changeBetween } from './change-form';
import { KeepAccess, type TypedPasswords } from './keep-access';
import { SaveScopeField, type SaveScope } from './save-scope';

interface SubtreePlan {
  readonly request: JobRequest;
  readonly reason: string;
  readonly onApplied: (view: JobView) => void;
}

export interface SaveAclDialogProps {
  readonly cluster: ClusterInfo;
  readonly kept: KeptDraft<Edit<Acl>>;
  readonly edit: Edit<Acl>;
  readonly target: SaveTarget;
  readonly passwords: TypedPasswords;
  /** Opens the plan of a job. Null if the user cannot change the subtree. */
  readonly onPlan: ((plan: SubtreePlan) => void) | null;
  readonly onClose: () => void;
}

/** Writes an ACL. It sends `allowLockout` only if the dialog has warned that this very ACL locks the console out. */
function useAclWrite(
  save: Save,
  { czxid, version: aversion }: Omit<Edit<Acl>['base'], 'content'>,
  shown: Acl | null,
) {
  const t = useTranslations('acl');
  const {
    cluster,
    key: { path },
  } = save;
  const setAcl = useSetAcl(cluster.id);
  const [sent, setSent] = useState<Acl>([]);
  const advice = useAdvice(cluster.id, shown === null ? [] : [{ op: 'acl', path, acl: [...shown] }]);
  const wasRefused = isApiError(save.error, 'LOCKOUT');
  const isWarned = (acl: Acl): boolean =>
    (wasRefused && sameAcl(acl, sent)) || (advice.lockout.length > 0 && sameAcl(acl, shown ?? []));
  const write = (acl: Acl): void => {
    const sending = { path, acl: [...acl], aversion, czxid };
    const allowLockout = isWarned(acl);
    setSent(acl);
    void save.send({
      change: { op: 'acl', ...sending },
      allowLockout,
      direct: (reason) => setAcl.mutateAsync({ ...sending, allowLockout, reason }),
      titleOf: () => t('save.saved'),
    });
  };
  return { write, advice, locksOut: shown !== null && isWarned(shown) };
}

/** Shows the changes before saving, warns of a lockout, and offers to apply the edit to the subtree. */
export function SaveAclDialog(props: SaveAclDialogProps) {
  const { cluster, kept, edit, target, onPlan, onClose } = props;
  const t = useTranslations('acl');
  const editing = useTranslations('editing.acl');
  const jobs = useTranslations('jobs');
  const { path } = kept.key;
  const name = useReadablePath()(nodeName(path) || '/');
  const save = useSave(cluster, kept.key, target, onClose);
  const current = useMemo(() => currentAcl(save.node), [save.node]);
  const merge = useMerge(aclMerger, edit, current);
  const { content, state, drift } = merge.plan;
  const { czxid, version: aversion } = current ?? edit.base;
  const isReady = state === 'ready' && isComplete(content);
  const { write, advice, locksOut } = useAclWrite(save, current ?? edit.base, isReady ? content : null);
  const [chosenScope, setScope] = useState<SaveScope>('znode');
  const offersSubtree = onPlan !== null && drift === 'none' && (save.node?.stat.numChildren ?? 0) > 0;
  const scope = offersSubtree ? chosenScope : 'znode';
  const isSingle = scope === 'znode';
  const change = changeBetween(edit.base.content, content);
  const named = usePermissionList();
  const opened = isReady ? openedPermissions(current?.content ?? edit.base.content, content) : [];
  const isRisky = locksOut || opened.length > 0;
  const planJob = (acl: Acl): void => {
    onClose();
    onPlan?.({
      request:
        scope === 'replace'
          ? { kind: 'aclTree', paths: [path], acl: [...acl] }
          : { kind: 'aclChange', paths: [path], ...change },
      reason: save.submission.reason,
      onApplied: ({ left }) => {
        if (!left.some((one) => one.path === path && one.why !== 'childrenUnreadable')) kept.drop();
      },
    });
  };
  return (
    <DraftReview
      // For a subtree, confirming only opens the job's dialog, which asks for approval itself.
      save={isSingle ? save : { ...save, submission: { ...save.submission, mode: 'direct' } }}
      edit={edit}
      current={current}
      merge={merge}
      // `access` is left out, because this dialog computes the ACL diff and its warning itself,
      // without waiting for the server.
      advice={{ ...advice, access: undefined }}
      texts={{
        title: t('save.title', { name }),
        deleted: editing('deleted'),
        confirm: !isSingle ? jobs('review') : t(isRisky ? 'lockout.confirm' : 'save.confirm'),
      }}
      isBlocked={current === null || !isComplete(content)}
      instead={isRisky && isSingle ? { label: t('lockout.back'), run: onClose } : undefined}
      options={
        <>
          {locksOut && <KeepAccess {...props} />}
          {state === 'ready' && !isReady && <Note role="alert" text={editing('invalid')} />}
          {opened.length > 0 && (
            <Note role="alert" tone="danger" text={t('save.opens', { what: named(opened) })} />
          )}
          {offersSubtree && <SaveScopeField scope={scope} onChange={setScope} />}
        </>
      }
      showChange={(before, after, whose) => (
        <>
          <AclChanges before={before} after={after} />
          {whose === 'mine' && after.some(({ scheme }) => scheme !== 'world') && (
            <AclSummary entries={after} isDraft className="text-ink-2" />
          )}
        </>
      )}
      details={isSingle && <CommandLines cluster={cluster} list={aclCommands(path, content, aversion)} />}
      onWrite={isSingle ? write : planJob}
      onContinue={() => {
        kept.keep({ base: { czxid, version: aversion, content: current!.content! }, draft: content });
        onClose();
      }}
    />
  );
}
