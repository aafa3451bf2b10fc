'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import type { ClusterInfo } from '@/lib/api/clusters';
import { RenameField } from './rename-field';
import { useZnodeCommands } from '@/components/ui/znode-commands';

export interface RenameDialogProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  readonly onClose: () => void;
}

/** Renames a znode that has no row on screen, as on a phone. */
export function RenameDialog({ cluster, path, onClose }: RenameDialogProps) {
  const t = useTranslations('node.actions');
  const common = useTranslations('common');
  const { rename } = useZnodeCommands();
  return (
    <Dialog
      open
      size="small"
      cluster={cluster}
      losesInput={false}
      onOpenChange={(open) => !open && onClose()}
      title={t('rename')}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="rename" tone="primary">
            {t('rename')}
          </Button>
        </>
      }
    >
      <RenameField
        id="rename"
        path={path}
        onDone={(name) => {
          onClose();
          if (name !== null) rename(path, name);
        }}
      />
    </Dialog>
  );
}
