'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { memberName, parseConnectionString } from '@/lib/base/connection-string';
import { pagePaths } from '@/lib/queries/paths';
import { useManagedClusters } from '@/lib/queries/settings';

/** Equal for the same members and chroot, in any order. */
function addressKey(text: string, isPasted: boolean): string | null {
  const connection = parseConnectionString(text, { isPasted });
  if (typeof connection === 'string') return null;
  const members = connection.members.map((member) => memberName(member).replace(/^localhost:/, '127.0.0.1:'));
  return members.sort().join() + connection.chroot;
}

/** Points to a cluster that has the typed address. A second one is allowed, because it can have other credentials. */
export function ExistingNote({
  connect,
  hasTunnel,
}: {
  readonly connect: string;
  readonly hasTunnel: boolean;
}) {
  const t = useTranslations('connect');
  const clusters = useManagedClusters().data?.clusters ?? [];
  const key = hasTunnel ? null : addressKey(connect, true);
  const same =
    key && clusters.find((one) => !one.inactive && !one.ssh && addressKey(one.connect, false) === key);
  if (!same) return null;
  const link = () => (
    <Link href={pagePaths.tree(same.id)} className="link">
      {same.label}
    </Link>
  );
  return <p className="text-warn-text">{t.rich('exists', { link })}</p>;
}
