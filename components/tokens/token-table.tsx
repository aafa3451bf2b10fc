'use client';

import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { IconButton } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { useNow } from '@/components/ui/now';
import { ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { useToast } from '@/components/ui/toast';
import { Time } from '@/components/ui/time';
import type { TokensResponse, TokenView } from '@/lib/api/tokens';
import { useTokenRemoval } from '@/lib/queries/tokens';

export function TokenTable({ tokens: { tokens, seesAll } }: { readonly tokens: TokensResponse }) {
  const t = useTranslations('tokens');
  const [tokenToRemove, setTokenToRemove] = useState<TokenView | null>(null);
  const owner: Column<TokenView> = {
    key: 'owner',
    head: t('columns.owner'),
    cell: (token) => token.owner ?? <span className="text-ink-3">{t('nobody')}</span>,
  };
  const columns: readonly Column<TokenView>[] = [
    { key: 'name', head: t('columns.name'), cell: ({ name }) => <span className="font-medium">{name}</span> },
    ...(seesAll ? [owner] : []),
    { key: 'limits', head: t('columns.limits'), cell: (token) => <Limits token={token} /> },
    { key: 'ends', head: t('columns.ends'), phone: 'labelled', cell: (token) => <Expiry token={token} /> },
    { key: 'used', head: t('columns.used'), phone: 'labelled', cell: (token) => <LastUse token={token} /> },
    {
      key: 'remove',
      head: <span className="sr-only">{t('columns.remove')}</span>,
      className: 'text-right',
      phone: 'aside',
      cell: (token) => (
        <IconButton
          icon={Trash2}
          label={t('remove', { name: token.name })}
          onClick={() => setTokenToRemove(token)}
        />
      ),
    },
  ];
  return (
    <>
      <Table label={t('title')} columns={columns} rows={tokens} rowKey={({ id }) => id} />
      {tokenToRemove !== null && (
        <RemovalDialog token={tokenToRemove} onClose={() => setTokenToRemove(null)} />
      )}
    </>
  );
}

function Limits({
  token: { owner, isSuspended, permissions, can, clusters, paths },
}: {
  readonly token: TokenView;
}) {
  const t = useTranslations('tokens');
  return (
    <span className="flex flex-col">
      {isSuspended ? (
        <span>
          <Badge tone="warn">{t('suspended')}</Badge> {t('ownerDisabled')}
        </span>
      ) : (
        <span>{permissions.length === 0 ? t('nothing') : permissions.join(', ')}</span>
      )}
      {can === null && owner !== null && <span className="text-xs text-ink-3">{t('everything')}</span>}
      {clusters !== null && <span className="text-xs text-ink-3">{clusters.join(', ')}</span>}
      {paths !== null && <span className="font-mono text-xs break-all text-ink-3">{paths.join(' ')}</span>}
    </span>
  );
}

function Expiry({ token: { ends } }: { readonly token: TokenView }) {
  const t = useTranslations('tokens');
  const now = useNow();
  if (ends === null) return t('noEnd');
  return ends <= now ? <Badge tone="warn">{t('ended')}</Badge> : <Time at={ends} hasAge />;
}

function LastUse({ token: { used, usedFrom } }: { readonly token: TokenView }) {
  const t = useTranslations('tokens');
  if (used === null) return <span className="text-ink-3">{t('unused')}</span>;
  return (
    <span className="flex flex-col">
      <Time at={used} />
      {usedFrom !== null && (
        <span className="text-xs text-ink-3">{t('usedFrom', { address: usedFrom })}</span>
      )}
    </span>
  );
}

function RemovalDialog({ token, onClose }: { readonly token: TokenView; readonly onClose: () => void }) {
  const t = useTranslations('tokens');
  const toast = useToast();
  const removal = useTokenRemoval();
  const { id, name } = token;
  const remove = () =>
    removal.mutate(id, {
      onSuccess: () => {
        toast({ tone: 'good', title: t('removed', { name }) });
        onClose();
      },
    });
  return (
    <AlertDialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t('removeTitle', { name })}
      confirm={t('remove', { name })}
      danger
      busy={removal.isPending}
      onConfirm={remove}
    >
      <p>{t('removeText')}</p>
      {removal.error !== null && <ErrorNote error={removal.error} />}
    </AlertDialog>
  );
}
