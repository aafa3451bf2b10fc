'use client';

import { useTranslations } from 'use-intl';
import { Page, PageHeader, Panel } from '@/components/ui/panel';
import { CopyLine } from '@/components/ui/values';
import { YamlBlock } from './yaml-block';

/** The smallest configuration with a login. */
const loginExample = `login: { users: true }
roles:
  - { name: admins, who: ['group:admins'], can: [all] }`;

/** Replaces the pages for users, roles, permissions and tokens while the console has no login. */
export function AccessPage() {
  const t = useTranslations('settings.access');
  return (
    <Page>
      <PageHeader title={t('title')} />
      <Panel className="max-w-180">
        <p className="text-md font-medium">{t('noLogin')}</p>
        <p className="mt-1 text-ink-2">{t('next')}</p>
        <ol className="mt-3 list-decimal space-y-3 pl-5">
          <li className="space-y-1">
            <p>{t('configure')}</p>
            <YamlBlock text={loginExample} />
          </li>
          <li>{t('restart')}</li>
          <li className="space-y-1">
            <p>{t('firstUser')}</p>
            <CopyLine line="zoodeck user add NAME --group admins" what={t('command')} />
          </li>
        </ol>
      </Panel>
    </Page>
  );
}
