'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { AlertDialog, Dialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import { SubmitButton, SubmitFields } from '@/components/ui/submit-fields';
import type { ClusterView } from '@/lib/api/clusters';
import type { AclEntry } from '@/lib/api/common';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { aclCommands } from '@/lib/shell/changes';
import { AclChanges } from './acl-changes';
import { AclSummary } from './acl-summary';
import type { SaveAcl } from './use-save-acl';

export interface SaveAclDialogProps {
  readonly base: { readonly acl: readonly AclEntry[]; readonly aversion: number };
  readonly save: SaveAcl;
  readonly cluster: ClusterView;
  readonly path: string;
}

/** Shows the changes before saving, and asks for confirmation if the console would lock itself out. */
export function SaveAclDialog({ base, save, cluster, path }: SaveAclDialogProps) {
  const t = useTranslations('acl');
  const common = useTranslations('common');
  const approval = useTranslations('node.approval.submit');
  const { step, submission } = save;
  return (
    <>
      {step.kind === 'review' && (
        <Dialog
          open
          cluster={cluster}
          onOpenChange={(open) => !open && !step.busy && save.close()}
          title={t('save.title')}
          description={
            <>
              <ChangeTargetNote path={path} />
              {t('save.description', { version: String(base.aversion) })}
            </>
          }
          footer={
            <>
              <Button onClick={save.close} disabled={step.busy}>
                {common('cancel')}
              </Button>
              <SubmitButton
                cluster={cluster}
                submission={submission}
                busy={step.busy}
                onClick={() => void save.send(base.aversion)}
              >
                {t('save.confirm')}
              </SubmitButton>
            </>
          }
        >
          <div className="flex flex-col gap-3">
            {step.error !== null && <ErrorNote error={step.error} subject={path} />}
            <AclChanges before={base.acl} after={step.entries} />
            <AclSummary entries={step.entries} isDraft className="rounded-base bg-sunken px-3 py-2" />
            <SubmitFields submission={submission} />
            <EquivalentCommands
              cluster={cluster}
              commands={() => aclCommands(path, step.entries, base.aversion)}
            />
          </div>
        </Dialog>
      )}
      <AlertDialog
        open={step.kind === 'lockout'}
        onOpenChange={(open) => !open && save.close()}
        title={t('lockout.title')}
        cluster={cluster}
        confirm={submission.mode === 'request' ? approval('request') : t('lockout.confirm')}
        danger
        busy={step.kind === 'lockout' && step.busy}
        onConfirm={() => step.kind === 'lockout' && void save.send(step.aversion, true)}
      >
        <ChangeTargetNote path={path} />
        <p className="mt-2">{t('lockout.body')}</p>
      </AlertDialog>
    </>
  );
}
