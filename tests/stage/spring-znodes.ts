import { createHash } from 'node:crypto';
import { instance as discovered, type CompanyZnode } from '../support/company-data';
import type { Application, Instance } from './applications';

/** An instance of Spring Cloud, as in tests/support/lens-trees/recorded/springcloud-healthy.tsv. */

const uriSpec = {
  parts: ['scheme', '://', 'address', ':', 'port'].map((value, at) => ({ value, variable: at % 2 === 0 })),
};

/** Each start of an instance has a new UUID. */
function idOf(name: string, at: Instance): string {
  const hex = createHash('md5')
    .update(JSON.stringify([name, at]))
    .digest('hex');
  return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-');
}

export function springEphemeral({ name }: Application, at: Instance): CompanyZnode {
  const payload = {
    '@class': 'org.springframework.cloud.zookeeper.discovery.ZookeeperInstance',
    id: name,
    name,
    metadata: { instance_status: 'UP' },
  };
  const fields = { registrationTimeUTC: at.startedAt, uriSpec };
  return { ...discovered(name, idOf(name, at), at.address, at.port, payload, fields), owner: at.host };
}
