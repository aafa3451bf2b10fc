'use client';

import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import type { KeptDraft } from '@/components/editing/use-draft';
import { Note } from '@/components/review/note';
import { useIsStaying } from '@/components/ui/address';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { ErrorNote } from '@/components/ui/states';
import { allPermissions } from '@/lib/api/acl-rules';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { AclEntry } from '@/lib/api/common';
import type { ClusterRequest, ManagedCluster } from '@/lib/api/managed-clusters';
import type { Edit } from '@/lib/data/editing/edit';
import type { Acl } from '@/lib/data/editing/merge-acl';
import { drafts } from '@/lib/queries/drafts';
import { pagePaths } from '@/lib/queries/paths';
import { preloadCluster, useClusterSave, useManagedClusters } from '@/lib/queries/settings';

/** The passwords that the user has typed for a draft, by digest id. They are only in memory, unlike the draft. */
export type TypedPasswords = ReadonlyMap<string, string>;

interface KeepAccessProps {
  readonly cluster: ClusterInfo;
  readonly kept: KeptDraft<Edit<Acl>>;
  readonly passwords: TypedPasswords;
}

const offerButton = 'mt-1 self-start';
const labelMax = 60;

const isOwner = ({ scheme, permissions }: AclEntry): boolean =>
  scheme === 'digest' && permissions.includes('READ') && permissions.includes('ADMIN');

/** Offers a step that avoids the lockout of a draft. It stores a password only if the console has no login of its own. */
export function KeepAccess(props: KeepAccessProps) {
  const { cluster, kept } = props;
  const t = useTranslations('acl.keep');
  const { mayChangeSettings } = useVisitor();
  const edit = kept.value;
  if (edit === null) return null;
  if (cluster.authSchemes.includes('digest') || cluster.saslUser !== null || cluster.usesKerberos) {
    const own = { scheme: 'auth', id: '', permissions: [...allPermissions] };
    const draft = [...edit.draft.filter(({ scheme }) => scheme !== 'auth'), own];
    return (
      <Note tone="note" text={t('entry')}>
        <Button className={offerButton} onClick={() => kept.keep({ ...edit, draft })}>
          {t('addEntry')}
        </Button>
      </Note>
    );
  }
  const owners = edit.draft.filter(isOwner).map(({ id }) => id);
  if (owners.length === 0) return null;
  if (!mayChangeSettings) return <Note tone="note" text={t('askAdministrator')} />;
  return <StorePassword {...props} edit={edit} id={owners.find((id) => props.passwords.has(id))} />;
}

/** The request omits the stored secrets, so the console keeps them. */
function withPassword(cluster: ManagedCluster, user: string, password: string): ClusterRequest {
  const {
    source,
    storedSecrets: _stored,
    inactive: _inactive,
    missing: _missing,
    yaml: _yaml,
    ...entry
  } = cluster;
  const auth = [...entry.auth, { scheme: 'digest', secret: `${user}:${password}` }];
  if (source === 'form') return { ...entry, auth };
  return { ...entry, auth, id: undefined, label: `${entry.label} (${user})`.slice(0, labelMax) };
}

/**
 * Stores the password as a credential of the cluster. A cluster that was configured on the command line cannot be edited, so
 * it is added a second time with the password, and the draft moves there.
 */
function StorePassword(
  props: KeepAccessProps & { readonly edit: Edit<Acl>; readonly id: string | undefined },
) {
  const { cluster, kept, edit, id = '' } = props;
  const t = useTranslations('acl.keep');
  const client = useQueryClient();
  const router = useRouter();
  const isStaying = useIsStaying();
  const { path } = kept.key;
  const { data, isPending } = useManagedClusters();
  const isEditable = cluster.source === 'form';
  const save = useClusterSave(isEditable ? cluster.id : null);
  const store = useMutation({
    mutationFn: async (request: ClusterRequest) => {
      const saved = await save.mutateAsync(request);
      if (isEditable) return client.invalidateQueries({ queryKey: ['advice', cluster.id] });
      if (!(await preloadCluster(client, saved.id))) return;
      drafts.keep({ ...kept.key, cluster: saved.id }, edit, false);
      if (isStaying()) router.push(`${pagePaths.tree(saved.id, path)}&tab=acl`);
      kept.drop();
    },
    gcTime: 0,
  });
  if (isPending) return null;
  const managed = data?.block === null ? data.clusters.find((one) => one.id === cluster.id) : undefined;
  const password = props.passwords.get(id);
  if (managed === undefined || cluster.source === 'file' || password === undefined)
    return (
      <Note tone="note" text={t('elsewhere')}>
        <Link
          href={pagePaths.addCredentials(cluster.id, path)}
          className={buttonClass('default', offerButton)}
        >
          {t('addCredentials')}
        </Link>
      </Note>
    );
  const user = id.slice(0, id.indexOf(':'));
  return (
    <Note tone="note" text={t('password', { user })} next={t(isEditable ? 'stored' : 'storedAsCopy')}>
      {store.error !== null && <ErrorNote error={store.error} />}
      <Button
        className={offerButton}
        busy={store.isPending}
        onClick={() => store.mutate(withPassword(managed, user, password))}
      >
        {t('storePassword')}
      </Button>
    </Note>
  );
}
