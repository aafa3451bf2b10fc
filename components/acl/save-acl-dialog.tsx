'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { AlertDialog, Dialog } from '@/components/ui/dialog';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { ErrorNote } from '@/components/ui/states';
import type { ClusterView } from '@/lib/api/clusters';
import type { AclEntry } from '@/lib/api/common';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { aclCommands } from '@/lib/shell/changes';
import { AclChanges } from './acl-changes';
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
  const { step } = save;
  return (
    <>
      {step.kind === 'review' && (
        <Dialog
          open
          onOpenChange={(open) => !open && !step.busy && save.close()}
          title={t('save.title')}
          description={t('save.description', { version: String(base.aversion) })}
          footer={
            <>
              <Button onClick={save.close} disabled={step.busy}>
                {common('cancel')}
              </Button>
              <Button
                tone="primary"
                busy={step.busy}
                disabled={reasonMissing(save.reason.required, save.reason.text)}
                onClick={() => void save.send(base.aversion)}
              >
                {t('save.confirm')}
              </Button>
            </>
          }
        >
          <div className="flex flex-col gap-3">
            <ChangeTargetNote cluster={cluster} path={path} />
            {step.error !== null && <ErrorNote error={step.error} subject={path} />}
            <AclChanges before={base.acl} after={step.entries} />
            <ReasonField
              required={save.reason.required}
              value={save.reason.text}
              onChange={save.reason.set}
            />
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
        confirm={t('lockout.confirm')}
        danger
        busy={step.kind === 'lockout' && step.busy}
        onConfirm={() => step.kind === 'lockout' && void save.send(step.aversion, true)}
      >
        <ChangeTargetNote cluster={cluster} path={path} />
        <p className="mt-2">{t('lockout.body')}</p>
      </AlertDialog>
    </>
  );
}
