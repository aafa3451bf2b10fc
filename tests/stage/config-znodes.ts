import { znode, type CompanyZnode } from '../support/company-data';
import type { Application } from './applications';

/** The configuration of applications, with invented passwords, and Dubbo's rules. No rule disables a provider. */

function settings({ name }: Application): CompanyZnode[] {
  const domain = name.split('-')[0]!;
  return Object.entries({
    'spring.datasource.url': `jdbc:mysql://${domain}-db.example.internal:3306/${domain}?characterEncoding=utf8`,
    'spring.datasource.username': domain,
    'spring.datasource.password': `example-${name}`,
    'logging.level.root': 'INFO',
  }).map(([key, value]) => znode(`/config/${name}/${key}`, value));
}

const timeoutRule = (name: string): string => `configVersion: v2.7
scope: application
key: ${name}
enabled: true
configs:
  - addresses: ['0.0.0.0']
    side: provider
    parameters:
      timeout: 6000
`;

export function configZnodes(applications: readonly Application[]): CompanyZnode[] {
  const withRule = applications.filter(({ registration }, at) => registration !== 'spring' && at % 10 === 0);
  return [
    ...applications.flatMap(settings),
    znode('/dubbo/config/DUBBO_SERVICEDISCOVERY_MIGRATION'),
    znode(
      '/dubbo/config/dubbo/dubbo.properties',
      'dubbo.consumer.timeout=3000\ndubbo.provider.token=example\n',
    ),
    ...withRule.map(({ name }) => znode(`/dubbo/config/dubbo/${name}.configurators`, timeoutRule(name))),
  ];
}
