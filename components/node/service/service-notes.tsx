'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import type { DubboService } from '@/lib/api/dubbo-service';
import { keyTextOf, providersPathOf } from '@/lib/api/applications/dubbo-keys';
import { nodeName } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';
import { Chips, code } from './cause-text';

/** The notes of a Dubbo diagnosis: links to other registries and to rules, and hints on what ZooKeeper does not show. */

interface NoteProps {
  readonly cluster: string;
  readonly service: DubboService;
}

const shownMax = 3;

export function OtherRegistries({ cluster, service }: NoteProps) {
  const t = useTranslations('node.service');
  const { name, root, asked, elsewhere } = service;
  const isServed = asked?.verdict.state === 'served';
  const hrefOf = (other: string): string =>
    asked === null
      ? pagePaths.tree(cluster, providersPathOf(other, name))
      : pagePaths.providers(
          cluster,
          providersPathOf(other, name),
          keyTextOf({ ...asked.reference, name }),
          asked.reference,
        );
  const notes = elsewhere
    .filter(({ providers, isMatching }) => (isServed ? isMatching === false : providers > 0))
    .sort((one, other) => Number(other.isMatching === true) - Number(one.isMatching === true));
  const hasGroup =
    asked !== null && asked.verdict.state !== 'unserved' && !['dubbo', ''].includes(nodeName(root));
  return (
    <>
      {hasGroup && (
        <p>{t.rich('ownGroup', { values: () => <Chips values={[nodeName(root)]} tone="plain" /> })}</p>
      )}
      {notes.slice(0, shownMax).map(({ root: other, providers, isMatching }) => (
        <p key={other}>
          {t.rich(
            `elsewhere.${isServed ? 'lacking' : isMatching === null ? 'other' : isMatching ? 'matching' : 'unmatched'}`,
            {
              count: providers,
              root: () => (
                <Link href={hrefOf(other)} className="link font-mono text-xs">
                  <ReadablePath path={other} />
                </Link>
              ),
            },
          )}
        </p>
      ))}
    </>
  );
}

export function Unseen({
  service: { asked, instances, unread, overall, demands, areTagged },
}: Pick<NoteProps, 'service'>) {
  const t = useTranslations('node.service');
  const usable = instances.filter(({ instance }) => instance.fields['status'] === undefined);
  const verdicts = asked === null ? [overall, ...demands.map(({ verdict }) => verdict)] : [asked.verdict];
  const has = (...reasons: string[]): boolean => verdicts.some(({ reason }) => reasons.includes(reason));
  const hasLocal = usable.some(({ instance }) => instance.fields['metadata'] === 'local');
  const dependsOnInstances = asked === null ? usable.length > 0 : has('notStored', 'byApplication');
  return (
    <div className="flex flex-col gap-1 text-ink-2 empty:hidden">
      {(unread.length === 0 && has('unread') ? (['damaged'] as const) : unread).map((reason) => (
        <p key={reason}>{t(`unread.${reason}`)}</p>
      ))}
      {areTagged && <p>{t('tagged')}</p>}
      {asked === null && hasLocal && <p>{t('unseen.versions')}</p>}
      {dependsOnInstances && !has('level') && (
        <p>
          {t.rich(asked?.reference.release.startsWith('3.') === true ? 'unseen.step' : 'unseen.level', {
            code,
          })}
        </p>
      )}
      {asked !== null && has('byInterface', 'byApplication', 'notStored') && (
        <p>{t.rich('unseen.others', { code })}</p>
      )}
    </div>
  );
}

export function RuleLinks({ cluster, service, linked }: NoteProps & { readonly linked: readonly string[] }) {
  const t = useTranslations('node.service');
  const named = [service.asked, ...service.demands].flatMap((one) => one?.verdict.route?.path ?? []);
  const rules = service.rules.filter(({ path }) => !linked.includes(path) && !named.includes(path));
  const count = rules.length + service.rulesTotal - service.rules.length;
  if (count === 0) return null;
  return (
    <p className="flex flex-wrap items-baseline gap-x-3 text-ink-2">
      {t('rules', { count })}
      {rules.slice(0, shownMax).map(({ path }) => (
        <Link key={path} href={pagePaths.tree(cluster, path)} className="link max-w-full font-mono text-xs">
          <ReadablePath path={nodeName(path)} truncate />
        </Link>
      ))}
      {count > shownMax && <span>{t('more', { count: count - shownMax })}</span>}
    </p>
  );
}
