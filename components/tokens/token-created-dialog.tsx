'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { CopyLine } from '@/components/ui/values';
import type { NewTokenResponse } from '@/lib/api/tokens';
import { apiUrl } from '@/lib/queries/api';

export interface TokenCreatedDialogProps {
  readonly created: NewTokenResponse;
  readonly onClose: () => void;
}

/** Shows a new token. This is the only time that it can be read. */
export function TokenCreatedDialog({ created: { text, token }, onClose }: TokenCreatedDialogProps) {
  const t = useTranslations('tokens.made');
  const command = `curl -H 'Authorization: Bearer ${text}' '${window.location.origin}${apiUrl('GET clusters')}'`;
  return (
    <Dialog
      open
      staysOpen
      onOpenChange={(open) => !open && onClose()}
      title={t('title', { name: token.name })}
      description={t('note')}
      footer={
        <Button tone="primary" onClick={onClose}>
          {t('done')}
        </Button>
      }
    >
      <div className="flex flex-col items-start gap-3">
        <CopyLine line={text} what={t('token')} />
        <p className="text-sm text-ink-2">
          {token.permissions.length === 0
            ? t('nothing')
            : t('can', { permissions: token.permissions.join(', ') })}
        </p>
        <p className="text-sm text-ink-2">{t('example')}</p>
        <CopyLine line={command} what={t('command')} />
      </div>
    </Dialog>
  );
}
