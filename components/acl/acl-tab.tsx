'use client';

import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { UnsavedBar } from '@/components/editing/edit-bars';
import { NoAccess } from '@/components/editing/no-access';
import { useAclRefusal } from '@/components/editing/use-acl-refusal';
import { useDraft, type KeptDraft } from '@/components/editing/use-draft';
import type { SaveTarget } from '@/components/editing/use-save';
import { useAclSentences } from '@/components/ui/acl-change';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { driftOf, type Edit } from '@/lib/data/editing/edit';
import { aclMerger, type Acl } from '@/lib/data/editing/merge-acl';
import { useAclIdentities } from '@/lib/queries/acls';
import { currentAcl, entriesToSave, isAclEdit, isComplete } from './acl-draft';
import { AclTable } from './acl-table';
import { AddMenu } from './add-menu';
import type { AclChangeForm } from './change-form';
import type { TypedPasswords } from './keep-access';
import { SaveAclDialog, type SaveAclDialogProps } from './save-acl-dialog';
import { AclScope } from './subtree/acl-scope';

export interface AclTabProps {
  readonly cluster: ClusterInfo;
  /** The last known state, also of a deleted znode. */
  readonly node: NodeResponse;
  readonly target: SaveTarget;
  readonly readOnly: string | null;
  /** Why the user cannot change the ACLs of the whole subtree. */
  readonly subtreeRefusal: string | null;
  /** Opens the dialog that grants and revokes in a subtree, by default in this one. */
  readonly onChangeSubtree: (form: Partial<AclChangeForm>, path?: string) => void;
  readonly onPlan: NonNullable<SaveAclDialogProps['onPlan']>;
}

export function AclTab(props: AclTabProps) {
  const { path, acl, stat } = props.node;
  const kept = useDraft(props.cluster.id, path, 'acl', isAclEdit);
  const edit =
    kept.value ?? (acl && { base: { czxid: stat.czxid, version: stat.aversion, content: acl }, draft: acl });
  return (
    <AclScope {...props}>
      {edit === null ? (
        <NoAccess cluster={props.cluster} />
      ) : (
        <AclEditor key={path} {...props} kept={kept} edit={edit} />
      )}
    </AclScope>
  );
}

interface AclEditorProps extends AclTabProps {
  readonly kept: KeptDraft<Edit<Acl>>;
  readonly edit: Edit<Acl>;
}

function AclEditor(props: AclEditorProps) {
  const { cluster, node, target, readOnly, subtreeRefusal, kept, edit } = props;
  const t = useTranslations('acl');
  const { base } = edit;
  const entries = entriesToSave(edit);
  const changes = useAclSentences(base.content, entries).map(({ text }) => text);
  const denied = useAclRefusal(cluster.id, node, 'ADMIN');
  const dirty = kept.value !== null;
  const [reviewed, setReviewed] = useState<SaveTarget | null>(null);
  const [passwords, setPasswords] = useState<TypedPasswords>(new Map());
  const isReviewing = reviewed !== null;
  if (isReviewing && !dirty) setReviewed(null);
  // No watch reports a change of an ACL. If the read fails, the write still checks the version.
  const startReview = (): void =>
    void target
      .reread()
      .catch(() => target.current)
      .then((current) => setReviewed({ ...target, current }));
  // ZooKeeper's own znodes have ACL version -1, so a save cannot be version-checked.
  const locked = node.stat.aversion < 0 ? t('system') : (readOnly ?? denied);
  const change = (draft: Acl): void =>
    aclMerger.same(base.content, draft) ? kept.drop() : kept.keep({ base, draft });
  const review = dirty && locked === null && isComplete(entries) ? startReview : null;
  const suggestions = useAclIdentities(cluster.id, node.path, dirty && locked === null);
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    review?.();
  };
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div
        className="@container min-h-0 grow overflow-auto px-3 pb-3"
        tabIndex={0}
        role="region"
        aria-label={t('label')}
      >
        {/* Only the browser knows whether Enter chooses a suggestion or submits. */}
        <form onSubmit={onSubmit}>
          <AclTable suggestions={suggestions} edit={edit} locked={locked !== null} onChange={change} />
          <button type="submit" hidden />
        </form>
        {locked === null ? (
          <AddMenu
            cluster={cluster.id}
            entries={edit.draft}
            onChange={change}
            onPassword={(id, password) => setPasswords(new Map(passwords).set(id, password))}
          />
        ) : (
          <p className="text-sm text-ink-2">{locked}</p>
        )}
      </div>
      {dirty && (
        <UnsavedBar
          kept={kept}
          label={isComplete(entries) ? changes.join(' · ') : t(entries.length === 0 ? 'empty' : 'incomplete')}
          drift={isReviewing ? 'none' : driftOf(base, currentAcl(target.current))}
          onReview={review}
        />
      )}
      {isReviewing && (
        <SaveAclDialog
          cluster={cluster}
          kept={kept}
          edit={{ base, draft: entries }}
          target={reviewed}
          passwords={passwords}
          onPlan={subtreeRefusal === null ? props.onPlan : null}
          onClose={() => setReviewed(null)}
        />
      )}
    </div>
  );
}
