'use client';

import { KeyRound, Plus } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useReadOnce } from '@/components/ui/page-reading';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorState } from '@/components/ui/states';
import type { NewTokenResponse, TokensResponse } from '@/lib/api/tokens';
import { useTokens } from '@/lib/queries/tokens';
import { TokenCreatedDialog } from './token-created-dialog';
import { NewTokenDialog } from './new-token-dialog';
import { TokenTable } from './token-table';

/** Lists the user's tokens. A user with all permissions sees everyone's. */
export function TokensPage() {
  const t = useTranslations('tokens');
  const { data, error, refetch } = useReadOnce(useTokens());
  const [isCreating, setCreating] = useState(false);
  const [created, setCreated] = useState<NewTokenResponse | null>(null);
  return (
    <Page>
      <PageHeader title={t('title')} hint={t('about')}>
        {data?.block === null && (
          <Button tone="primary" icon={Plus} onClick={() => setCreating(true)}>
            {t('create')}
          </Button>
        )}
      </PageHeader>
      {data !== undefined ? (
        <Panel flush>
          <List tokens={data} />
        </Panel>
      ) : error !== null ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : (
        <Skeleton className="h-48" />
      )}
      {data !== undefined && isCreating && (
        <NewTokenDialog
          offered={data}
          onClose={() => setCreating(false)}
          onCreated={(response) => {
            setCreating(false);
            setCreated(response);
          }}
        />
      )}
      {created !== null && <TokenCreatedDialog created={created} onClose={() => setCreated(null)} />}
    </Page>
  );
}

function List({ tokens }: { readonly tokens: TokensResponse }) {
  const t = useTranslations('tokens');
  if (tokens.tokens.length > 0) return <TokenTable tokens={tokens} />;
  const { block } = tokens;
  return (
    <EmptyState icon={KeyRound} title={t(block === null ? 'none' : 'blocked')}>
      {t(block === null ? 'noneNext' : 'blockedNext')}
    </EmptyState>
  );
}
